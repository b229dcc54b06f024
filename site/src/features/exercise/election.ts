// A summary of the API of the election project.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { withCode } from '../../views/narration/prose.ts';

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
