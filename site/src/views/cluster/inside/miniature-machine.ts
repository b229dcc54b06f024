// Draws the miniature of a state machine: the two or three states that matter, each a box with its tokens.

import { nothing, svg } from 'lit-html';
import type { Machine, MachineState, Token, Transition } from '../../../gen/diagram.ts';
import { between, center, ease, type Rect, sum } from '../geometry.ts';
import { REGULAR } from '../panels/body.ts';
import { ROWS } from '../panels/column.ts';
import { momentAt } from '../panels/machine.ts';
import { drawPill, MAX_NAMED, merge, type Pill, tokensOf } from '../panels/tokens.ts';
import { arrow, box, text } from '../shapes.ts';
import { wrap } from '../text.ts';

const MAX_STATES = 3;
const MAX_BOX_HEIGHT = 36;
const MIN_BOX_HEIGHT = 16;
/** The least room for tokens, which is that of a count. */
const MIN_ROOM = 25;
const EDGE_HEIGHT = 22;
const INSET = 6;
const GAP = 3;

/** Returns the states that a version uses, the most recent first. */
export function usedStates(machine: Machine): string[] {
  const latest = machine.transitions?.at(-1);
  const occupied = [
    ...(machine.tokens ?? []).map(({ state }) => state),
    ...machine.states.filter(({ unlisted }) => unlisted).map(({ id }) => id),
  ];
  return [...new Set([latest?.to, ...occupied, latest?.from])].filter((id) => id) as string[];
}

/** Returns the states to draw. They stay the same for a whole scene if it uses few enough. */
export function chooseStates(
  versions: Machine[],
  current: Machine,
  limit = MAX_STATES,
): MachineState[] {
  const all = [...new Set(versions.flatMap(usedStates))];
  const used = all.length <= limit ? all : usedStates(current).slice(0, limit);
  const usual = current.states.filter(({ style }) => style).map(({ id }) => id);
  const chosen = [...new Set([...used, ...usual])].slice(0, Math.max(2, used.length));
  return Object.keys(ROWS).flatMap((name) =>
    current.states.filter(({ id, label }) => label === name && chosen.includes(id)),
  );
}

/** The boxes are stacked, or else side by side with the room that their names leave. */
function placeStates(states: MachineState[], area: Rect): Rect[] {
  const gaps = (states.length - 1) * 2;
  const height = Math.min(MAX_BOX_HEIGHT, (area.height - gaps) / states.length);
  if (height >= MIN_BOX_HEIGHT) {
    // In an overview, there is room for an arrow between them.
    const spaced = (area.height + EDGE_HEIGHT) / states.length - EDGE_HEIGHT;
    const [each, gap] = spaced >= 24 ? [Math.min(height, spaced), EDGE_HEIGHT] : [height, 2];
    const top = area.y + (area.height + gap - states.length * (each + gap)) / 2;
    return states.map((_, i) => ({ ...area, y: top + i * (each + gap), height: each }));
  }
  const names = states.map(({ label }) => wrap(label, REGULAR).width);
  const spare = (area.width - gaps - sum(names)) / states.length;
  return names.map((name, i) => ({
    ...area,
    x: area.x + sum(names.slice(0, i)) + i * (spare + 2),
    width: name + spare,
  }));
}

/** Returns the width that a state's name leaves for its tokens. */
function roomIn({ width }: Rect, { label }: MachineState): number {
  return width - wrap(label, REGULAR).width - INSET - GAP;
}

/** Turns "DeletionStarted" into "Started", for want of room. */
function shortened(states: MachineState[]): MachineState[] {
  return states.map((state) => ({ ...state, label: state.label.replace('Deletion', '') }));
}

