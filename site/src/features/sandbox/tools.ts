// Undo and the Tools menu, and the panels that the menu opens below the diagram.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { autoRun, canUndo, session, undo, working } from '../../session/session.ts';
import { player } from '../../state/player.ts';
import { closeButton } from '../../ui/controls.ts';
import { openPopover } from '../../ui/popover.ts';
import type { Content } from '../../ui/template.ts';
import { addShortcuts } from '../keyboard/shortcuts.ts';
import { commandLine, outputBelowStage } from './command-line.ts';
import { faultMenu } from './fault-injection.ts';
import { menuItem } from './menu-item.ts';
import { showOperationForm } from './operation-form.ts';
import { focusCommandLine } from './prompt.ts';
import { scheduler } from './scheduler.ts';

const openPanel = signal<'commandLine' | 'scheduler' | undefined>(undefined);

// A new session runs automatically again, which would leave the scheduler with nothing to do.
session.subscribe(() => {
  if (openPanel.value === 'scheduler' || session.value?.beats) openPanel.value = undefined;
});

// Manual scheduling stops the clock at the end of the run. Without the panel, Play there can only mean to end it.
player.playing.subscribe((isPlaying) => {
  const startsClock = isPlaying && !!session.value?.beats && player.atEnd.value && !working.value;
  if (startsClock && openPanel.value !== 'scheduler') autoRun.value = true;
});

function showCommandLine(): void {
  // Beside a log, the command line is always there.
  if (!session.value?.beats) openPanel.value = 'commandLine';
  requestAnimationFrame(focusCommandLine);
}

function showScheduler(): void {
  openPanel.value = 'scheduler';
  autoRun.value = false;
}

function toolsMenu(anchor: Element, extraItems: Content): TemplateResult {
  const showFaults = (): void => openPopover(anchor, t('sandbox.menu.faults'), faultMenu);
  return html`${menuItem('operations', showOperationForm)} ${extraItems}
  ${session.value?.beats ? nothing : menuItem('commandLine', showCommandLine)}
  ${menuItem('scheduler', showScheduler)} ${menuItem('faults', showFaults)}`;
}

export function undoButton(): TemplateResult {
  return html`<button class="box" data-action="undo" aria-disabled=${!canUndo.value} @click=${undo}>
    ${t('sandbox.undo')}
  </button>`;
}

export function toolsButton(extraItems: Content = nothing): TemplateResult {
  const showTools = (e: Event): void => {
    const anchor = e.currentTarget as Element;
    openPopover(anchor, t('sandbox.tools'), () => toolsMenu(anchor, extraItems));
  };
  return html`<button class="box" data-action="tools" aria-haspopup="dialog" @click=${showTools}>
    ${t('sandbox.tools')}
  </button>`;
}

export function toolPanel(): Content {
  const panel = openPanel.value;
  if (!panel) return outputBelowStage();
  const close = (): void => {
    openPanel.value = undefined;
    document.querySelector<HTMLElement>('[data-action=tools]')?.focus();
  };
  return html`${outputBelowStage()}
    <section class="tool-panel" aria-label=${t(`sandbox.menu.${panel}`)}>
      <div>${panel === 'commandLine' ? commandLine.render() : scheduler()}</div>
      ${closeButton(close)}
    </section>`;
}

export function addToolShortcuts(when = (): boolean => session.value !== undefined): void {
  addShortcuts(
    { keys: ['u'], description: 'sandbox.undo', run: undo, when },
    { keys: ['o'], description: 'sandbox.menu.operations', run: () => showOperationForm(), when },
    { keys: ['/'], description: 'sandbox.menu.commandLine', run: showCommandLine, when },
  );
}
