// Entry point of a bug's page: plays its story, and draws how it ends without and with the fix.

import { drawBugPictures } from '../features/bugs/pictures.ts';
import { embedExample } from '../features/player/embedded.ts';
import { initStaticPage } from '../ui/static-page.ts';

initStaticPage();
void embedExample(document.getElementById('example')!);
drawBugPictures();
