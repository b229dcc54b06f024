// Animates the clock hands and age bars when virtual time jumps forward.

interface ClockSnapshot {
  widths: Map<string, number>;
  handTransforms: Map<string, string>;
}

const bars = (): NodeListOf<HTMLElement> =>
  document.querySelectorAll<HTMLElement>('.ages [data-bar]');

function hands(): Map<string, Element> {
  const result = new Map<string, Element>();
  for (const clock of document.querySelectorAll<HTMLElement>('.ages .clock')) {
    for (const hand of ['hour', 'minute']) {
      const el = clock.querySelector(`.${hand}`);
      if (el) result.set(`${clock.dataset.b} ${hand}`, el);
    }
  }
  return result;
}

export function snapshotClocks(): ClockSnapshot {
  return {
    widths: new Map(
      [...bars()].map((bar) => [bar.dataset.bar!, bar.getBoundingClientRect().width]),
    ),
    handTransforms: new Map(
      [...hands()].map(([name, el]) => [name, el.getAttribute('transform') ?? '']),
    ),
  };
}

const angle = (transform: string): number => Number(/rotate\((-?[\d.]+)/.exec(transform)?.[1] ?? 0);

/** Animates from a snapshot taken before the render to the current positions. */
export function animateClockJump(before: ClockSnapshot, duration: number): Animation[] {
  const timing = { duration, easing: 'ease-in-out' };
  const result: Animation[] = [];
  for (const bar of bars()) {
    const from = before.widths.get(bar.dataset.bar!);
    if (from !== undefined) {
      result.push(
        bar.animate(
          [{ width: `${from}px` }, { width: `${bar.getBoundingClientRect().width}px` }],
          timing,
        ),
      );
    }
  }
  for (const [name, el] of hands()) {
    const from = before.handTransforms.get(name);
    if (from === undefined) continue;
    const [start, end] = [angle(from), angle(el.getAttribute('transform') ?? '')];
    const sweep = end - start + (end < start ? 360 : 0);
    result.push(
      el.animate(
        [
          {
            transform: `rotate(${-sweep}deg)`,
            transformOrigin: '36px 36px',
            transformBox: 'view-box',
          },
          { transform: 'rotate(0)', transformOrigin: '36px 36px', transformBox: 'view-box' },
        ],
        { ...timing, composite: 'add' },
      ),
    );
  }
  return result;
}
