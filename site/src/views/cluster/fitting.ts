// Chooses the size at which a scene is laid out, and the scale at which that layout is drawn.

import { requestTarget } from './buttons.ts';
import { clamp, type Size } from './geometry.ts';
import { layoutAbridged, layoutScene, roomFor, roomToGrow, steadyScale } from './layout.ts';
import { type FitInto, largestScale, roomAt, scalesAbove } from './magnify.ts';
import type { Fitted } from './render.ts';
import { framesOf, isOpen, type Room, type Scene, showsMachines } from './room.ts';
import { layoutTime, type TimeLayout } from './time/layout.ts';
import { isPhone } from './widths.ts';

/**
 * "fill" takes the parent's height and scales up on large screens. It scales a prepared scene down rather than
 * scroll it, and "fit" does so with any. "projector" is like "fit", but magnifies a run as far as it loses nothing.
 * "content" sets its own height. "thumbnail" scales the whole picture to the parent.
 * "paper" has a fixed width, and is as short as possible.
 */
export type Sizing = 'fill' | 'fit' | 'projector' | 'content' | 'thumbnail' | 'paper';

/** The size that scenes are written for. A larger area, such as a projector, magnifies them. */
const DESIGN_SIZE: Size = { width: 976, height: 650 };
/** It is narrow, so that the text stays large. */
const THUMBNAIL_SIZE: Size = { width: 720, height: 480 };
/** See pages/handout.css for the width that a printed scene gets. */
const PAPER_SIZE: Size = { width: 840, height: 0 };
/** The height to aim for when the diagram sets its own. */
const CONTENT_HEIGHT = 470;
/** On a phone, the window's height less this is available. The rest is for controls and text. */
const CHROME_HEIGHT = 250;

/** A scene that would have to shrink more than this to fit is scrolled instead. */
const MIN_SHRINK = 0.75;
/** A phone shrinks a scene only after abridging it, and keeps its text at 12 px or more. */
const MIN_PHONE_SHRINK = 12 / 14;
/** The shares by which the rows of a time view may grow. */
const STRETCHES = [1, 0.8, 0.6, 0.5, 0.4, 0.3, 0.2, 0.1];

function shrinkFactor(needed: Size, height: number, least: number): number {
  return needed.height <= height ? 1 : clamp(height / Math.ceil(needed.height + 1), least, 1);
}

/**
 * Returns the scenes up to the outcome of a race between requests, if `scene` is one of them. Their subject is the
 * wires to ZooKeeper, so they leave no room for what later scenes add below the brokers.
 */
function raceOf(scene: Scene, peers: Scene[]): Scene[] | undefined {
  const choice = peers.findIndex(({ messages = [], buttons = [] }) =>
    messages.some((message) => buttons.some(({ target }) => target === requestTarget(message))),
  );
  const race = choice < 0 ? [] : peers.slice(0, choice + 2);
  return race.some(({ start }) => start === scene.start) ? race : undefined;
}

export class Fitter {
  sizing: Sizing = 'fill';
  /** The positions that the next scene inherits, and what they were measured for. */
  #shared: { room: Room; size: string; runStart: Scene['start'] | undefined } | undefined;
  /** A projector's scales, by the first frame of the scenes that share one, and then by the size. */
  #scales = new WeakMap<Scene['start'], Map<string, number>>();

  /** Forgets the shared positions and scales, as when a font has changed the widths of text. */
  reset(): void {
    this.#shared = undefined;
    this.#scales = new WeakMap();
  }

  /** `run` holds all the scenes of the scene's run, or none if they are not known in advance. */
  fit(scene: Scene, run: Scene[], element: HTMLElement): Fitted {
    const fixed =
      this.sizing === 'paper' ? PAPER_SIZE : this.sizing === 'thumbnail' && THUMBNAIL_SIZE;
    if (fixed && scene.start.time) return this.#fitTime(scene, [], fixed);
    // Both machines in smaller type are better than one.
    const isWide = [scene, ...run].some(showsMachines);
    if (fixed)
      return {
        scene,
        scale: 1,
        cluster: layoutScene(scene, isWide ? { ...fixed, width: DESIGN_SIZE.width } : fixed),
      };
    const width = element.clientWidth || DESIGN_SIZE.width;
    const height = this.#fills ? element.clientHeight : CONTENT_HEIGHT;
    const widthScale = width / DESIGN_SIZE.width;
    const least = isWide && widthScale >= MIN_PHONE_SHRINK ? Math.min(1, widthScale) : 1;
    const designed = Math.max(least, Math.min(widthScale, height / DESIGN_SIZE.height));
    const usual = Math.min(designed, Math.max(MIN_SHRINK, steadyScale(scene, height)));
    const peers = run.filter(
      (other) => !other.start.time === !scene.start.time && isOpen(other) === isOpen(scene),
    );
    const magnifies = this.sizing === 'projector' && peers.length > 0;
    const scale = magnifies ? this.#magnified(scene, peers, { width, height }, usual) : usual;
    const available = roomAt({ width, height }, scale);
    const fitted = scene.start.time
      ? this.#fitTime(scene, peers, available)
      : this.#fitCluster(scene, peers, available, this.#fills ? raceOf(scene, peers) : undefined);
    return { ...fitted, scale: scale * fitted.scale };
  }

