// Works out which code the Code view offers for a step. site/text/decisions.yaml says which trace
// events are decisions.

import type { Code, Decision, KafkaLink, Listing, Switch } from '../../gen/code.ts';
import type { State } from '../../gen/state.ts';
import type { TraceEvent } from '../../gen/trace.ts';

/** Code that the reader can choose to see. */
export interface Choice {
  listings: Listing[];
  routine?: boolean;
  /** The events that this code decided. There are none if it is only cited by a lesson. */
  events: TraceEvent[];
}

export function decisionOf(code: Code, event: TraceEvent): Decision | undefined {
  return code.decisions.find(
    ({ event: name, when = {} }) =>
      name === event.name &&
      Object.entries(when).every(([key, want]) => event.args?.[key] === want),
  );
}

/**
 * Returns the Kafka methods behind each listing. A first one that mirrors none gets its event's,
 * unless it is a fix.
 */
export function kafkaMethods(code: Code, { listings, events: [event] }: Choice): KafkaLink[][] {
  const fallback = event && code.events[event.name];
  return listings.map((listing, i) => {
    const { mirrors, isFix } = code.functions[listing.function]!;
    return mirrors ?? (i === 0 && fallback && !isFix ? [fallback] : []);
  });
}

/** The part of a run's state that its commands `fix.NAME` and `guard.NAME` set. */
export type Switches = Pick<State, 'fix' | 'guard'>;

/** Returns the commands in effect that make a statement act, such as "fix.log-config on". */
export function commandsFor({ fixes = [], guard }: Switch, state: Switches): string[] {
  if (guard) return state.guard?.[guard] === false ? [`guard.${guard} off`] : [];
  return fixes.filter((name) => state.fix?.[name]).map((name) => `fix.${name} on`);
}

/** Returns the listings, followed by the code of the fixes that are on in them. */
export function withFixes(code: Code, listings: Listing[], state: Switches): Listing[] {
  const fixes = listings
    .flatMap((listing) => code.functions[listing.function]!.switches ?? [])
    .filter((statement) => commandsFor(statement, state).length > 0)
    .flatMap((statement) => statement.function ?? []);
  return [...listings, ...[...new Set(fixes)].map((name) => ({ function: name }))];
}

/** Returns the functions that mirror a Kafka method, as a choice. */
function mirrorsOf(code: Code, method: string | undefined): Choice | undefined {
  const listings = Object.entries(code.functions)
    .filter(([, source]) => source.mirrors?.some(({ name }) => name === method))
    .map(([name]) => ({ function: name }));
  return listings.length > 0 ? { listings, events: [] } : undefined;
}

/**
 * Returns a choice for each kind of decision, in the order of their first events, and the one to open
 * first. The code of the `cited` Kafka method follows, unless a decision has it, and then the routine.
 */
export function choicesFor(
  code: Code,
  events: readonly TraceEvent[],
  cited: string | undefined,
): { choices: Choice[]; initial: Choice | undefined } {
  const decided = new Map<Decision, Choice>();
  for (const event of events) {
    const decision = decisionOf(code, event);
    if (!decision) continue;
    if (!decided.has(decision)) decided.set(decision, { ...decision, events: [] });
    decided.get(decision)!.events.push(event);
  }
  const ranked = code.decisions.flatMap((decision) => decided.get(decision) ?? []);
  const citedDecision = ranked.find((choice) =>
    kafkaMethods(code, choice)
      .flat()
      .some(({ name }) => name === cited),
  );
  const citedCode = citedDecision ? undefined : mirrorsOf(code, cited);
  const inOrder = [...decided.values()];
  return {
    choices: [
      ...inOrder.filter(({ routine }) => !routine),
      ...(citedCode ? [citedCode] : []),
      ...inOrder.filter(({ routine }) => routine),
    ],
    initial: citedDecision ?? citedCode ?? ranked.find(({ routine }) => !routine) ?? ranked[0],
  };
}
