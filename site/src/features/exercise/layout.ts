// Fills the player's slots for an exercise, or shows the list of exercises.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { player } from '../../state/player.ts';
import { engineStatus, loadingStatus } from '../../ui/engine-status.ts';
import { scrollCue } from '../../ui/scroll-cue.ts';
import type { Content } from '../../ui/template.ts';
import type { Selection } from '../../views/cluster/part.ts';
import { pageFrame } from '../frame/frame.ts';
import { diagram, playerLayout } from '../player/layout.ts';
import { openMenu } from '../sandbox/menus.ts';
import type { Entry } from './catalog.ts';
import { terminal } from './commands.ts';
import { operatorConsole } from './console.ts';
import { counterexample } from './counterexample.ts';
import { electionAPI, isTaskBesideEditor } from './election.ts';
import { exerciseList } from './list.ts';
import { movesScene } from './moves.ts';
import { exerciseMenu, exercisePanel, stepThroughButton, takesCommands, task } from './panel.ts';
import { narratesInPanel } from './playback.ts';
import { diagramPrompt } from './prompt.ts';
import { selectBroker } from './questions.ts';
import { playsSolution } from './solution.ts';
import { isSomeoneElses, opening, type View, view } from './state.ts';

/** Commands always go at the end of the run, so a message of the past cannot be intercepted. */
function select(selection: Selection, anchor: SVGElement): void {
  const current = view.value!;
  if (selection.kind === 'item') {
    openMenu(selection, anchor);
  } else if (
    (selection.kind === 'node' || selection.kind === 'zookeeper') &&
    takesCommands(current)
  ) {
    openMenu(selection, anchor);
    if (!player.atEnd.value) player.goTo(Infinity);
  } else if (selection.kind === 'node') {
    selectBroker(selection.node);
    document.querySelector('.exercise [data-active]')?.scrollIntoView({ block: 'nearest' });
  }
}

function loadingPage({ title, description }: Entry): TemplateResult {
  const status = engineStatus(true);
  return pageFrame(
    { title },
    html`<main class="exercise-loading" id="stage" tabindex="-1">
      <h1>${title}</h1>
      <p>${description}</p>
      <div role="status">
        ${status === nothing ? loadingStatus(t('exercise.preparing')) : status}
      </div>
    </main>`,
  );
}

/** Shows that another part is on its way, or the first picture of this one. */
function openingProgress(): Content {
  const lacksPicture = player.phase.value === 'loading' && !diagram.shownScene.value;
  if (!opening.value && !lacksPicture) return nothing;
  return html`<div class="exercise-progress" role="status">
    ${loadingStatus(t('exercise.preparing'))}
  </div>`;
}

/** Returns what takes the place of the cluster diagram, if anything. */
function stage(current: View): Content {
  const { screen, revealed } = current;
  if (isTaskBesideEditor(screen)) {
    return html`<div class="election-task">
      ${task(current)} ${electionAPI(true)} ${counterexample()} ${scrollCue()}
    </div>`;
  }
  if (screen.program?.election) return counterexample();
  return screen.console && !revealed
    ? html`${operatorConsole(screen.console)}${scrollCue()}`
    : nothing;
}

export function exerciseLayout(): TemplateResult {
  // Closing the exercise has to wait for the simulator, and hiding it from the next student must not.
  const current = view.value && !isSomeoneElses(view.value) ? view.value : undefined;
  if (!current && opening.value) return loadingPage(opening.value);
  if (!current) return pageFrame({ title: t('exercise.title'), isListed: true }, exerciseList());
  const picture = movesScene.value;
  return playerLayout({
    title: current.variant.entry.title,
    titleMenu: exerciseMenu(current),
    aside: exercisePanel(current),
    hasCaption: takesCommands(current) || narratesInPanel(current) || playsSolution(current),
    besidePosition: stepThroughButton(current),
    stage: stage(current),
    belowStage: takesCommands(current) ? terminal() : nothing,
    overlay: openingProgress(),
    picture,
    diagramPrompt: picture && diagramPrompt(current),
    onSelect: picture ? undefined : select,
  });
}
