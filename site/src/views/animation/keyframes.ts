// Positions overlay elements and starts their Web Animations.

import type { AnimationSpec, AnimationStyle } from './specs.ts';
import { type Box, boxOf, findTarget, noTarget, type Target } from './targets.ts';

/** An overlay element and its animation. `from` and `oldText` were captured before the render. */
export interface Overlay {
  el: HTMLElement;
  spec: AnimationSpec;
  from: Box | undefined;
  oldText: string;
  ms: number;
  delay: number;
  highlightMs: number;
}

function position(el: HTMLElement, box: Box, style: string, text: string): void {
  el.className = `m-${style}`;
  el.textContent = text;
  el.style.left = `${box.x}px`;
  el.style.top = `${box.y}px`;
  if (box.w > 0) {
    el.style.width = `${box.w}px`;
    el.style.height = `${box.h}px`;
  }
}

const center = (box: Box): Box => ({ x: box.x + box.w / 2, y: box.y + box.h / 2, w: 0, h: 0 });

const translate = (dx: number, dy: number, scale = 1): string =>
  `translate(-50%, -50%) translate(${dx.toFixed(1)}px, ${dy.toFixed(1)}px) scale(${scale})`;

function animateBetween(overlay: Overlay, from: Box, to: Box): Animation {
  const [start, end] = [center(from), center(to)];
  position(overlay.el, start, overlay.spec.style, overlay.spec.text ?? '');
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const frames: Keyframe[] =
    overlay.spec.route === 'back'
      ? [
          { transform: translate(0, 0) },
          { transform: translate(dx, dy, 1.3) },
          { transform: translate(0, 0) },
        ]
      : [
          { transform: translate(0, 0) },
          { transform: translate(dx, dy), offset: 0.94 },
          { transform: translate(dx, dy), opacity: 0 },
        ];
  return overlay.el.animate(frames, {
    duration: overlay.ms,
    delay: overlay.delay,
    easing: overlay.spec.easing,
    fill: 'backwards',
  });
}

function animateAlongEdge(overlay: Overlay, path: SVGPathElement): Animation | undefined {
  const matrix = path.getScreenCTM();
  if (!matrix) return undefined;
  const end = path.getTotalLength() * (overlay.spec.route === 'refused' ? 0.3 : 1);
  const points = Array.from({ length: 13 }, (_, i) =>
    path.getPointAtLength((end * i) / 12).matrixTransform(matrix),
  );
  const first = points[0]!;
  position(overlay.el, { x: first.x, y: first.y, w: 0, h: 0 }, 'token', overlay.spec.text ?? '');
  const frames = points.map((point) => ({
    transform: translate(point.x - first.x, point.y - first.y),
  }));
  if (overlay.spec.route === 'refused') {
    overlay.el.textContent += ' ✕';
    frames.push(...[...frames].reverse());
  }
  return overlay.el.animate(frames, {
    duration: overlay.ms,
    delay: overlay.delay,
    easing: overlay.spec.easing,
    fill: 'backwards',
  });
}

/** Returns the box of a bracket that spans the visible rows of a transaction. */
function transactionBox(paths: readonly string[]): Box | undefined {
  const boxes = paths
    .map((path) => boxOf(findTarget(['row', path])))
    .filter((box): box is Box => box !== undefined);
  if (boxes.length === 0) return undefined;
  const top = Math.min(...boxes.map((box) => box.y));
  return {
    x: Math.min(...boxes.map((box) => box.x)) - 8,
    y: top,
    w: 8,
    h: Math.max(...boxes.map((box) => box.y + box.h)) - top,
  };
}

const growFrames: Keyframe[] = [{ transform: 'scaleY(0)' }, { transform: 'scaleY(1)' }];

const framesByStyle: Partial<Record<AnimationSpec['style'], Keyframe[]>> = {
  ring: [{ opacity: 0, transform: 'scale(1.04)' }, { opacity: 1 }, { opacity: 1 }, { opacity: 0 }],
  grow: [
    { opacity: 1, transform: 'scaleY(0)' },
    { opacity: 1, transform: 'scaleY(1)' },
  ],
  flip: [
    { opacity: 1, transform: 'rotateX(0)' },
    { opacity: 1, transform: 'rotateX(90deg)' },
  ],
  pop: [
    { transform: 'scale(.4)', opacity: 0 },
    { transform: 'scale(1.15)', opacity: 1, offset: 0.6 },
    { transform: 'scale(1)', opacity: 0 },
  ],
  drop: [
    { transform: 'translateY(-18px)', opacity: 0 },
    { transform: 'none', opacity: 1 },
  ],
  out: [
    { transform: 'none', opacity: 1 },
    { transform: 'translateX(56px)', opacity: 0 },
  ],
  error: [{ opacity: 0 }, { opacity: 1 }],
  stub: [{ transform: 'scaleX(0)' }, { transform: 'scaleX(1)' }],
  clock: [{ transform: 'rotate(0)' }, { transform: 'rotate(360deg)' }],
};