/** Places tokens at the right of a box. If there is room, each keeps a column of its own in all boxes. */
function placeTokens(machine: Machine, tokens: Token[], rect: Rect, room: number): (Pill & Rect)[] {
  const line = (groups: Token[][]) => {
    let right = rect.x + rect.width - GAP;
    const height = Math.min(20, rect.height - 1);
    return [...groups].reverse().map((group) => {
      const pill = merge(machine, group, Infinity);
      right -= pill.width + GAP;
      return { ...pill, x: right + GAP, y: center(rect).y - height / 2, height };
    });
  };
  const fits = (pills: Pill[]): boolean => sum(pills.map(({ width }) => width + GAP)) <= room;
  const everyone = tokensOf(machine);
  const apart = (some: Token[]) =>
    everyone.length > MAX_NAMED ? [] : [line(some.map((token) => [token]))];
  const pills = [...apart(everyone), ...apart(tokens), line([tokens])].find(fits);
  if (pills) return pills.filter((pill) => tokens.some(({ id }) => id === pill.tokens[0]!.id));
  const label = wrap(`×${tokens.length}`, REGULAR);
  return line([tokens]).map((pill) => {
    const width = label.width + 6;
    return { ...pill, label, width, x: pill.x + pill.width - width };
  });
}

/** Draws the latest transition and its cause, if it leads to the next box across a gap. */
function drawEdge({ cause }: Transition, from: Rect | undefined, to: Rect | undefined) {
  if (!from || !to || Math.round(Math.abs(from.y - to.y) - from.height) !== EDGE_HEIGHT)
    return nothing;
  const top = Math.min(from.y, to.y) + from.height;
  const route = [top, top + EDGE_HEIGHT].map((y) => ({ x: from.x + 14, y }));
  const label = wrap(cause, REGULAR);
  const at = { x: from.x + 26, y: top + (EDGE_HEIGHT - label.height) / 2 };
  return svg`<g class="panel-taken">
    ${arrow(from.y < to.y ? route : [...route].reverse())}
    ${label.width <= from.width - 26 ? text(label, at) : nothing}
  </g>`;
}

export function drawMiniatureMachine(
  versions: Machine[],
  before: Machine,
  after: Machine,
  progress: number,
  area: Rect,
) {
  const { resting, taken, traveling } = momentAt(before, after, progress);
  const moved = new Set(taken.flatMap(({ tokens }) => tokens));
  const hasRoom = (some: MachineState[]): boolean =>
    placeStates(some, area).every((rect, i) => roomIn(rect, some[i]!) >= MIN_ROOM);
  const all = chooseStates(versions, after);
  const fewest = shortened(chooseStates(versions, after, 2));
  const states = [all, shortened(all)].find(hasRoom) ?? fewest;
  const rects = placeStates(states, area);
  const place = (tokens: Token[], state: string) => {
    const i = states.findIndex(({ id }) => id === state);
    if (i < 0 || tokens.length === 0) return [];
    return placeTokens(after, tokens, rects[i]!, roomIn(rects[i]!, states[i]!));
  };
  const drawState = ({ id, label, style }: MachineState, i: number) => {
    const [tokens, name] = [resting.filter(({ state }) => state === id), wrap(label, REGULAR)];
    const pills = place(tokens, id);
    return svg`<g data-state=${id}>
      ${box(rects[i]!, 6, `panel-box ${tokens.length > 0 && style ? `panel-${style}` : ''}`)}
      ${text(name, { x: rects[i]!.x + INSET, y: center(rects[i]!).y - name.height / 2 })}
      ${pills.map((pill) =>
        drawPill(
          pill,
          pill.tokens.every((token) => moved.has(token.id)),
        ),
      )}
    </g>`;
  };
  const rectOf = (id: string) => rects[states.findIndex((state) => state.id === id)];
  const latest = traveling?.transition ?? taken.at(-1);
  const edge = latest ? drawEdge(latest, rectOf(latest.from), rectOf(latest.to)) : nothing;
  if (!traveling) return [states.map(drawState), edge];
  const { tokens, transition } = traveling;
  const origins = place(tokens, transition.from);
  const travelers = place(tokens, transition.to).map((pill, i) => {
    const at = between(origins[i] ?? pill, pill, ease(traveling.progress));
    // A token that enters its own state again leaves and comes back.
    const detour =
      transition.from === transition.to ? EDGE_HEIGHT * Math.sin(Math.PI * traveling.progress) : 0;
    return drawPill({ ...pill, x: at.x + detour, y: at.y }, true);
  });
  return [states.map(drawState), edge, travelers];
}
