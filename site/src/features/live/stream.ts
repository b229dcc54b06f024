// Receives a live cluster's steps as server-sent events, and tracks the state of the connection.

import { signal } from '@preact/signals-core';
import type { Hello, Step } from '../../gen/live.ts';
import { t } from '../../lib/i18n.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { narratedText } from '../../views/narration/narrated.ts';
import { apiRoot, checkToken } from './api.ts';
import { type NumberedStep, Timeline } from './timeline.ts';

/** Three of the server's heartbeats. A dropped Wi-Fi connection causes no error, only silence. */
const maxSilenceMs = 30_000;
const retryMs = 2000;
const language = document.documentElement.lang;
const timeFormat = new Intl.DateTimeFormat(language, { timeStyle: 'medium', hourCycle: 'h23' });

/** "absent" means that no cluster has ever responded, as on a static host. */
export const connection = signal<'connecting' | 'open' | 'lost' | 'stopped' | 'full' | 'absent'>(
  'connecting',
);
export const server = signal<Hello | undefined>(undefined);
/** Whether the viewer has opened the controller. */
export const controllerOpen = signal(false);
export const timeline = new Timeline(player);

let lastEventID = '';
let source: EventSource | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
/** The steps since the last "sync" event. Adding them one by one would animate the whole history. */
let received: NumberedStep[] = [];

function greet(hello: Hello): void {
  if (server.value && server.value.run !== hello.run) {
    received = [];
    timeline.clear();
    notice.value = t('live.restarted');
  }
  server.value = hello;
  connection.value = 'open';
  void checkToken();
}

function toPlayerStep(step: Step): NumberedStep {
  const { sequence, time, title, problems, text, command } = step;
  const label = t('live.position', { n: sequence, time: timeFormat.format(time) });
  const scene = step.scene ?? { start: { caption: t('live.tooLarge') } };
  return {
    ...narratedText(title, text ?? [], problems),
    sequence,
    timeMs: time,
    isCommand: command ?? false,
    label,
    canOpen: step.openScene !== undefined,
    get scene() {
      return (controllerOpen.peek() && step.openScene) || scene;
    },
    log: step.log,
    from: -1,
    to: -1,
  };
}

const handlers: Record<string, (data: string) => void> = {
  hello: (data) => greet(JSON.parse(data)),
  step: (data) => received.push(toPlayerStep(JSON.parse(data))),
  sync: () => timeline.add(received.splice(0)),
  end: (data) => {
    connection.value = JSON.parse(data);
  },
};

function reconnectAfter(delayMs: number): void {
  clearTimeout(timer);
  timer = setTimeout(() => {
    if (connection.value === 'open') connection.value = 'lost';
    connect();
  }, delayMs);
}

/** The browser normally reconnects by itself, with Last-Event-ID, but it gives up on an HTTP error. */
function handleError(): void {
  if (connection.value === 'connecting') connection.value = 'absent';
  if (connection.value === 'open') connection.value = 'lost';
  if (connection.value !== 'absent' && source?.readyState === EventSource.CLOSED)
    reconnectAfter(retryMs);
}

function disconnect(): void {
  clearTimeout(timer);
  source?.close();
}

function connect(): void {
  disconnect();
  source = new EventSource(`${apiRoot}events?lang=${language}&after=${lastEventID}`);
  source.addEventListener('error', handleError);
  for (const [name, handle] of Object.entries(handlers)) {
    source.addEventListener(name, (e) => {
      reconnectAfter(maxSilenceMs);
      lastEventID = e.lastEventId || lastEventID;
      handle(e.data);
    });
  }
}

export function watchCluster(): void {
  connect();
  setInterval(() => timeline.tick(), 1000);
  // A browser allows six connections to a server, so forgotten tabs must not hold on to theirs.
  document.addEventListener('visibilitychange', () => (document.hidden ? disconnect() : connect()));
}
