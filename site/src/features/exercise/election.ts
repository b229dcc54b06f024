// What a stage of the election project has in place of scenarios: the steps of the checker's
// counterexample, and a summary of the API.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { PlayerStep } from '../../engine/player.ts';
import type { Election } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { narratedText } from '../../views/narration/narrated.ts';
import { withCode } from '../../views/narration/prose.ts';

/** There is no trace, so each step counts as one event. */
export function electionSteps({ steps }: Election): PlayerStep[] {
  return steps.map(({ title, text, line, source, scene }, i) => {
    const narrated = narratedText(title, [text]);
    const code = html`<p class="step-line">
      <span>${t('exercise.election.line', { n: line ?? 0 })}</span> <code>${source}</code>
    </p>`;
    const body = (): unknown => [source ? code : nothing, narrated.body()];
    return { ...narrated, body, scene, from: i - 1, to: i };
  });
}

const signatures = `zk.create(path, data, ephemeral=False, sequential=False)
zk.get(path, watch=False)
zk.exists(path, watch=False)
zk.children(path, watch=False)
zk.set(path, data, version=-1)
zk.delete(path, version=-1)
zk.multi([op.check(path, version), op.create(…), op.set(…), op.delete(…)])`;

export function electionAPI(): TemplateResult {
  const topics = ['results', 'watches', 'state', 'model', 'file'] as const;
  return html`<details class="election-api">
    <summary>${t('exercise.election.api')}</summary>
    <pre>${signatures}</pre>
    ${topics.map((topic) => html`<p>${withCode(t(`exercise.election.api.${topic}`))}</p>`)}
  </details>`;
}
