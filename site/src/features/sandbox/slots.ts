// What a live simulation adds to the player: clickable parts, the script line behind the current
// step, suggestions for what to try next, and the tools.

import { batch, computed } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { compareNatural, countKeys } from '../../engine/document.ts';
import { t, tDynamic } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { brokerMenu } from '../../session/available.ts';
import { leftAlone, startClock } from '../../session/clock.ts';
import { commandEntry, entryAt, type HistoryEntry, lastEvent } from '../../session/history.ts';
import { untilIdle } from '../../session/script.ts';
import {
  autoRun,
  currentEntry,
  followedPartition,
  followPartition,
  pendingScript,
  pinnedShow,
  pinShow,
  runSuggestion,
  runTopic,
  session,
  undoRestoresSession,
  working,
} from '../../session/session.ts';
import { type Suggestion, type Topic, topicOf, topicShow } from '../../session/steps.ts';
import { currentSnapshot, cursor, player } from '../../state/player.ts';
import { engineStatus, loadingStatus } from '../../ui/engine-status.ts';
import { scrollCue } from '../../ui/scroll-cue.ts';
import { type Content, inputValue } from '../../ui/template.ts';
import { violations } from '../../views/details/source.ts';
import { controllerButton } from '../player/controls.ts';
import type { PlayerSlots } from '../player/layout.ts';
import { commandLine, outputByField } from './command-line.ts';
import { log } from './log.ts';
import { openMenu, topicMenuButton } from './menus.ts';
import { autoRunCheckbox } from './scheduler.ts';
import { toolPanel, toolsButton, undoButton } from './tools.ts';

/** The diagram draws every replica up to this size, and counts beyond it. */
const drawnInFull = { brokers: 5, partitions: 6 };

/** Reports a replay, as for a link or Undo, which can take several seconds. */
function replayStatus(): Content {
  const isOpening = !session.value && working.value && engine.status.value.phase === 'ready';
  return isOpening || engine.replaying.value ? loadingStatus(t('sandbox.replaying')) : nothing;
}

/** Shows the script that is about to run, or else the one that led to an event, unless that is a topic's. */
function scriptEcho(event = cursor.value): Content {
  const entry = currentEntry.value && entryAt(currentEntry.value, event);
  const isReaders = entry && !topicOf(entry, session.value?.opening);
  const script = pendingScript.value || (isReaders && entry.script);
  if (!script) return nothing;
  return html`<div class="last-command">
    ${t(pendingScript.value ? 'sandbox.running' : 'sandbox.yourCommand')}
    <pre class="script-echo">${script}</pre>
  </div>`;
}

function suggestion(suggested: Suggestion): TemplateResult {
  const { label, script } = suggested;
  const run = (): void => {
    if (!pendingScript.value) void runSuggestion(suggested);
  };
  return html`<button class="suggestion" title=${script} @click=${run}>${label}</button>`;
}

/** Offers to go on if the simulation has stopped with work left to do. */
export function continueButton(): Content {
  const isStopped = player.atEnd.value && !(player.beats && player.playing.value);
  // Where a clock runs, Play lets retries go on, at the reader's speed.
  const onlyRetries = player.beats && currentSnapshot.value?.event?.retrying;
  const unfinished = isStopped && !onlyRetries && brokerMenu()?.idle === false;
  return unfinished ? suggestion({ label: t('sandbox.continue'), script: untilIdle }) : nothing;
}

/** The menu after the latest command. The seconds that the clock adds rarely change it. */
let lastMenu: { command: HistoryEntry; menu: engine.Menu } | undefined;

/** Returns what to try next. A running clock is asked only at the end, where that needs no replay. */
function suggestedOperations(): engine.Operation[] {
  const entry = currentEntry.value;
  if (!entry || !player.beats || !player.playing.value) return brokerMenu()?.suggested ?? [];
  const command = commandEntry(entry);
  if (lastMenu?.command !== command && cursor.value === lastEvent(entry)) {
    const menu = brokerMenu();
    lastMenu = menu && { command, menu };
  }
  return lastMenu?.command === command ? lastMenu.menu.suggested : [];
}

function suggestions(): Content {
  if (pendingScript.value || !player.step.value || currentEntry.value?.full) return nothing;
  if (player.steps.value.some(({ main }, i) => main && i > player.index.value)) {
    return html`<button class="text-button" @click=${skipToOutcome}>
      ${t('sandbox.skipToOutcome')}
    </button>`;
  }
  const command = currentEntry.value && commandEntry(currentEntry.value);
  const topic = command && topicOf(command, session.value?.opening);
  return topic ? afterTopic(topic) : suggestedCommands(!command?.parent);
}

/** Leads on from a topic that has played. Its outcome may have pushed the other topics out of view. */
function afterTopic(topic: Topic): TemplateResult {
  const topics = session.value!.opening!.topics!;
  const [next, { lesson }] = [topics[topics.indexOf(topic) + 1], topic];
  const tryNext = next
    ? html`<h2>${t('sandbox.tryNext')}</h2>
        <button class="suggestion" @click=${() => chooseTopic(next)}>${next.label}</button>`
    : suggestedCommands(false);
  if (!lesson) return html`${tryNext}`;
  return html`${tryNext}
    <a class="topic-lesson" href=${pageConfig.home + lesson.href}
      >${t('sandbox.lesson', lesson)}</a
    >`;
}

