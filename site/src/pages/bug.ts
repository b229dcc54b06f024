// Entry point of a bug's page: plays its story without and with the fix, and then compares how they end.

import './bug.css';
import { html } from 'lit-html';
import { fetchSteps, pageText, startPlayer } from '../app/prebuilt.ts';
import { showStartupError } from '../app/start.ts';
import type { PlayerStep } from '../engine/player.ts';
import { syncAddress } from '../features/bugs/address.ts';
import { player } from '../state/player.ts';
import { slot } from '../ui/slot.ts';
import { sideBySide } from '../views/cluster/side-by-side.ts';

const introduction = slot(pageText, 'introduction');
const background = slot(pageText, 'background');
const onward = slot(pageText, 'onward');
let comparison: HTMLElement | undefined;

async function loadStory(): Promise<void> {
  const steps = await fetchSteps(introduction.dataset.steps!);
  const [broken, fixed] = [steps.findLast(({ run }) => !run)!, steps.at(-1)!];
  const { dataset, textContent: text } = background;
  comparison = sideBySide(
    { scene: broken.scene, caption: `${dataset.broken} · ${broken.title}` },
    { scene: fixed.scene, caption: `${dataset.fixed} · ${fixed.title}` },
  );
  const summary: PlayerStep = {
    title: dataset.title!,
    text,
    body: () => background,
    scene: { start: fixed.scene.start },
    from: -1,
    to: -1,
    leave: () => onward.querySelector('a')!.click(),
  };
  player.load([...steps, summary]);
}

async function main(): Promise<void> {
  await loadStory();
  syncAddress();
  await startPlayer(() => {
    if (player.index.value === 0) return { above: html`${introduction}` };
    return player.atEnd.value ? { stage: html`${comparison}`, pinned: html`${onward}` } : {};
  });
}

main().catch(showStartupError);
