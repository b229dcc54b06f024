// The lesson's playback toolbar.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { activeBranch, outlineSteps, stepIndex } from '../../state/cursor.ts';
import { goToEnd, goToStart, leaveBranch, moveCursor } from '../../state/navigation.ts';
import { comparing, openInspector, toggleSheet } from '../../state/panels.ts';
import { speeds, togglePlayback } from '../../state/playback.ts';
import { type Granularity, granularity, playing, speed } from '../../state/settings.ts';
import { isCompact, isPhone } from '../../state/viewport.ts';
import { segments } from '../../ui/controls.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { share } from '../share/action.ts';

const granularities: Granularity[] = ['section', 'step', 'event'];

export function lessonToolbar(): TemplateResult {
  const position = stepIndex.value + 1;
  const total = outlineSteps.value.length;
  if (isPhone()) return phoneToolbar(position, total);
  return html`<nav aria-label=${t('playback.play')}>
    <div class="toolbar" role="toolbar" aria-label=${t('playback.play')}>
      <button class="plain" aria-label=${t('playback.first')} @click=${goToStart}>
        ${icon('first')}
      </button>
      <button class="icon-button" aria-label=${t('playback.back')} @click=${() => moveCursor(-1)}>
        ${icon('back')}
      </button>
      <button class="primary" @click=${togglePlayback}>
        ${icon(playing.value ? 'pause' : 'run')}
        ${playing.value ? t('playback.pause') : t('playback.play')}
      </button>
      <button class="icon-button" aria-label=${t('playback.next')} @click=${() => moveCursor(1)}>
        ${icon('next')}
      </button>
      <button class="plain" aria-label=${t('playback.last')} @click=${goToEnd}>
        ${icon('last')}
      </button>
      <span class="count"><b>${position}</b> / ${total}</span>
      <div class="segmented" role="group" aria-label=${t('unit.step')}>
        ${segments(granularity, granularities, (unit) => t(`unit.${unit}`))}
      </div>
      <button
        class="plain speed"
        aria-label="${t('playback.speed')} ${speed.value}×"
        @click=${() => {
          speed.value = speeds[(speeds.indexOf(speed.value) + 1) % speeds.length]!;
        }}
      >
        ${speed.value}×
      </button>
      <span class="space"></span>
      ${shortcutHints()} ${branchButtons()}
      <button class="box" @click=${() => openInspector('whatif')}>
        ${icon('fork')} ${t('branch.whatIf')}
      </button>
      <button class="box" aria-label=${t('share.title')} @click=${share}>
        ${icon('share')} ${isCompact() ? nothing : t('share.title')}
      </button>
    </div>
  </nav>`;
}

function shortcutHints(): Content {
  if (isCompact()) return nothing;
  return html`<span class="keys" aria-hidden="true"
    >${t('playback.hintStep')} <kbd>←</kbd><kbd>→</kbd> ${t('playback.hintWhy')}
    <kbd>W</kbd> ${t('playback.hintKeys')} <kbd>?</kbd></span
  >`;
}

function compareButton(): Content {
  if (activeBranch.value?.practice) return nothing;
  return html`<button
    class="box"
    @click=${() => {
      comparing.value = !comparing.value;
    }}
  >
    ${t('branch.compare')}
  </button>`;
}

function branchButtons(): Content {
  if (!activeBranch.value) return nothing;
  return html`${compareButton()}<button class="box leave" @click=${leaveBranch}>
      ${t('branch.leave')}
    </button>`;
}

function phoneToolbar(position: number, total: number): TemplateResult {
  return html`<nav aria-label=${t('playback.play')}>
    <div class="toolbar phone" role="toolbar" aria-label=${t('playback.play')}>
      <progress
        max=${Math.max(1, total)}
        value=${position}
        aria-label="${position} / ${total}"
      ></progress>
      <button aria-label=${t('playback.back')} @click=${() => moveCursor(-1)}>
        ${icon('back')}
      </button>
      <button
        aria-label=${playing.value ? t('playback.pause') : t('playback.play')}
        @click=${togglePlayback}
      >
        ${icon(playing.value ? 'pause' : 'run')}
      </button>
      <button class="primary" @click=${() => moveCursor(1)}>
        ${icon('next')} ${t('playback.next')}
      </button>
      <button aria-label=${t('playback.moreActions')} @click=${() => toggleSheet('inspector')}>
        ${icon('dots')}
      </button>
    </div>
  </nav>`;
}
