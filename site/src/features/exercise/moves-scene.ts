// Draws a student's moves into the picture of the controller. It only records what was chosen, whether or
// not Kafka would allow it.

import type { Item, Machine, Scene } from '../../gen/diagram.ts';
import type { Move, MoveScreen, Prompt } from '../../gen/exercise.ts';

type Answers = Readonly<Record<string, string>>;

/** Returns the states or brokers in the answer to a move. */
export function chosen(answers: Answers, { id }: Move): string[] {
  const answer = answers[id];
  return answer && answer !== 'none' ? answer.split(',') : [];
}

/** Returns a prompt's machine after its token has taken a path. */
export function afterPath(machine: Machine, path: string[]): Machine {
  const token = machine.tokens![0]!;
  const states = [token.state, ...path];
  const transitions = path
    .map((to, i) => ({ from: states[i]!, to, cause: '', tokens: [token.id] }))
    .filter(({ from, to }) => from && from !== to);
  return { ...machine, tokens: [{ ...token, state: states.at(-1)! }], transitions };
}

/** Returns a line for each token and each kind of request. It is blank until the student has made that move. */
function notesOn(prompts: Prompt[], answers: Answers): string[] {
  return prompts.flatMap(({ machine, moves }) => {
    if (machine) {
      const labelOf = (id: string) => machine.states.find((state) => state.id === id)?.label;
      return chosen(answers, moves[0]!)
        .slice(-2)
        .map((id) => `→ ${labelOf(id)}`)
        .join(' ');
    }
    return [...new Set(moves.flatMap(({ request }) => request ?? []))].map((name) => {
      const brokers = moves.flatMap((move) => (move.request === name ? chosen(answers, move) : []));
      return brokers.length > 0 ? `${name} [${[...new Set(brokers)].sort().join(', ')}]` : '';
    });
  });
}

/** `withWrite` returns a znode with its prompt's answers. */
export function sceneWithMoves(
  { scene, prompts }: MoveScreen,
  answers: Answers,
  withWrite: (znode: Item, prompt: Prompt) => Item,
): Scene {
  const { zookeeper, inside } = scene.start;
  const znodes = (zookeeper!.znodes ?? []).map((znode) => {
    const prompt = prompts.find((other) => other.znode === znode.id);
    return prompt ? withWrite(znode, prompt) : znode;
  });
  const parts = inside!.parts.map((part) => ({
    ...part,
    notes: notesOn(
      prompts.filter((prompt) => prompt.part === part.id),
      answers,
    ),
  }));
  return {
    ...scene,
    start: {
      ...scene.start,
      zookeeper: { ...zookeeper, znodes },
      inside: { ...inside!, parts },
    },
  };
}
