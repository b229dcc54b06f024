// The state machine panel: a strip of counts that expands into diagrams.

import { html, nothing, type TemplateResult } from 'lit-html';
import { sortedKeys } from '../../engine/document.ts';
import { t } from '../../lib/i18n.ts';
import { outlineSections, type Scene } from '../../state/cursor.ts';
import { chartsPinned } from '../../state/panels.ts';
import { presenterMode } from '../../state/settings.ts';
import { isCompact, isPhone, viewport } from '../../state/viewport.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { hasOnlyClients, shownController } from '../queries.ts';
import { stateDiagrams } from './state-diagram.ts';
import { type Machine, stateStyles } from './states.ts';

type ChartsMode = 'closed' | 'open' | 'first';

/** Returns the mode that the lesson section asks for, unless the reader has overridden it. */
function chartsMode(scene: Scene): ChartsMode {
  const requested = outlineSections.value[scene.step?.section ?? 0]?.charts;
  if (chartsPinned.value === false) return 'closed';
  if (requested === 'first' || requested === 'open') return requested;
  return chartsPinned.value ? 'open' : 'closed';
}

/** Reports whether the notification ages replace the cluster view. */
export function agesShown(scene: Scene): boolean {
  return (
    outlineSections.value[scene.step?.section ?? 0]?.charts === 'age' &&
    chartsPinned.value === undefined
  );
}

export function chartsOpen(scene: Scene): boolean {
  return chartsMode(scene) !== 'closed';
}

export function effectiveChartsMode(scene: Scene): ChartsMode {
  return isCompact() && chartsMode(scene) === 'first' ? 'open' : chartsMode(scene);
}

const heights: Record<ChartsMode, number> = { closed: 40, open: 168, first: 256 };

/** Returns how many znode rows fit, and the height in pixels left for broker cards. */
export function availableSpace(scene: Scene): { lines: number; cards: number } {
  const mode = effectiveChartsMode(scene);
  const below =
    viewport.value.viewHeight -
    36 -
    (hasOnlyClients(scene) || (mode === 'closed' && presenterMode.value) ? 0 : heights[mode]);
  const band = controllerPanelHeight(mode);
  return { lines: isPhone() ? 10 : Math.max(4, Math.floor((below - band) / 24)), cards: below };
}

function controllerPanelHeight(mode: ChartsMode): number {
  if (mode === 'first') return 76;
  if (presenterMode.value) return 124;
  return 128;
}

export function stateCharts(scene: Scene): TemplateResult {
  const mode = isPhone() ? 'open' : effectiveChartsMode(scene);
  const controller = shownController(scene);
  const toggle = html`<button
    class="toggle"
    aria-expanded=${mode !== 'closed'}
    @click=${() => {
      chartsPinned.value = !chartsOpen(scene);
    }}
  >
    ${t('charts.title')} ${icon('chevron', mode === 'closed' ? '' : 'up')}
  </button>`;
  if (mode === 'closed') {
    return html`<section class="charts strip" aria-label=${t('charts.title')}>
      <span>${t('cluster.partitions')}</span>${stateCounts(
        scene,
        controller,
        'partition',
      )}<span>${t('cluster.replicas')}</span>${stateCounts(scene, controller, 'replica')}<span
        class="by"
        >${t('charts.subtitle')}</span
      >${showAgesButton(scene)}${toggle}
    </section>`;
  }
  return html`<section class="charts open ${mode}" aria-label=${t('charts.title')}>
    ${stateDiagrams(scene, controller, mode)}${isPhone() ? nothing : toggle}
  </section>`;
}

function showAgesButton(scene: Scene): Content {
  if (outlineSections.value[scene.step?.section ?? 0]?.charts !== 'age') return nothing;
  return html`<button
    class="toggle"
    @click=${() => {
      chartsPinned.value = undefined;
    }}
  >
    ${t('ages.show')}
  </button>`;
}

function stateCounts(scene: Scene, controller: string | undefined, kind: Machine): TemplateResult {
  const names =
    controller === undefined ? [] : sortedKeys(scene.state.view?.chart?.[controller]?.[kind]);
  if (names.length === 0) return html`<span class="state-badge none">${t('charts.none')}</span>`;
  return html`${names.map((state) => stateCount(scene, controller, kind, state))}`;
}

function stateCount(
  scene: Scene,
  controller: string | undefined,
  kind: Machine,
  state: string,
): TemplateResult {
  return html`<span class="state-badge ${stateStyles[state]?.code}" title=${state}
    >${stateStyles[state]?.glyph} ${stateStyles[state]?.code}
    ${String(scene.state.view?.chart?.[controller!]?.[kind]?.[state])}</span
  >`;
}
