// Turns a step's scene into a picture that can stand on its own.

import type { Frame, Machine, Scene } from '../../gen/diagram.ts';
import { edgeId } from './panels/arrangements.ts';

/** Returns a scene with nothing to play, and without captions such as "18 s later". */
export function stillScene(scene: Scene): Scene {
  const { start, stages, messages, subjects, description } = scene;
  const plain = (frame: Frame): Frame => ({ ...frame, caption: undefined });
  // The earlier frames stay, because they decide what a narrow picture has room for.
  const later = stages?.map((stage) => ({ ...stage, frame: plain(stage.frame) }));
  return { start: plain(start), stages: later, messages, subjects, description };
}

/** Returns a machine without tokens, in which each arrow has its earlier causes and those of this scene. */
function withEveryCause({ tokens, transitions = [], failure, ...machine }: Machine): Machine {
  const earlier = Object.entries(machine.labels ?? {});
  const labels = Object.fromEntries(earlier.map(([edge, [longest]]) => [edge, [longest!]]));
  for (const transition of transitions) {
    const [known = ''] = labels[edgeId(transition)] ?? [];
    if (known.includes(transition.cause)) continue;
    labels[edgeId(transition)] = [known ? `${known} · ${transition.cause}` : transition.cause];
  }
  return { ...machine, labels };
}

/** Like `stillScene`. Where the steps have built up the state machines, it shows those complete and at rest. */
export function summaryScene(scene: Scene): Scene {
  const { inside, ...last } = scene.stages?.at(-1)?.frame ?? scene.start;
  if (!inside?.parts.some(({ machine }) => machine?.labels)) return stillScene(scene);
  const parts = inside.parts.map((part) => ({
    ...part,
    machine: part.machine && withEveryCause(part.machine),
  }));
  const start = { ...last, inside: { ...inside, parts, activity: '' } };
  return stillScene({ start, description: scene.description });
}
