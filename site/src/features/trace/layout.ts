// The trace viewer: a screen for choosing a file, then the player with tools for that file.

import { html, nothing, type TemplateResult } from 'lit-html';
import { pageFrame } from '../../app/frame.ts';
import * as engine from '../../engine/client.ts';
import type { TraceEvent } from '../../gen/trace.ts';
import { downloadText } from '../../lib/download.ts';
import { describeEvent } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import { notice, showError } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { loadingStatus } from '../../ui/engine-status.ts';
import { filePicker } from '../../ui/file-input.ts';
import type { Content } from '../../ui/template.ts';
import { activeTab, inspectEvent } from '../../views/details/selection.ts';
import { playerLayout } from '../player/layout.ts';
import { toMarkdown } from '../share/markdown.ts';
import { closeTrace, comparedTrace, type OpenTrace, openFile, openTrace } from './open.ts';
import { expectedEvents, regressionScript, toggleExpected } from './regression.ts';
import { sampleName, sampleTraces } from './samples.ts';

export function traceLayout(): TemplateResult {
  const trace = openTrace.value;
  if (!trace) return pageFrame({ title: t('trace.title') }, chooser());
  return playerLayout({
    title: t('trace.title'),
    above: player.step.value ? nothing : loadingStatus(t('trace.loading')),
    below: fileTools(trace),
  });
}

function chooser(): TemplateResult {
  return html`<main class="trace-chooser" id="stage" tabindex="-1">
    <h1 id="headline">${t('trace.open')}</h1>
    <p>${t('trace.lead')}</p>
    <div class="drop-zone">
      ${filePicker(t('trace.choose'), openFile)}<span>${t('trace.drop')}</span>
    </div>
    <h2>${t('trace.samples')}</h2>
    <ul>
      ${sampleTraces().map(({ file }) => html`<li><a href="#t=${file}">${sampleName(file)}</a></li>`)}
    </ul>
  </main>`;
}

function fileTools(trace: OpenTrace): TemplateResult {
  const { events, engine: version, hash } = trace.recording.trace;
  const marked = expectedEvents.value.length;
  const saveMarkdown = (): void => downloadText('trace.md', toMarkdown(trace.name, hash, events));
  const close = (): void => {
    closeTrace();
    history.replaceState(null, '', location.pathname);
  };
  return html`<section class="trace-file" aria-label=${trace.name}>
    <h2>${trace.name}</h2>
    <p>${t('trace.summary', { n: events.length, version, hash })}</p>
    ${comparison(trace)}
    <div class="button-row">
      ${filePicker(t('trace.compare'), openFile)}
      ${rerunButton(t('trace.verify'), () => verify(trace))}
      ${marked ? rerunButton(t('trace.regression', { n: marked }), () => saveRegressionScript(trace)) : nothing}
      <button class="box" @click=${saveMarkdown}>${t('trace.markdown')}</button>
      <button class="box" @click=${close}>${t('trace.close')}</button>
    </div>
  </section>`;
}

/** Reports whether the open trace can be simulated again. That of a live cluster has no setup. */
function canRerun(): boolean {
  const setup = openTrace.value?.recording.trace.setup;
  return engine.status.value.phase === 'ready' && typeof setup === 'string';
}

function rerunButton(label: string, action: () => Promise<void>): Content {
  if (!canRerun()) return nothing;
  return html`<button class="box" @click=${() => action().catch(showError)}>${label}</button>`;
}

async function verify({ recording }: OpenTrace): Promise<void> {
  const { setup, script, seed, hash } = recording.trace;
  const { trace } = await engine.openRun({ setup: String(setup), script, seed });
  notice.value = t(trace.hash === hash ? 'trace.verified' : 'trace.notVerified');
}

async function saveRegressionScript({ recording, name }: OpenTrace): Promise<void> {
  notice.value = '';
  downloadText('regression.txt', await regressionScript(recording, name));
}

/** Renders the inspector's checkbox that adds an event to the regression script. */
export function expectCheckbox({ index }: TraceEvent): Content {
  if (!canRerun()) return nothing;
  return html`<label>
    <input
      type="checkbox"
      .checked=${expectedEvents.value.includes(index)}
      @change=${() => toggleExpected(index)}
    />
    ${t('trace.expect')}
  </label>`;
}

function showEvent(index: number): void {
  player.setView('details');
  activeTab.value = 'events';
  inspectEvent(index);
}

function comparison(trace: OpenTrace): Content {
  const other = comparedTrace.value;
  if (!other) return nothing;
  if (!other.divergence) {
    return html`<p class="trace-comparison" role="status">
      ${t('trace.identical', { name: other.name })}
    </p>`;
  }
  const { left, right } = other.divergence;
  const side = ({ name, recording }: OpenTrace, index: number): TemplateResult => {
    const event = recording.event(index);
    return html`<dt>${name}</dt>
      <dd>${event ? describeEvent(event) : t('trace.missing')}</dd>`;
  };
  const button = html`<button class="box" @click=${() => showEvent(left)}>
    ${t('trace.showEvent', { n: left })}
  </button>`;
  return html`<div class="trace-comparison" role="status">
    <b>${t('trace.diverges')}</b>
    <dl>${side(trace, left)}${side(other, right)}</dl>
    ${left < 0 ? nothing : button}
  </div>`;
}
