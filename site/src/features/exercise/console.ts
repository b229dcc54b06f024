// The operator's view of an incident, which replaces the diagram: metrics, topics and znodes.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Console, Metric, Znode } from '../../gen/exercise.ts';
import { formatTags } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';

function metricRow({ name, values = [] }: Metric): TemplateResult {
  const cell = (value: string): TemplateResult =>
    html`<td class=${Number(value) ? 'nonzero' : ''}>
      ${value || t('exercise.console.noResponse')}
    </td>`;
  return html`<tr>
    <th scope="row">${name}</th>
    ${values.map(cell)}
  </tr>`;
}

/** Renders the children of a path, each with the names of its own children as zkCli lists them. */
function znodeTree(children: Map<string, Znode[]>, parent: string): TemplateResult {
  const entry = ({ path, data }: Znode): TemplateResult => {
    const value = data ? html`<span class="hint">${formatTags(data)}</span>` : nothing;
    const names = children.get(path)?.map((child) => child.path.slice(path.length + 1));
    if (!names) return html`<li>${path} ${value}</li>`;
    return html`<li>
      <details>
        <summary>${path} <span class="hint">[${names.join(', ')}]</span></summary>
        ${value} ${znodeTree(children, path)}
      </details>
    </li>`;
  };
  return html`<ul>
    ${children.get(parent)?.map(entry)}
  </ul>`;
}

function byParent(znodes: Znode[]): Map<string, Znode[]> {
  const children = new Map<string, Znode[]>();
  for (const znode of znodes.filter(({ path }) => path !== '/')) {
    const parent = znode.path.slice(0, znode.path.lastIndexOf('/'));
    if (!children.has(parent)) children.set(parent, []);
    children.get(parent)!.push(znode);
  }
  return children;
}

export function operatorConsole({
  brokers = [],
  metrics,
  topics,
  znodes = [],
}: Console): TemplateResult {
  const panel = (title: string, content: TemplateResult): TemplateResult =>
    html`<h2>${title}</h2>
      <section tabindex="0" aria-label=${title}>${content}</section>`;
  const headers = brokers.map(
    (broker) => html`<th scope="col">${t('scene.title.broker', { name: broker })}</th>`,
  );
  const table = html`<table>
    <thead>
      <tr>
        <td></td>
        ${headers}
      </tr>
    </thead>
    <tbody>
      ${metrics.map(metricRow)}
    </tbody>
  </table>`;
  const output = formatTags(topics) || t('exercise.console.noOutput');
  return html`<div class="operator-console">
    ${panel(t('exercise.console.metrics'), table)}
    ${panel('kafka-topics --describe', html`<pre>${output}</pre>`)}
    ${panel(t('exercise.console.znodes'), znodeTree(byParent(znodes), ''))}
  </div>`;
}
