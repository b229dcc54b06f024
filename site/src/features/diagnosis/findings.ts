// Lists the findings of a diagnosis beside the cluster diagram, with a button to play each remedy.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Finding, Remedy, Report } from '../../gen/diagnosis.ts';
import { t, tDynamic } from '../../lib/i18n.ts';
import { pageConfig, pageData } from '../../lib/page-config.ts';
import { working } from '../../session/session.ts';
import { player } from '../../state/player.ts';
import type { Content } from '../../ui/template.ts';
import { withCode } from '../../views/narration/prose.ts';
import type { PlayerSlots } from '../player/layout.ts';
import { type Diagnosis, diagnosis, playRemedy, selectFinding } from './session.ts';

const maxEvidence = 20;
const { lessonTitles } = pageData<{ lessonTitles: Record<string, string> }>();

/** Moves the focus off a button that the change removes. */
async function thenFocusHeadline(change: Promise<unknown>): Promise<void> {
  await change;
  requestAnimationFrame(() => document.getElementById('headline')?.focus());
}

function assumption(note: string): TemplateResult {
  return html`<p class="assumption">${withCode(note)}</p>`;
}

function disclosure(label: string, lines: string[], notes: string[] = []): Content {
  if (lines.length === 0) return nothing;
  return html`<details>
    <summary>${label}</summary>
    <pre>${lines.join('\n')}</pre>
    ${notes.map(assumption)}
  </details>`;
}

function labeled(key: 'diagnosis.precondition' | 'diagnosis.check', text?: string): Content {
  return text ? html`<p><b>${t(key)}</b> ${withCode(text)}</p>` : nothing;
}

function playButton(shown: Diagnosis, remedy: Remedy): TemplateResult {
  return html`<button
    class="suggestion"
    aria-label="${t('diagnosis.play')}: ${remedy.action}"
    @click=${() => working.value || thenFocusHeadline(playRemedy(shown, remedy))}
  >
    ${t('diagnosis.play')}
  </button>`;
}

function remedyItem(remedy: Remedy, shown: Diagnosis | undefined): TemplateResult {
  return html`<li class="remedy" data-kind=${remedy.kind}>
    <b>${withCode(remedy.action)}</b>
    <div class="cautions ${remedy.losesData ? 'data-loss' : ''}">
      ${labeled('diagnosis.precondition', remedy.precondition)}
      ${remedy.risk ? html`<p>${t('diagnosis.risk', { risk: remedy.risk })}</p>` : nothing}
    </div>
    <p class="verdict" data-verdict=${remedy.verdict}>${remedy.verdictText}</p>
    ${disclosure(t('diagnosis.commands'), remedy.commands, remedy.placeholders)}
    ${shown && remedy.script ? playButton(shown, remedy) : nothing}
  </li>`;
}

/** The lesson opens in another tab, because this one does not keep the dump. */
function lessonLink(id = ''): Content {
  const title = lessonTitles[id];
  if (!title) return nothing; // an instructor's course may leave it out
  return html`<a href="${pageConfig.home}lessons/${id}/" target="_blank">
    ${t('diagnosis.lesson', { title })}
  </a>`;
}

function effects(finding: Finding): TemplateResult {
  return html`<ul class="effects">
    ${finding.effects.map(({ text }) => html`<li>${withCode(text)}</li>`)}
  </ul>`;
}

function warnings(finding: Finding): TemplateResult[] {
  return finding.warnings.map((text) => html`<p class="data-loss">${withCode(text)}</p>`);
}

/** A critical finding keeps its symptoms and warnings while another one is selected. */
function collapsedBody(finding: Finding): Content {
  if (finding.severity !== 'critical') return nothing;
  return html`<div class="finding-body">${effects(finding)} ${warnings(finding)}</div>`;
}

/** Without `shown`, the remedies cannot be played. */
function findingBody(finding: Finding, shown?: Diagnosis): TemplateResult {
  const count = finding.evidence.length - maxEvidence;
  const evidence = finding.evidence.slice(0, maxEvidence);
  if (count > 0) evidence.push(t('diagnosis.more', { count }));
  return html`<div class="finding-body">
    ${effects(finding)}
    <p>${withCode(finding.explanation)} ${finding.outlook}</p>
    ${warnings(finding)} ${labeled('diagnosis.check', finding.check)}
    <ol>
      ${finding.remedies.map((remedy) => remedyItem(remedy, shown))}
    </ol>
    ${disclosure(t('diagnosis.evidence'), evidence)} ${lessonLink(finding.lesson)}
  </div>`;
}

function title(finding: Finding): TemplateResult {
  return html`<span class="severity">${tDynamic(`diagnosis.badge.${finding.severity}`)}</span>
    ${finding.title}`;
}

function risksAndNotes({ risks, notes, limits }: Report): TemplateResult {
  const section = html`<section class="risks">
    <h2>${t('diagnosis.risks')}</h2>
    <ul class="effects">
      ${risks.map(({ text, advice }) => html`<li><b>${text}</b><br />${withCode(advice)}</li>`)}
    </ul>
  </section>`;
  return html`${risks.length > 0 ? section : nothing} ${[...notes, ...limits].map(assumption)}`;
}

/** The whole report of a cluster that has no diagram, for the given reason. */
export function plainReport(report: Report, reason: string): TemplateResult {
  const section = (finding: Finding): TemplateResult =>
    html`<section class="finding" data-severity=${finding.severity}>
      <h3>${title(finding)}</h3>
      ${findingBody(finding)}
    </section>`;
  return html`<p><b>${report.headline}</b> ${report.cluster.text} ${reason}</p>
    ${report.findings.map(section)} ${risksAndNotes(report)}`;
}

function findingSection(shown: Diagnosis, finding: Finding, index: number): TemplateResult {
  const selected = index === shown.selected;
  return html`<section class="finding" data-severity=${finding.severity}>
    <h2>
      <button aria-expanded=${selected} @click=${() => selectFinding(index)}>
        ${title(finding)}
      </button>
    </h2>
    ${selected ? findingBody(finding, shown) : collapsedBody(finding)}
  </section>`;
}

/** The first step lists the findings, and the later ones lead back to it. */
export function diagnosisSlots(addFiles: () => void): Partial<PlayerSlots> {
  const shown = diagnosis.value;
  if (!shown) return {};
  if (player.index.value > 0) {
    const back = (): Promise<void> => thenFocusHeadline(selectFinding(shown.selected));
    return {
      above: html`<button class="text-button" data-action="findings" @click=${back}>
        ${t('diagnosis.back')}
      </button>`,
    };
  }
  return {
    below: html`<div class="findings">
      <p class="assumption">
        ${t('diagnosis.sources', { names: shown.sources.join(', ') })}
        <button class="text-button" data-action="add-files" @click=${addFiles}>
          ${t('diagnosis.addFiles')}
        </button>
      </p>
      ${shown.report.findings.map((finding, i) => findingSection(shown, finding, i))}
      ${risksAndNotes(shown.report)}
      <p>${t('diagnosis.invitation')}</p>
    </div>`,
  };
}
