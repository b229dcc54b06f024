// Fills the player's slots for an exercise, or shows the list of exercises.

import { nothing, type TemplateResult } from 'lit-html';
import { pageFrame } from '../../app/frame.ts';
import { t } from '../../lib/i18n.ts';
import { player } from '../../state/player.ts';
import type { Selection } from '../../views/cluster/diagram.ts';
import { playerLayout } from '../player/layout.ts';
import { openMenu } from '../sandbox/menus.ts';
import { terminal } from './commands.ts';
import { operatorConsole } from './console.ts';
import { exerciseList } from './list.ts';
import { exercisePanel } from './panel.ts';
import { view } from './state.ts';

/** Commands always go at the end of the run, so a message of the past cannot be intercepted. */
function select(selection: Selection, anchor: SVGElement): void {
  if (selection.kind === 'item') {
    openMenu(selection, anchor);
  } else if (selection.kind === 'node' && view.value?.screen.commands) {
    openMenu(selection, anchor);
    if (!player.atEnd.value) player.goTo(Infinity);
  }
}

export function exerciseLayout(): TemplateResult {
  const current = view.value;
  if (!current) return pageFrame({ title: t('exercise.title') }, exerciseList());
  const { attempt, screen, revealed } = current;
  return playerLayout({
    title: attempt.entry.title,
    aside: exercisePanel(current),
    stage: screen.console && !revealed ? operatorConsole(screen.console) : nothing,
    belowStage: screen.commands && !revealed ? terminal() : nothing,
    onSelect: select,
  });
}