  get #fills(): boolean {
    return this.sizing === 'fill' || this.#neverScrolls;
  }

  get #neverScrolls(): boolean {
    return this.sizing === 'fit' || this.sizing === 'projector';
  }

  /** Returns the scale, at least the `usual` one, that a scene and its peers have on a projector. */
  #magnified(scene: Scene, peers: Scene[], area: Size, usual: number): number {
    // A slider's other runs are not known here. On an axis as long as a laptop's, they all keep their words.
    if (scene.hasSlider && scene.start.time) {
      const fits = (scale: number) => this.#fitTime(scene, [], roomAt(area, scale)).scale === 1;
      return scalesAbove(usual, area, DESIGN_SIZE.width).find(fits) ?? usual;
    }
    // The trials must not disturb the positions that this fitter shares among its scenes.
    const fitInto: FitInto = (size) => {
      const trial = new Fitter();
      trial.sizing = 'fit';
      return (of) =>
        of.start.time ? trial.#fitTime(of, [], size) : trial.#fitCluster(of, peers, size);
    };
    const [runStart, key] = [peers[0]!.start, `${area.width}x${area.height} ${usual}`];
    const scales = this.#scales.get(runStart) ?? new Map<string, number>();
    if (!scales.has(key)) scales.set(key, largestScale(peers, area, usual, DESIGN_SIZE, fitInto));
    this.#scales.set(runStart, scales);
    return scales.get(key)!;
  }

  #fitTime(scene: Scene, peers: Scene[], { width, height }: Size): Fitted {
    const layOut = (of: Scene, stretch: number, scale = 1): TimeLayout =>
      layoutTime(
        framesOf(of).map(({ time }) => time!),
        width / scale,
        of.buttons ?? [],
        Boolean(of.hasSlider),
        stretch,
      );
    // A slider has runs of its own.
    const alike = scene.hasSlider || peers.length === 0 ? [scene] : peers;
    const allFit = (share: number) => alike.every((of) => layOut(of, share).height <= height);
    const stretch = (this.#fills && STRETCHES.find(allFit)) || 0;
    const scale = this.#neverScrolls ? shrinkFactor(layOut(scene, 0), height, MIN_SHRINK) : 1;
    return { scene, scale, time: layOut(scene, stretch, scale) };
  }

  #fitCluster(scene: Scene, peers: Scene[], available: Size, race?: Scene[]): Fitted {
    const [size, runStart] = [
      `${available.width}x${available.height} ${isOpen(scene)} ${Boolean(race)}`,
      peers[0]?.start,
    ];
    if (this.#shared?.size !== size || this.#shared.runStart !== runStart) {
      const room = runStart ? roomFor(peers, available, this.#fills) : roomToGrow(scene, available);
      this.#shared = {
        room: race ? roomFor(race, available, true, room.metrics) : room,
        size,
        runStart,
      };
    }
    // The picture of a running cluster stays complete, and scrolls if it has to.
    const abridges = runStart && !this.#fills && isPhone(available.width);
    const shrinks = abridges || this.#neverScrolls || (this.#fills && (runStart || isOpen(scene)));
    const layOut = abridges ? layoutAbridged : layoutScene;
    const height = this.#fills ? available.height : innerHeight - CHROME_HEIGHT;
    const cluster = layOut(scene, available, this.#shared.room, height, MIN_PHONE_SHRINK);
    if (!runStart) this.#shared.room = cluster;

    const least = abridges ? MIN_PHONE_SHRINK : MIN_SHRINK;
    const scale = shrinks ? shrinkFactor(cluster, height, least) : 1;
    if (scale === 1) return { scene, scale, cluster };
    const enlarged = { width: available.width / scale, height: height / scale };
    const wider = layOut(scene, enlarged, cluster, enlarged.height, least / scale);
    // Wider boxes can have more in them, and so be a little taller.
    const factor = wider.height > enlarged.height ? shrinkFactor(wider, height, least) : scale;
    return { scene, scale: factor, cluster: wider };
  }
}
