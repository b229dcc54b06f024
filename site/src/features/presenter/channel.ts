// The connection between a tab and the notes window that it has opened. It is a BroadcastChannel whose ID is in
// the tab's storage and in the window's address, so either side can load another page and find the other again.

import { effect } from '@preact/signals-core';

/** Sent to the notes window: the current step, its answer and the upcoming steps. */
export interface PresenterStatus {
  lesson: string;
  position: string;
  title: string;
  text: string;
  answers: string[];
  upcoming: string[];
}

/** A key that the notes window forwards. */
export interface KeyPress {
  key: string;
  /** Whether the key comes from a button instead of the keyboard. */
  isButton?: boolean;
}

type Message =
  | { kind: 'status'; status: PresenterStatus | undefined }
  | { kind: 'key'; press: KeyPress }
  // The tab has gone to another page, which may not be a lesson.
  | { kind: 'left' }
  // The notes window asks for the status.
  | { kind: 'hello' }
  // A duplicated tab inherits the ID with the storage. So each page claims it, and gives way to a tab that objects.
  | { kind: 'claim' }
  | { kind: 'taken' };

export interface Tab {
  /** Is called again whenever a signal that it has read changes. */
  status(): PresenterStatus | undefined;
  onKey(press: KeyPress): void;
  /** Is called if the notes window belongs to another tab. The connection has ended by then. */
  onTaken(): void;
}

interface Channel {
  send(message: Message): void;
  close(): void;
}

function openChannel(id: string, receive: (message: Message) => void): Channel {
  const channel = new BroadcastChannel(`controllerscope.notes.${id}`);
  channel.onmessage = ({ data }: MessageEvent<Message>): void => receive(data);
  return { send: (message) => channel.postMessage(message), close: () => channel.close() };
}

/** Connects a tab to its notes window. Returns a function that ends the connection. */
export function connectTab(id: string, tab: Tab): () => void {
  const channel = openChannel(id, (message) => {
    switch (message.kind) {
      case 'key':
        tab.onKey(message.press);
        break;
      case 'hello':
        sendStatus();
        break;
      case 'claim':
        channel.send({ kind: 'taken' });
        sendStatus(); // The other tab has sent its own.
        break;
      case 'taken':
        disconnect();
        tab.onTaken();
        break;
    }
  });
  const sendStatus = (): void => channel.send({ kind: 'status', status: tab.status() });
  const stopSending = effect(sendStatus);
  let isConnected = true;
  const disconnect = (): void => {
    isConnected = false;
    stopSending();
    channel.close();
  };
  channel.send({ kind: 'claim' });
  return () => {
    if (isConnected) channel.send({ kind: 'left' });
    disconnect();
  };
}

export interface Remote {
  press(press: KeyPress): void;
  close(): void;
}

/** Connects a notes window to its tab, which answers with its status. There is none once it has left. */
export function connectNotes(id: string, show: (status?: PresenterStatus) => void): Remote {
  const channel = openChannel(id, (message) => {
    if (message.kind === 'status' && message.status) show(message.status);
    if (message.kind !== 'left') return;
    show();
    channel.send({ kind: 'hello' }); // The next page may have been quicker.
  });
  channel.send({ kind: 'hello' });
  return { press: (press) => channel.send({ kind: 'key', press }), close: channel.close };
}
