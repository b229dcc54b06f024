// The animated cluster diagram. It draws the scenes that the Go package core/explain/diagram builds. A scene gets
// the page's additions (annotations.ts), is laid out for the element (fitting.ts), and is then drawn (render.ts)
// whenever the time advances (playback.ts).

import { signal } from '@preact/signals-core';
import { nothing, render } from 'lit-html';
import type { Scene } from '../../gen/diagram.ts';
import { prefersReducedMotion } from '../../ui/reduced-motion.ts';
import { type Annotations, annotated, roomKey, withControls } from './annotations.ts';
import { Fitter, type Sizing } from './fitting.ts';
import { clamp } from './geometry.ts';
import { highlightPointedMarks, revealSubject } from './highlight.ts';
import { makesWay } from './inside/make-way.ts';
import { Playback } from './playback.ts';
import { type Fitted, MAKE_WAY_MS, renderScene, ZOOM_MS } from './render.ts';
import { isOpen, type Layout } from './room.ts';
import { forgetWidths } from './text.ts';
import { type Interval, openingElection } from './timeline.ts';

export class Diagram {
  /** Insert this into the page. It takes its parent's width. */
  readonly element = document.createElement('div');

  /**
   * The scenes of the current run, if they are known in advance. The brokers then have the same place
   * in all of them, except in a race (see fitting.ts). Otherwise they stay where the previous scene had
   * them, if there is room.
   */
  run: readonly Scene[] = [];

  /** The scene and the position in it, for controls that follow the animation. */
  readonly shownScene = signal<Scene | undefined>(undefined);
  readonly timeMs = signal(Infinity);
  /** The opening of the scene, if this layout does not draw it. Playback jumps over it. */
  readonly skipped = signal<Interval | undefined>(undefined);

  /** Is told the ID of the part that the reader expands, which is empty for the overview. */
  onExpand: ((id: string) => void) | undefined;

  readonly #fitter = new Fitter();
  readonly #playback: Playback = new Playback(() => this.#advance());
  #annotations: Annotations = {};
  /** The ID of the part that the reader has expanded, or an empty one if they have asked for the overview. */
  #selectedPart: string | undefined;
  #fitted: Fitted | undefined;
  /** The previous scene's layout, until this one has played. */
  #previous: Layout | undefined;
  #ageSeconds = 0;

  constructor() {
    this.element.className = 'cluster-diagram';
    // Drawing can change the element's height, which must not happen inside the observer.
    new ResizeObserver(() => requestAnimationFrame(() => this.arrange())).observe(this.element);
    highlightPointedMarks(this.element);
    document.fonts.addEventListener('loadingdone', () => {
      forgetWidths();
      this.#fitter.reset();
      this.arrange();
    });
  }