function suggestedCommands(isFirst: boolean): Content {
  const opening = isFirst ? session.value?.opening : undefined;
  if (opening?.topics) return nothing;
  if (opening?.suggestion) {
    return html`<h2>${t('sandbox.tryFirst')}</h2>
      ${suggestion(opening.suggestion)}`;
  }
  let suggested = suggestedOperations();
  // Once a log has filled the column, there is room only for what follows from the last action.
  if (player.beats && !isFirst) suggested = suggested.filter(({ repair }) => repair).slice(0, 1);
  if (suggested.length === 0) return continueButton();
  return html`<h2>${t(isFirst ? 'sandbox.tryFirst' : 'sandbox.tryNext')}</h2>
    ${suggested.map(({ name, broker = '', script }) => suggestion({ label: tDynamic(`sandbox.suggest.${name}`, { broker }), script }))}
    ${continueButton()}`;
}

function skipToOutcome(): void {
  const keepsRunning = player.beats && player.playing.value;
  // Outside a batch, the clock would take this for a pause at the end of the run.
  batch(() => {
    player.goTo(Infinity);
    if (keepsRunning) startClock();
  });
}

function chooseTopic(topic: Topic): void {
  if (pendingScript.value) return;
  void runTopic(topic);
  // On a phone, the buttons are below the diagram.
  document.getElementById('stage')?.scrollIntoView({ block: 'nearest' });
}

function topicButtons(): Content {
  const topics = session.value?.opening?.topics;
  if (!topics) return nothing;
  const button = (topic: Topic): TemplateResult =>
    html`<button class="box" @click=${() => chooseTopic(topic)}>${topic.label}</button>`;
  return html`<div class="topics" role="group" aria-labelledby="topics-label">
    <p id="topics-label">${t('sandbox.topics')}</p>
    ${topics.map(button)}
  </div>`;
}

/** Whether the reader, or the topic that they chose, has opened the controller. */
const isControllerOpen = computed(() => Boolean(pinnedShow.value?.controller?.length));

function setControllerOpen(open: boolean): void {
  const show = currentEntry.value && topicShow(currentEntry.value, session.value?.opening);
  const opened = show?.controller ? show : { controller: ['*'] };
  pinShow(open ? opened : undefined);
}

function unpinButton(): Content {
  // Beside a log, the controller has a button of its own.
  if (!pinnedShow.value || (isControllerOpen.value && player.beats)) return nothing;
  return html`<button class="text-button" data-action="unpin" @click=${() => pinShow(undefined)}>
    ${t('sandbox.usualView')}
  </button>`;
}

function currentViolations(): Content {
  const event = currentSnapshot.value?.event;
  return event ? html`${violations(event)}` : nothing;
}

/** The previous list, shown while a new command's trace loads so that it does not flicker. */
let lastFollowable: string[] = [];

/** The partitions to choose from, or none if the diagram has room for all of them. */
const followable = computed(() => {
  if (!currentSnapshot.value) return lastFollowable;
  const brokers = currentSnapshot.value.state.broker ?? {};
  const names = new Set(
    Object.values(brokers).flatMap(({ replica }) => Object.keys(replica ?? {})),
  );
  const large = names.size > drawnInFull.partitions || countKeys(brokers) > drawnInFull.brokers;
  if (followedPartition.value) names.add(followedPartition.value);
  lastFollowable = large || followedPartition.value ? [...names].sort(compareNatural) : [];
  return lastFollowable;
});

function partitionSelect(): Content {
  if (followable.value.length === 0) return nothing;
  const option = (name: string): TemplateResult =>
    html`<option value=${name} .selected=${name === followedPartition.value}>
      ${name || t('sandbox.followNone')}
    </option>`;
  return html`<label class="form-field follow-partition">
    ${t('sandbox.follow')}
    <select @change=${(e: Event) => followPartition(inputValue(e))}>
      ${['', ...followable.value].map(option)}
    </select>
  </label>`;
}

export function sandboxSlots(extraTools?: Content): Omit<PlayerSlots, 'title'> {
  const hasLog = session.value?.beats !== undefined;
  const guide = html`<div class="sandbox-guide">
    ${currentViolations()} ${hasLog && !pendingScript.value ? nothing : scriptEcho()}
    ${engineStatus(pendingScript.value !== '' || !session.value)} ${replayStatus()}
    ${leftAlone.value ? html`<p role="status">${t('sandbox.leftAlone')}</p>` : nothing}
    ${undoRestoresSession.value ? html`<p class="undo-hint" role="status">${t('sandbox.undoRestores')}</p>` : nothing}
    ${autoRun.value ? nothing : autoRunCheckbox()} ${partitionSelect()} ${suggestions()}
    ${unpinButton()}
  </div>`;
  const echo = (event: number): Content => (pendingScript.value ? nothing : scriptEcho(event));
  const footer = html`<div class="log-footer">
    ${scrollCue()} ${guide} ${outputByField()} ${commandLine.render()}
  </div>`;
  return {
    ...(hasLog ? { narration: html`${log(echo)} ${topicButtons()} ${footer}` } : { below: guide }),
    belowStage: toolPanel(),
    // A log leads to any earlier step, so Undo can take the place of Back.
    back: hasLog ? undoButton() : undefined,
    actions: html`${hasLog ? controllerButton(isControllerOpen.value, setControllerOpen) : undoButton()}
    ${toolsButton(extraTools)}`,
    pinsParts: isControllerOpen.value,
    diagramButtons: pinnedShow.value?.controller?.includes('partition-states')
      ? topicMenuButton
      : undefined,
    onSelect: openMenu,
  };
}
