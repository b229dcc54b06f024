// The panel below the cluster view that shows the controller's partition and replica state
// machines, either as diagrams or as one line with the number of partitions and replicas in each
// state. This file also computes how much height the panel leaves for the cluster view.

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

/**
 * The size of the panel. The names are values of a section's `charts` field in lesson.yaml.
 *
 * - closed: one line with the count for each state.
 * - open: the diagrams at their normal size.
 * - first: the diagrams take priority. They are enlarged, and the controller panel shrinks.
 */
type ChartsMode = 'closed' | 'open' | 'first';

// Heights in pixels. They must match state-charts.css, view.css, znode-table.css and presenter.css.
const chartsHeights: Record<ChartsMode, number> = { closed: 40, open: 168, first: 256 };
const controllerHeights = { normal: 128, presenter: 124, shrunk: 76 };
const columnHeadingsHeight = 36; // includes the grid's top padding
const znodeRowHeight = 24;

const minZnodeRows = 4;
const phoneZnodeRows = 10;

/**
 * Returns the mode that the lesson section asks for, unless the reader has overridden it.
 * chartsPinned is true if the reader opened the panel, false if they closed it, and otherwise
 * undefined.
 */
function chartsMode(scene: Scene): ChartsMode {
  const requested = outlineSections.value[scene.step?.section ?? 0]?.charts;
  if (chartsPinned.value === false) return 'closed';
  if (requested === 'first' || requested === 'open') return requested;
  return chartsPinned.value ? 'open' : 'closed';
}

/** Reports whether the chart of config change notification ages replaces the cluster view. */
export function agesShown(scene: Scene): boolean {
  return (
    outlineSections.value[scene.step?.section ?? 0]?.charts === 'age' &&
    chartsPinned.value === undefined
  );
}

export function chartsOpen(scene: Scene): boolean {
  return chartsMode(scene) !== 'closed';
}

/** Returns the mode to draw. Tablets and phones have no room for the enlarged diagrams. */
export function effectiveChartsMode(scene: Scene): ChartsMode {
  return isCompact() && chartsMode(scene) === 'first' ? 'open' : chartsMode(scene);
}

/** Returns how many znode rows fit, and the height in pixels left for broker cards. */
export function availableSpace(scene: Scene): { lines: number; cards: number } {
  const mode = effectiveChartsMode(scene);
  const chartsHidden = hasOnlyClients(scene) || (mode === 'closed' && presenterMode.value);
  const chartsHeight = chartsHidden ? 0 : chartsHeights[mode];
  const columnHeight = viewport.value.viewHeight - columnHeadingsHeight - chartsHeight;
  const rows = Math.floor((columnHeight - controllerPanelHeight(mode)) / znodeRowHeight);
  return { lines: isPhone() ? phoneZnodeRows : Math.max(minZnodeRows, rows), cards: columnHeight };
}

function controllerPanelHeight(mode: ChartsMode): number {
  if (mode === 'first') return controllerHeights.shrunk;
  if (presenterMode.value) return controllerHeights.presenter;
  return controllerHeights.normal;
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

/** Renders a button that clears the reader's override, which brings back the notification ages. */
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
