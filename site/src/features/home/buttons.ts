// The button in each broker of the home page's cluster, which crashes or restarts it.

import { effect, signal } from '@preact/signals-core';
import { html } from 'lit-html';
import type { Node, Scene } from '../../gen/diagram.ts';
import { t } from '../../lib/i18n.ts';
import { runOperation, unshownCommand, working } from '../../session/session.ts';
import type { Annotations } from '../../views/cluster/diagram.ts';
import { momentAt } from '../../views/cluster/timeline.ts';

const actions = {
  crash: { command: 'broker crash', style: 'primary', label: 'home.crash', busy: 'home.crashing' },
  restart: {
    command: 'broker start',
    style: 'box',
    label: 'home.restart',
    busy: 'home.restarting',
  },
} as const;

type Action = (typeof actions)[keyof typeof actions];

/** The clicks that the diagram does not show yet, by broker ID. A broker takes one at a time. */
const pending = signal<Record<string, Action>>({});

effect(() => {
  if (!working.value && unshownCommand.value === undefined) pending.value = {};
});

/** Whether a click is waiting for the simulator. */
export function hasPendingClick(): boolean {
  return Object.keys(pending.value).length > 0;
}

function run(broker: string, action: Action): void {
  if (pending.value[broker]) return;
  pending.value = { ...pending.value, [broker]: action };
  void runOperation(`${action.command} ${broker}`);
}

/** A click takes effect at the end of the beat that is playing, so that moment decides the button. */
export function brokerButtons(): Annotations {
  const clicked = pending.value;
  const button = ({ id, state }: Node) => {
    const broker = id.slice('broker:'.length);
    const action = state === 'down' ? actions.restart : actions.crash;
    const [label, waiting] = [t(action.label, { broker }), clicked[broker]];
    const content = html`<button
      class=${action.style}
      aria-disabled=${waiting !== undefined}
      @click=${() => run(broker, action)}
    >
      ${waiting ? t(waiting.busy) : label}
    </button>`;
    return { target: id, label, content };
  };
  return { buttonsOf: (scene: Scene) => momentAt(scene, Infinity).frame.nodes?.map(button) ?? [] };
}
