// The dialog that lists the keyboard shortcuts.

import { html, nothing, type TemplateResult } from 'lit-html';
import { type MessageKey, t } from '../../lib/i18n.ts';
import { currentLesson } from '../../state/cursor.ts';
import { closeSheet } from '../../state/panels.ts';
import { closeButton } from '../../ui/controls.ts';

const shortcuts: [string, MessageKey][] = [
  ['← →', 'shortcut.step'],
  ['Shift ← →', 'shortcut.event'],
  ['Ctrl ← →', 'shortcut.section'],
  ['Space', 'shortcut.play'],
  ['Home End', 'shortcut.startEnd'],
  ['G', 'shortcut.goToStep'],
  ['1 – 9', 'shortcut.goToSection'],
  [', .', 'shortcut.speed'],
  ['W', 'shortcut.why'],
  ['F', 'shortcut.whatIf'],
  ['T', 'shortcut.spacetime'],
  ['C', 'shortcut.charts'],
  ['P', 'shortcut.presenter'],
  ['Shift N', 'shortcut.notes'],
  ['B', 'shortcut.blank'],
  ['H', 'shortcut.hideAnswers'],
  ['A – D', 'shortcut.vote'],
  ['Z', 'shortcut.clock'],
  ['S', 'shortcut.share'],
  ['D', 'shortcut.theme'],
  ['M', 'shortcut.motion'],
  ['?', 'shortcut.help'],
  ['Esc', 'shortcut.close'],
];

export function shortcutHelp(): TemplateResult {
  return html`<section class="sheet help" role="dialog" aria-label=${t('shortcut.title')}>
    <h2>${t('shortcut.title')} ${closeButton(closeSheet)}</h2>
    <dl>
      ${shortcuts.map(
        ([keys, description]) =>
          html`<dt><kbd>${keys}</kbd></dt>
            <dd>${t(description)}</dd>`,
      )}
    </dl>
    ${currentLesson.value ? html`<p><a href="text/">${t('shell.asText')}</a></p>` : nothing}
  </section>`;
}
