// Labels the edges of a state machine with their causes. A label that has no room beside its edge goes in a legend.

import type { Machine, Transition } from '../../../gen/diagram.ts';
import type { Rect } from '../geometry.ts';
import { type Font, type TextBlock, textWidth, wrap } from '../text.ts';
import { type Arrangement, edgeId, type Slot } from './arrangements.ts';
import { BOLD, flow, PADDING, REGULAR } from './body.ts';
import { nameOfEdge } from './column.ts';

export interface EdgeLabel extends TextBlock, Rect {
  edge: string;
  /** Whether it is to the left of its edge, and so aligned to the right. */
  isLeft?: boolean;
}

function fitIn(slot: Slot, content: string, font: Font): (TextBlock & Rect) | undefined {
  const block = wrap(content, font, slot.width);
  const breaksWord = content.match(/\w+/g)?.some((word) => textWidth(word, font) > slot.width);
  if (breaksWord || block.height > slot.height) return undefined;
  const x = slot.side === 'left' ? slot.x + slot.width - block.width : slot.x;
  return {
    ...block,
    x,
    y: slot.y + (slot.height - block.height) / (slot.side === 'above' ? 1 : 2),
  };
}

/** Reports whether any version of a label has room beside its edge. */
export function fitsBeside(edge: string, texts: string[], { slots }: Arrangement): boolean {
  return slots.has(edge) && texts.some((content) => fitIn(slots.get(edge)!, content, REGULAR));
}

/** An edge that is `current` has its latest cause, if any, in bold. Any other has the machine's label. */
export function placeLabels(
  machine: Machine,
  current: Transition[],
  { slots, width, height }: Arrangement,
): EdgeLabel[] {
  const legend: (TextBlock & { edge: string })[] = [];
  const edges = new Set([...current.map(edgeId), ...Object.keys(machine.labels ?? {})]);
  const labels = [...edges].flatMap((edge) => {
    const cause = current.findLast((transition) => edgeId(transition) === edge)?.cause;
    if (cause === '') return [];
    const [texts, font] = cause ? [[cause], BOLD] : [machine.labels?.[edge] ?? [], REGULAR];
    const slot = slots.get(edge);
    const label = slot && texts.map((content) => fitIn(slot, content, font)).find(Boolean);
    const entry = `${nameOfEdge(machine, edge).replace('>', ' → ')}: ${texts[0]}`;
    if (!label && texts[0]) legend.push({ ...wrap(entry, font, width - 2 * PADDING), edge });
    return label ? { ...label, edge, isLeft: slot?.side === 'left' } : [];
  });
  return [...labels, ...flow(legend, { x: PADDING, y: height, width: width - 2 * PADDING }, 14, 0)];
}
