// Entry point of the home page.

import * as engine from '../engine/client.ts';
import { drawBugPictures } from '../features/bugs/pictures.ts';
import { showCluster } from '../features/home/cluster.ts';
import { initPathChoice } from '../features/route/choice.ts';
import { initStaticPage } from '../ui/static-page.ts';

const demo = document.querySelector<HTMLElement>('.demo')!;

function startSimulator(): void {
  const absolute = (url: string): string => new URL(url, location.href).href;
  engine.start(absolute(demo.dataset.worker!), absolute(demo.dataset.wasm!));
}

initStaticPage();
initPathChoice();
showCluster(demo);
drawBugPictures();
// The simulator is a large download, which must not compete with the fonts or the first paint.
void document.fonts.ready.then(() => requestAnimationFrame(() => setTimeout(startSimulator)));