/** How long deleted values and error codes stay readable. */
const lingerMs = 600;

function animateInPlace(overlay: Overlay, box: Box): Animation {
  const { style, easing } = overlay.spec;
  const text = overlayText(overlay, style);
  position(overlay.el, box, style, text);
  if (style === 'ghost' || style === 'error') {
    const duration = overlay.ms + lingerMs;
    const frames =
      style === 'ghost'
        ? [{ opacity: 1 }, { opacity: 0.75, offset: overlay.ms / duration }, { opacity: 0 }]
        : [{ opacity: 0 }, { opacity: 1, offset: overlay.ms / duration }, { opacity: 1 }];
    return overlay.el.animate(frames, {
      duration,
      delay: overlay.delay,
      easing,
      fill: 'backwards',
    });
  }
  return overlay.el.animate(framesByStyle[style] ?? framesByStyle.ring!, {
    duration: overlay.ms,
    delay: overlay.delay,
    easing,
    fill: 'backwards',
  });
}

function overlayText(overlay: Overlay, style: AnimationStyle): string {
  if (style === 'error') return overlay.spec.text ?? '';
  if (style === 'ghost' || style === 'flip' || style === 'out') return overlay.oldText;
  return '';
}

/** Starts an animation, or returns undefined if its target is not visible. */
export function animate(overlay: Overlay): Animation | undefined {
  const spec = overlay.spec;
  if (spec.from && spec.to) {
    const from = overlay.from ?? boxOf(findTarget(spec.from));
    const box = boxOf(findTarget(spec.to));
    return from && box ? animateBetween(overlay, from, box) : undefined;
  }
  const target = spec.at ?? noTarget;
  if (target[0] === 'edge') {
    const path = findTarget(target);
    return path instanceof SVGPathElement ? animateAlongEdge(overlay, path) : undefined;
  }
  if (target[0] === 'rows') {
    const box = transactionBox(target.slice(1));
    if (!box) return undefined;
    position(overlay.el, box, 'bracket', '');
    return overlay.el.animate(spec.route ? [...growFrames].reverse() : growFrames, {
      duration: overlay.ms,
      delay: overlay.delay,
      easing: spec.easing,
      fill: 'backwards',
    });
  }
  const usesOldPosition = spec.style === 'ghost' || spec.style === 'out';
  const box =
    (usesOldPosition ? overlay.from : undefined) ?? boxOf(findTarget(target)) ?? overlay.from;
  return box ? animateInPlace(overlay, box) : undefined;
}

function targetBox(overlay: Overlay, target: Target): Box | undefined {
  return boxOf(findTarget(target)) ?? overlay.from;
}

/** The reduced-motion alternative: numbers the two endpoints, or outlines the changed element. */
export function showWithoutMotion(overlay: Overlay): Animation | undefined {
  const spec = overlay.spec;
  const time = { duration: overlay.highlightMs };
  const hold = [{ opacity: 1 }, { opacity: 1 }];
  if (spec.from && spec.to) {
    const [from, box] = [overlay.from ?? boxOf(findTarget(spec.from)), targetBox(overlay, spec.to)];
    if (!from || !box) return undefined;
    position(
      overlay.el,
      { x: Math.min(from.x, box.x), y: Math.min(from.y, box.y), w: 1, h: 1 },
      'ends',
      '',
    );
    for (const [endpoint, numeral] of [
      [from, '①'],
      [box, '②'],
    ] as const) {
      const mark = document.createElement('b');
      mark.textContent = numeral;
      mark.style.left = `${endpoint.x - Math.min(from.x, box.x)}px`;
      mark.style.top = `${endpoint.y - Math.min(from.y, box.y)}px`;
      overlay.el.append(mark);
    }
    return overlay.el.animate(hold, time);
  }
  const target = spec.at ?? noTarget;
  const box =
    target[0] === 'rows'
      ? transactionBox(target.slice(1))
      : (boxOf(findTarget(target)) ?? overlay.from);
  if (!box) return undefined;
  position(overlay.el, box, staticStyle(spec), spec.style === 'error' ? (spec.text ?? '') : '');
  return overlay.el.animate(hold, time);
}

function staticStyle(spec: AnimationSpec): 'error' | 'bracket' | 'outline' {
  if (spec.style === 'bracket') return 'bracket';
  if (spec.style === 'error') return 'error';
  return 'outline';
}
