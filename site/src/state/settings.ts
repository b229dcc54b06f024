// Playback and presentation settings.

import { signal } from '@preact/signals-core';

export type Granularity = 'section' | 'step' | 'event';

/** How far Next and Back move. */
export const granularity = signal<Granularity>('step');

export const playing = signal(false);
export const speed = signal(1);
export const presenterMode = signal(false);
export const screenBlanked = signal(false);

/** Whether captions and answers are hidden so that an audience can guess first. */
export const answersHidden = signal(false);

/** When the running animations end, as a performance.now() time. Playback waits for them. */
export const animationEnd = { until: 0 };