  get #scene(): Scene | undefined {
    return this.shownScene.peek();
  }

  set sizing(sizing: Sizing) {
    if (sizing === this.#fitter.sizing) return;
    this.element.dataset.sizing = this.#fitter.sizing = sizing;
    this.arrange();
  }

  set annotations(annotations: Annotations) {
    const changesPinning = annotations.pinsParts !== this.#annotations.pinsParts;
    if (changesPinning) this.#selectedPart = undefined;
    this.#annotations = annotations;
    if (!this.#fitted) return;
    const [scene, width] = [this.#current(), this.#fitted.cluster?.controller?.card.width];
    const keepsRoom =
      !changesPinning && roomKey(scene, width) === roomKey(this.#fitted.scene, width);
    this.#fitted.scene = scene; // whose buttons have the new contents
    if (keepsRoom) this.#draw();
    else this.arrange();
  }

  /** The time since the scene, if it shows a cluster that keeps running. Countdowns continue by it. */
  set ageSeconds(seconds: number) {
    if (seconds === this.#ageSeconds) return;
    this.#ageSeconds = seconds;
    this.#draw();
  }

  /** The playback rate; 1 is normal. At 0 the animation is paused, and takes no frames. */
  get speed(): number {
    return this.#playback.speed;
  }

  set speed(speed: number) {
    this.#playback.speed = speed;
  }

  /** How far the animation has got, from 0 to 1. */
  get progress(): number {
    return this.playing ? clamp(this.#playback.timeMs / this.duration, 0, 1) : 1;
  }

  /** Whether the scene has been laid out, which cannot happen while the element is hidden. */
  get isArranged(): boolean {
    return this.#fitted !== undefined;
  }

  get playing(): boolean {
    return this.#playback.isPlaying;
  }

  /** The length of the current scene's animation at normal speed, in milliseconds. */
  get duration(): number {
    return this.#scene?.durationMs ?? 0;
  }

  /** Shows the still frame of a scene, or the moment `timeMs` into its animation. */
  show(scene: Scene, timeMs = Infinity): void {
    this.#playback.stop(timeMs, false);
    // The same moment always has its heartbeats in the same place.
    if (0 < timeMs && timeMs < Infinity) this.#playback.clockMs = timeMs;
    if (scene !== this.#scene) {
      [this.#previous, this.#fitted] = [this.#fitted?.cluster, undefined];
      if (!this.#annotations.pinsParts) this.#selectedPart = undefined;
      this.shownScene.value = scene;
    }
    if (this.#fitted && timeMs < Infinity) this.#draw();
    else this.arrange();
  }

  /**
   * Animates a scene after showing its start for `leadInMs`, or shows its still frame if the reader
   * prefers reduced motion. Resolves to true at the end, or to false if another scene replaces it first.
   */
  play(scene: Scene, leadInMs = 0): Promise<boolean> {
    const zooms = this.#scene !== undefined && isOpen(this.#scene) !== isOpen(scene);
    const isStill = !(scene.durationMs || zooms) || prefersReducedMotion();
    if (isStill) return this.#play(scene, Infinity, Infinity);
    const fromMs = -Math.max(leadInMs, zooms ? ZOOM_MS : 0);
    const played = this.#play(scene, fromMs, Infinity);
    // Only the new layout tells whether the machines have to move.
    const [from, to] = [this.#previous, this.#fitted?.cluster].map((l) => l?.controller?.machines);
    if (makesWay(from, to)) {
      this.#playback.timeMs = Math.min(fromMs, -MAKE_WAY_MS);
      this.#draw();
    }
    return played;
  }

  /** Like `play`, for the current scene from one moment until another, at which the picture stays. */
  playFrom(timeMs: number, untilMs: number): Promise<boolean> {
    this.#previous = undefined;
    return this.#play(this.#scene!, timeMs < this.duration ? timeMs : Infinity, untilMs);
  }

  #play(scene: Scene, fromMs: number, untilMs: number): Promise<boolean> {
    this.show(scene, fromMs);
    if (fromMs === Infinity) return Promise.resolve(true);
    this.element.toggleAttribute('data-playing', true);
    return this.#playback.start(untilMs);
  }

  /** Removes the picture, which otherwise stays until another scene replaces it. */
  clear(): void {
    this.#playback.stop(Infinity, false);
    this.shownScene.value = this.#previous = this.#fitted = undefined;
    render(nothing, this.element);
  }

  /** Skips to the end of the animation. */
  finish(): void {
    this.#previous = undefined;
    this.#playback.stop(Infinity, true);
    this.#draw();
  }

  /** Calls `measure` with the still frame in the document, even if the animation has not got there. */
  measureStill<T>(measure: () => T): T {
    this.#draw(Infinity);
    const result = measure();
    this.#draw();
    return result;
  }

  /** Expands a part of the open controller as if the reader had selected it, or none if the ID is empty. */
  expand(id: string): void {
    this.#selectedPart = id;
    this.arrange();
  }

  /** Selecting the expanded part goes to the overview. */
  readonly #selectPart = (id: string, isExpanded: boolean): void => {
    this.expand(isExpanded ? '' : id);
    this.onExpand?.(this.#selectedPart!);
  };

  /** Lays the scene out for the size of the element. Resizing does this too, but a frame later. */
  arrange(): void {
    this.#fitted = undefined;
    // A hidden element has no width to lay out for. The resize observer calls this again once it is shown.
    if (!this.#scene || (this.run.length > 0 && this.element.clientWidth === 0)) return;
    const run = this.run.includes(this.#scene) ? this.run.map((s) => this.#annotated(s)) : [];
    this.#fitted = this.#fitter.fit(this.#current(), run, this.element);
    const omitsElection = this.#fitted.cluster?.controller?.omitsElection;
    this.skipped.value = omitsElection ? openingElection(this.#scene) : undefined;
    this.#draw();
    revealSubject(this.element);
  }

  #annotated(scene: Scene) {
    return annotated(
      scene,
      this.#annotations,
      prefersReducedMotion() || this.#fitter.sizing === 'paper',
    );
  }

  #current() {
    return withControls(this.#annotated(this.#scene!), this.#selectedPart, this.#annotations);
  }

  #advance(): void {
    const [{ timeMs }, skipped] = [this.#playback, this.skipped.peek()];
    if (skipped && timeMs >= skipped.fromMs) this.#playback.timeMs = Math.max(timeMs, skipped.toMs);
    if (this.#playback.timeMs < this.duration) this.#draw();
    else this.finish();
  }

  #draw(timeMs = this.#playback.timeMs): void {
    this.element.toggleAttribute('data-playing', this.playing);
    if (!this.#fitted) return;
    const onPart = this.#annotations.prompt?.onPart ?? this.#selectPart;
    const view = {
      ...this.#annotations,
      timeMs,
      clockMs: this.#playback.clockMs,
      ageSeconds: this.#ageSeconds,
      previous: this.#previous,
      onPart: this.#fitter.sizing === 'thumbnail' ? undefined : onPart,
    };
    renderScene(this.#fitted, view, this.element);
    this.timeMs.value = timeMs;
  }
}
