// The popovers that open when the reader clicks ZooKeeper, a broker, a producer, a message or a value
// in the diagram. The simulator decides which operations apply.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import type { Item, Message, Node } from '../../gen/diagram.ts';
import { t } from '../../lib/i18n.ts';
import { brokerMenu } from '../../session/available.ts';
import { currentEntry, enqueue, isAllowed, runOperation, session } from '../../session/session.ts';
import { currentSnapshot, player } from '../../state/player.ts';
import { closePopover, openPopover } from '../../ui/popover.ts';
import type { Content } from '../../ui/template.ts';
import type { PartButton } from '../../views/cluster/buttons.ts';
import { isKind, nameOf } from '../../views/cluster/ids.ts';
import type { Selection } from '../../views/cluster/part.ts';
import { inspect, type Subject } from '../../views/details/selection.ts';
import { loading } from './loading.ts';
import { brokerOf, menuItem } from './menu-item.ts';
import { showOperationForm } from './operation-form.ts';
import { fullValue } from './value.ts';
import { whySection } from './why.ts';

function operationItems(operations: engine.Operation[], base?: number): TemplateResult {
  const offered = operations.filter(({ script, advanced }) =>
    session.value?.allowed ? isAllowed(script) : !advanced,
  );
  if (offered.length === 0) return html`<p>${t('sandbox.noOperations')}</p>`;
  const item = ({ name, script, topic }: engine.Operation): TemplateResult =>
    menuItem(name, () => void runOperation(script, base), topic);
  return html`${offered.map(item)}`;
}

function itemsWhere(applies: (operation: engine.Operation) => boolean | undefined): Content {
  const menu = brokerMenu();
  return menu ? operationItems(menu.operations.filter(applies)) : loading();
}

function brokerItems(id: string): Content {
  return itemsWhere(({ broker }) => broker === id);
}

function producerItems(name: string): Content {
  return itemsWhere(({ producer }) => producer === name);
}

function nodeMenu(node: Node): Content {
  const id = nameOf(node.id);
  if (isKind(node.id, 'broker')) return brokerItems(id);
  if (!isAllowed('client children')) return operationItems([]);
  return menuItem('client', () => showOperationForm('client children', [id]));
}

function messageMenu(message: Message): () => Content {
  const menu = signal<engine.MessageMenu | undefined>(undefined);
  void enqueue(async () => {
    if (currentEntry.value) menu.value = await engine.intercept(currentEntry.value.inputs, message);
  });
  return () => {
    if (!menu.value) return loading();
    const { operations, base } = menu.value;
    const broker = message.to.length > 1 && operations[0]?.broker;
    return html`${broker ? html`<p>${t('sandbox.oneRecipient', { broker })}</p>` : nothing}
    ${operationItems(operations, base)}`;
  };
}

function valueSection(subject: Subject, open: boolean): Content {
  const { path } = subject;
  const full = currentSnapshot.value && fullValue(currentSnapshot.value.state, path);
  if (full === '') return nothing;
  const showDetails = (): void => {
    closePopover();
    inspect(subject);
    player.setView('details');
  };
  return html`<details ?open=${open}>
    <summary>${t('sandbox.fullValue')}</summary>
    ${full ? html`<pre>${full}</pre>` : loading()}
    <button class="text-button" @click=${showDetails}>${t('sandbox.inspect')}</button>
  </details>`;
}

/** Values cover most of a broker, so a click on one may well have been meant for the broker. */
function itemMenu({ id, value, note, path, sources, stale = false }: Item): () => Content {
  const readOnly = session.value?.allowed?.length === 0;
  const broker = readOnly ? undefined : brokerOf(id);
  const subject = path && { path, sources: sources ?? [path], isStale: stale };
  const why = subject && !session.value?.hidesCauses?.() ? whySection(subject) : undefined;
  return () =>
    html`<p>${[value, note].filter(Boolean).join(' · ')}</p>
      ${subject && valueSection(subject, !broker)} ${why?.()}
      ${
        broker &&
        html`<h3>${t('scene.title.broker', { name: broker })}</h3>
          ${brokerItems(broker)}`
      }`;
}

/** A topic that does not exist has nothing to click on, so its menu has a button of its own. */
export function topicMenuButton(): PartButton[] {
  const label = t('sandbox.topicMenu');
  const open = (e: Event): void => {
    if (!player.beats) player.pause();
    openPopover(e.currentTarget as Element, label, () => itemsWhere(({ topic }) => Boolean(topic)));
  };
  const content = html`<button class="action-button primary topic-menu" @click=${open}>
    ${label}
  </button>`;
  return [{ target: '', label, content }];
}

/** Stops playback, so that the menu applies to what the reader is looking at. A clock only waits. */
export function openMenu(selection: Selection, anchor: SVGElement): void {
  if (!player.beats) player.pause();
  if (selection.kind === 'node') {
    openPopover(anchor, selection.node.title, () => nodeMenu(selection.node));
  } else if (selection.kind === 'zookeeper') {
    openPopover(anchor, 'ZooKeeper', () => itemsWhere(({ zookeeper }) => zookeeper));
  } else if (selection.kind === 'message') {
    openPopover(anchor, selection.message.text, messageMenu(selection.message));
  } else if (selection.kind === 'producer') {
    const { id, title } = selection.producer;
    openPopover(anchor, title, () => producerItems(nameOf(id)));
  } else {
    openPopover(anchor, selection.item.label, itemMenu(selection.item));
  }
  if (!player.isInSilence) player.display?.finish();
}
