// The logic of the player: a list of steps, the current one, and when to animate or advance.
// It needs no DOM; features/player renders it.

import { batch, computed, signal } from '@preact/signals-core';
import type { Scene, Slot, Step } from '../gen/diagram.ts';
import type { LogLine } from '../gen/logs.ts';
import type { Recording } from './recording.ts';

/** A step written by a lesson's author or narrated by the simulator. */
export interface PlayerStep {
  title: string;
  /** The narration as plain text, for screen readers and for estimating the reading time. */
  text: string;
  /** Returns what screen readers get instead of `text`, which does not say that there is something to do. */
  spokenText?: (() => string) | undefined;
  /** Returns the template that goes below the title. */
  body: () => unknown;
  /** The scene, or a function that fetches it, given the messages that the one before leaves in flight. */
  scene: Scene | ((inFlight: string[]) => Promise<Scene>);
  /** Fetches the picture after another event than `to`. A recorded step has only its own. */
  sceneAt?: (event: number) => Promise<Scene>;
  /** The step covers the trace events after `from`, up to and including `to`. */
  from: number;
  to: number;
  /** Distinguishes the runs of a lesson. Event indexes are comparable only within one run. */
  run?: number;
  /** Returns the step's trace, or undefined while it is loading. */
  recording?: () => Recording | undefined;
  /** The Kafka method that the step's author cites, such as "KafkaController.elect". */
  kafkaMethod?: string | undefined;
  /** The lines that Kafka would log. */
  log?: LogLine[] | undefined;
  /** Replaces "Step 2 of 9". */
  label?: string;
  /** Replaces "Next" once the step's animation has ended. */
  nextLabel?: (() => string | undefined) | undefined;
  /** Shows what the step still holds back, such as a poll's answer. Reports whether there was any. */
  reveal?: (() => boolean) | undefined;
  /** Replaces the move to the following step when the reader presses Next. */
  leave?: () => void;
  /** The step's part of the timeline. Without one, the timeline only marks the step. */
  slot?: Slot | undefined;
  /** The event that the title refers to, and its virtual time. A step without one is not logged. */
  main?: { event: number; timeMs: number } | undefined;
  /** The kind of a narrated step. */
  kind?: Step['kind'];
  /** Sets the step apart on the timeline. */
  marker?: 'optional';
  /** Reports whether the step was read, or returns undefined if the page does not say. */
  isRead?: (() => boolean | undefined) | undefined;
  /** Reports whether automatic playback should stop here, as it does at an open question. */
  waitsForReader?: () => boolean;
}

/** The part of the cluster diagram that the player drives. */
export interface Display {
  speed: number;
  /** The scenes that the current one shares its layout with. */
  run: readonly Scene[];
  readonly playing: boolean;
  /** Shows the still frame, or else the moment `timeMs` into the animation. */
  show(scene: Scene, timeMs?: number): void;
  /** How far the animation has got, from 0 to 1. */
  readonly progress: number;
  play(scene: Scene, leadInMs?: number): Promise<boolean>;
  /** Plays the current scene from one moment until another, at which the picture stays. */
  playFrom(timeMs: number, untilMs: number): Promise<boolean>;
  finish(): void;
}

export const views = ['cluster', 'details', 'code'] as const;
export type View = (typeof views)[number];

/** A short animation in continuous playback: a step, or part of the time between steps. */
export interface Beat {
  scene: Scene;
  /** The index of its last event, and the virtual time at its end. */
  to: number;
  timeMs: number;
  /** The virtual time that passes before its first event. */
  silenceMs: number;
  /** Set if the beat leads to an outcome. */
  outcome?: {
    /** How long the step before it stays after the animation. */
    delayMs: number;
    /** How long the outcome stays before the next beat. */
    holdMs: number;
  };
}

/**
 * Returns the beat that follows the player's position, or undefined to pause. It may take its time,
 * and should give up once `wanted` returns false.
 */
export type BeatSource = (wanted: () => boolean) => Promise<Beat | undefined>;

/** An earlier part of the run that the current step refers to. */
export interface Moment {
  /** Tells it from the step's other moments. */
  id: string;
  /** The index of its trace event. */
  event: number;
  scene: () => Promise<Scene>;
}

export const speeds = [0.5, 1, 1.5, 2, 4];

/** How long the start of a scene stays if it is not the picture that the reader was looking at. */
const leadInMs = 500;

const minReadingMs = 1500;
const msPerLatinCharacter = 45;
const msPerChineseCharacter = 150;

/** Estimates how long a text takes to read, at about 230 words or 400 Chinese characters a minute. */
export function readingTimeMs(text: string): number {
  const chinese = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  const total = chinese * msPerChineseCharacter + (text.length - chinese) * msPerLatinCharacter;
  return Math.max(minReadingMs, total);
}

export class Player {
  readonly steps = signal<readonly PlayerStep[]>([]);
  readonly index = signal(0);
  readonly step = computed(() => this.steps.value[this.index.value]);
  readonly atEnd = computed(() => this.index.value >= this.steps.value.length - 1);
  readonly view = signal<View>('cluster');
  /** Whether the Code view is withheld, because it would give a solution away. */
  readonly codeHidden = signal(false);
  readonly speed = signal(1);
  /** Whether the player advances by itself. */
  readonly playing = signal(false);
  /** What the diagram is doing with the current step's scene. */
  readonly phase = signal<'loading' | 'animating' | 'still' | 'failed'>('still');
  /** Whether the reader has stopped the animation in the middle. */
  private readonly frozen = signal(false);
  /** Whether there is anything to pause. A beat that is running out is not worth it. */
  readonly moving = computed(
    () =>
      this.playing.value || (this.phase.value === 'animating' && !this.frozen.value && !this.beats),
  );
  /** The moment that the diagram shows instead of the player's position, if any. */
  readonly recalled = signal<Moment | undefined>(undefined);

  private readonly selectedEvent = signal<number | undefined>(undefined);
  /** The index of the current trace event: the step's last, unless the reader chose another. */
  readonly cursor = computed(() => this.selectedEvent.value ?? this.step.value?.to ?? -1);
  /** The event from which the run can go on. Details can also show those before the first step. */
  readonly playhead = computed(() => Math.max(this.cursor.value, this.steps.value[0]?.to ?? -1));
  private readonly beatTimeMs = signal<number | undefined>(undefined);
  /** The virtual time on the screen, if it is known. */
  readonly timeMs = computed(() => this.beatTimeMs.value ?? this.step.value?.slot?.timeMs);

  display: Display | undefined;
  /** The scene that the display was given last, and the event at which it ends. */
  shown: { scene: Scene; to: number } | undefined;
  /** If set, automatic playback is continuous: it shows beats, and does not wait for reading. */
  beats: BeatSource | undefined;
  onError: ((error: unknown) => void) | undefined;
  /** Is called after `replay` has started the animation, which may be out of view. */
  onReplay: (() => void) | undefined;
  /**
   * Whether the steps are about to be replaced. The reader cannot move among them meanwhile, because
   * drawing one would make the simulator replay the run that it has just left.
   */
  stale = false;
  /** Whether more steps may arrive. Automatic playback then waits at the end instead of stopping. */
  openEnded = false;
  /** Returns how long automatic playback stays on a step's still frame, at normal speed. */
  holdMs = (step: PlayerStep): number => readingTimeMs(step.text);

  private readonly fetchedScenes = new WeakMap<PlayerStep, Scene>();
  private lastFetch: Promise<unknown> = Promise.resolve();
  /** Counts the calls of draw, so that an earlier call can tell that it has been superseded. */
  private generation = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether automatic playback would have advanced by now if there were another step. */
  private overdue = false;
  /** The beat that the display is animating, if any. */
  private beat: Beat | undefined;
  /** Whether the picture is that of a beat, which can be later than the event at the cursor. */
  private showsBeat = false;
  /** The beat that `preview` has started, until playback takes it over. */
  private previewed: Beat | undefined;
  /** Whether a recall has interrupted automatic playback. */
  private playsAfterRecall = false;
  /** Whether freezing the animation has. */
  private playsAfterFreeze = false;

  /** Replaces the steps and shows the still frame of one of them. */
  load(steps: readonly PlayerStep[], index = 0): void {
    this.stale = false;
    batch(() => {
      this.steps.value = steps;
      this.goTo(index);
    });
  }

  /** Replaces the steps around the current one, which must be among them, without disturbing it. */
  update(steps: readonly PlayerStep[]): void {
    batch(() => {
      this.index.value = steps.indexOf(this.step.value!);
      this.steps.value = steps;
      if (this.playing.value && this.overdue) this.advance();
    });
  }

  /** Takes the steps of a run that has grown. Those that it had before keep their identity. */
  extend(steps: readonly PlayerStep[]): void {
    const before = this.steps.value;
    batch(() => {
      this.steps.value = steps.map((step, i) => {
        const old = before[i];
        return old?.to === step.to && old.text === step.text ? Object.assign(old, step) : step;
      });
      this.index.value = Math.min(this.index.value, steps.length - 1);
    });
  }

  /** Replaces the steps, and plays continuously from an event without showing a still frame first. */
  playFrom(steps: readonly PlayerStep[], event: number, timeMs: number): void {
    this.stale = false;
    // The outcome of an interrupted beat may follow, so the picture has to get there first.
    if (this.beat?.to === event) this.display!.finish();
    batch(() => {
      this.steps.value = steps;
      this.recalled.value = undefined;
      this.approach({ to: event, timeMs });
      this.playing.value = true;
      void this.playBeats();
    });
  }

  /**
   * Takes the same steps with other pictures, and stays at the same moment. In the middle of a
   * silence, that takes the new picture of its beat.
   */
  changePictures(steps: readonly PlayerStep[], silence?: Omit<Beat, 'outcome'>): void {
    this.stale = false;
    batch(() => {
      this.steps.value = steps;
      this.index.value = Math.min(this.index.peek(), steps.length - 1);
      this.shown = undefined;
      if (silence && silence.to === this.beat?.to) {
        void this.resumeBeat({ ...this.beat, scene: silence.scene });
      } else if (this.beats && this.playing.peek()) {
        this.playFrom(steps, this.cursor.peek(), this.timeMs.peek() ?? 0);
      } else {
        this.pause();
        void this.draw(false);
      }
    });
  }

  /** Replaces the beat that is being shown, and goes on from the same point in it. */
  private async resumeBeat(beat: Beat): Promise<void> {
    const generation = ++this.generation;
    const shownMs = (beat.scene.durationMs ?? 0) * this.display!.progress;
    const shown = this.showBeat(beat, generation, shownMs);
    this.setFrozen(!this.playing.peek());
    await shown;
    if (generation === this.generation && this.playing.peek()) void this.playBeats();
  }

  /** Starts the first beat of a command whose consequences are not known yet. `playFrom` continues it. */
  preview(beat: Beat): void {
    const display = this.display!;
    display.speed = this.speed.peek();
    this.previewed = beat;
    void display.play(beat.scene);
  }

  /** Ends the preview, and returns how much of a beat it has already shown. */
  private takeOverPreview({ to, scene }: Beat): number {
    const previewed = this.previewed;
    this.previewed = undefined;
    const shownMs = (previewed?.scene.durationMs ?? 0) * this.display!.progress;
    // If the beat has grown, only its first stage is certain to be the same.
    return previewed?.to === to ? shownMs : Math.min(shownMs, scene.stages?.[1]?.atMs ?? shownMs);
  }

  /** Whether the picture is in a wait without events. The cursor is then before the beat, not after it. */
  get isInSilence(): boolean {
    return Boolean(this.beat?.silenceMs);
  }

  /** The virtual time that has visibly passed since the cursor, while no event happens. */
  get silenceShownMs(): number {
    return Math.floor((this.beat?.silenceMs ?? 0) * (this.display?.progress ?? 0));
  }

  /** The real time for which the current beat has been moving, and will be. Undefined if none is. */
  get beatTime(): { elapsedMs: number; remainingMs: number } | undefined {
    if (!this.beat || !this.playing.peek()) return undefined;
    const totalMs = (this.beat.scene.durationMs ?? 0) / this.speed.peek();
    const elapsedMs = totalMs * this.display!.progress;
    return { elapsedMs, remainingMs: totalMs - elapsedMs };
  }

  /** Returns the messages on the screen that a scene must continue if it starts after an event. */
  inFlightAfter(event: number): string[] {
    return (this.shown?.to === event && this.shown.scene.inFlight) || [];
  }

  /** Shows the still frame of a step. */
  goTo(index: number): void {
    if (this.stale) return;
    this.pause();
    this.enter(index, false);
  }

  back(): void {
    this.goTo(this.index.value - 1);
  }

  /** Finishes a moving animation, or else reveals the rest of the step, or else animates the next. */
  next(): void {
    if (this.stale) return;
    this.pause();
    const wasMoving = this.display?.playing && (this.beats || !this.frozen.value);
    if (this.display?.playing) this.display.finish();
    if (wasMoving || this.step.value?.reveal?.()) return;
    if (this.step.value?.leave) this.step.value.leave();
    else this.advance();
  }

  /** Animates the next step, even if the current one has not finished. */
  advance(): void {
    if (this.atEnd.value) {
      this.overdue = true;
      return;
    }
    this.enter(this.index.value + 1, true);
  }

  replay(): void {
    if (this.stale) return;
    this.pause();
    this.view.value = 'cluster';
    this.enter(this.index.value, true);
    this.onReplay?.();
  }

  /** Animates the current step again after its scene has changed. Automatic playback goes on. */
  redraw(): void {
    this.enter(this.index.value, true);
  }

  /**
   * Pauses, and animates an earlier moment. The position stays, so anything else goes on from there.
   * Resolves to whether the animation reached its end.
   */
  async recall(moment: Moment): Promise<boolean> {
    const generation = ++this.generation;
    if (!this.recalled.value) this.playsAfterRecall = this.playing.value;
    batch(() => {
      this.pause();
      // The end of a silence has not been shown yet, so there is no picture to return to.
      if (this.isInSilence) this.shown = undefined;
      this.beat = undefined;
      this.showsBeat = false;
      // With a clock, Play returns to the present instead of resuming this.
      this.phase.value = this.beats ? 'still' : 'animating';
      this.setFrozen(false);
      this.view.value = 'cluster';
      this.recalled.value = moment;
    });
    try {
      const scene = await moment.scene();
      if (generation !== this.generation || !this.display) return false;
      const hasEnded = await this.display.play(scene, leadInMs);
      if (generation === this.generation) this.phase.value = 'still';
      return hasEnded;
    } catch (error) {
      if (generation !== this.generation) return false;
      this.showPosition();
      this.onError?.(error);
      return false;
    }
  }

  /** Returns from a recalled moment, and resumes automatic playback if it was interrupted. */
  endRecall(): void {
    if (!this.recalled.value) return;
    if (this.playsAfterRecall) this.play();
    else this.showPosition();
  }

  /** Starts automatic playback. At the end, it starts over, unless more steps may arrive. */
  play(): void {
    if (this.recalled.value) this.showPosition();
    if (this.beats) this.setView('cluster');
    this.playing.value = true;
    if (this.beats && this.cursor.value < this.playhead.value) {
      this.enter(0, false);
      return;
    }
    // The beats start once the scene is drawn. There may be none to replace the old picture.
    if (this.beats && this.phase.value === 'loading') return;
    if (this.phase.value === 'animating') this.setFrozen(false);
    else if (this.beats) void this.playBeats();
    else if (this.atEnd.value && !this.openEnded) this.enter(0, true);
    else this.advance();
  }

  /** Stops advancing. A running animation still plays to its end. */
  pause(): void {
    clearTimeout(this.timer);
    this.playing.value = false;
  }

  /** Freezes whatever is moving, so that the reader can study it, or else goes on as before. */
  togglePlayback(): void {
    if (this.moving.value) {
      this.playsAfterFreeze = this.playing.value;
      this.pause();
      this.setFrozen(true);
    } else if (this.phase.value === 'animating' && !this.playsAfterFreeze && !this.beats) {
      this.setFrozen(false);
    } else {
      this.play();
    }
  }

  /** Freezes the current step's animation at a moment, after playing up to it from an earlier one. */
  async seek(timeMs: number, fromMs = timeMs): Promise<void> {
    const generation = ++this.generation;
    const isThere = fromMs === timeMs;
    this.playsAfterFreeze = false;
    batch(() => {
      this.pause();
      this.phase.value = 'animating';
      this.setFrozen(isThere);
    });
    await this.display!.playFrom(fromMs, isThere ? Infinity : timeMs);
    if (generation !== this.generation) return;
    if (!isThere) return this.seek(timeMs);
    this.phase.value = 'still';
    this.scheduleAdvance();
  }

  private setFrozen(frozen: boolean): void {
    this.frozen.value = frozen;
    if (this.display) this.display.speed = frozen ? 0 : this.speed.peek();
  }

  setSpeed(speed: number): void {
    this.speed.value = speed;
    if (this.display && this.display.speed > 0) this.display.speed = speed;
    if (this.phase.value === 'still' && !this.beats) this.scheduleAdvance();
  }

  /** Pauses and switches views. The cursor and the clock stay. A step without a trace has only the cluster view. */
  setView(view: View): void {
    const step = this.step.value;
    if (view === 'code' && this.codeHidden.value) return;
    if (view === this.view.value || (view !== 'cluster' && step && !step.recording)) return;
    batch(() => {
      this.view.value = view;
      if (this.stale) return;
      this.pause();
      if (this.showsBeat) this.setFrozen(true);
      else void this.draw(false);
    });
  }

  /** Moves the cursor to an event of the current run, and to the step that covers it, if any. */
  goToEvent(event: number): void {
    const current = this.step.value;
    if (!current || this.stale) return;
    this.pause();
    if (event === this.cursor.value) return;
    const covers = ({ run, from, to }: PlayerStep): boolean =>
      run === current.run && (event === to || (from < event && event < to));
    let index = covers(current) ? -1 : this.steps.value.findIndex(covers);
    // A running clock goes on from the first step, if the event is before it.
    if (this.beats && event < this.steps.value[0]!.to) index = 0;
    this.enter(index >= 0 ? index : this.index.value, false, event);
  }

  /** Resolves once the scenes requested so far have arrived or failed. */
  async scenesFetched(): Promise<void> {
    await this.lastFetch;
  }

  /** Moves to an event or, by default, to the end of the step. */
  private enter(index: number, animate: boolean, event?: number): void {
    clearTimeout(this.timer);
    this.overdue = false;
    batch(() => {
      this.index.value = Math.max(0, Math.min(index, this.steps.peek().length - 1));
      const step = this.step.peek();
      if (step && !step.recording) this.view.value = 'cluster';
      this.selectedEvent.value = event;
      const hasOwnTime = this.beats && event !== undefined && event !== step?.to;
      this.beatTimeMs.value = hasOwnTime ? step?.recording?.()?.timeAt(event) : undefined;
      void this.draw(animate);
    });
  }

  /** Replaces a recalled moment with the picture from before it. */
  private showPosition(): void {
    this.generation++;
    this.recalled.value = undefined;
    this.phase.value = 'still';
    // Continuous playback may have gone on past the end of the step.
    if (this.shown?.to === this.cursor.value) this.display?.show(this.shown.scene);
    else void this.draw(false);
  }

  /**
   * Moves the cursor to the end of a beat, and to the latest step that has happened by then. It stops
   * short of a new outcome, which would contradict the picture for as long as the beat plays.
   */
  private approach({ to, timeMs }: Pick<Beat, 'to' | 'timeMs'>): void {
    const steps = this.steps.peek();
    let index = steps.findLastIndex(({ main }) => main && main.event <= to);
    if (index > this.index.peek() && steps[index]!.kind === 'outcome') index--;
    batch(() => {
      this.index.value = Math.max(0, index);
      this.selectedEvent.value = to;
      this.beatTimeMs.value = timeMs;
    });
  }

  /** Moves on to the outcome at the cursor, if the player has stopped short of it. */
  revealOutcome(): void {
    const next = this.steps.peek()[this.index.peek() + 1];
    if (next?.kind === 'outcome' && next.to <= this.cursor.peek()) this.index.value++;
  }

  private async playBeats(): Promise<void> {
    const generation = ++this.generation;
    const wanted = (): boolean => generation === this.generation && this.playing.peek();
    this.beat = undefined;
    this.phase.value = 'still';
    try {
      while (wanted()) {
        const beat = await this.beats?.(wanted);
        if (!wanted()) return;
        // Not before, because the outcome at the end of a run may be withdrawn when the run grows.
        this.revealOutcome();
        if (beat) await this.showBeat(beat, generation, this.takeOverPreview(beat));
        else this.pause();
      }
    } catch (error) {
      if (generation !== this.generation) return;
      this.pause();
      this.onError?.(error);
    }
  }

  private async showBeat(beat: Beat, generation: number, shownMs: number): Promise<void> {
    const display = this.display!;
    display.speed = this.speed.peek();
    this.shown = beat;
    this.showsBeat = true;
    let played = display.play(beat.scene);
    if (shownMs > 0 && display.playing) played = display.playFrom(shownMs, Infinity);
    // The events after a silence have not happened until it is over.
    if (beat.silenceMs === 0 || !display.playing) this.approach(beat);
    const delayMs = beat.outcome?.delayMs ?? 0;
    // With reduced motion, the still frame stays for as long as the animation would have taken.
    let stillMs = Math.max(beat.scene.durationMs ?? 0, delayMs);
    if (display.playing) {
      this.beat = beat;
      this.phase.value = 'animating';
      await played;
      if (generation !== this.generation) return;
      this.beat = undefined;
      this.phase.value = 'still';
      this.approach(beat);
      stillMs = delayMs;
    }
    if (!this.playing.peek()) {
      this.revealOutcome(); // The reader has pressed Next, or has let the beat run out.
      return;
    }
    if (stillMs > 0) await this.wait(stillMs);
    if (beat.outcome?.holdMs && generation === this.generation && this.playing.peek()) {
      this.revealOutcome();
      await this.wait(beat.outcome.holdMs);
    }
  }

  /** Waits for a time that is given for normal speed. */
  private wait(ms: number): Promise<void> {
    return new Promise((resolve) => setTimeout(resolve, ms / this.speed.peek()));
  }

  private async draw(animate: boolean): Promise<void> {
    const generation = ++this.generation;
    this.beat = this.previewed = undefined;
    this.showsBeat = false;
    this.recalled.value = undefined;
    const [step, display] = [this.step.peek(), this.display];
    if (display?.playing) display.finish();
    try {
      const isVisible = step && display && this.view.peek() === 'cluster';
      const event = this.cursor.peek();
      if (isVisible && step.sceneAt && event !== step.to) {
        this.phase.value = 'loading';
        const scene = await step.sceneAt(event);
        if (generation !== this.generation) return;
        this.setFrozen(false);
        this.shown = { scene, to: event };
        display.show(scene);
      } else if (isVisible) {
        const inFlight = this.inFlightAfter(step.from);
        // A scene that was fetched after a jump does not know about them.
        if (inFlight.length > 0) this.fetchedScenes.delete(step);
        const scene = this.loadedScene(step) ?? (await this.fetchScene(step, inFlight));
        if (!scene || generation !== this.generation) return;
        this.setFrozen(false);
        display.run = this.prebuiltScenes(step);
        const continues = this.shown?.to === step.from;
        this.shown = { scene, to: step.to };
        if (animate) {
          this.phase.value = 'animating';
          await display.play(scene, continues ? 0 : leadInMs);
        } else {
          display.show(scene);
        }
      }
      if (generation !== this.generation) return;
      this.phase.value = 'still';
      this.scheduleAdvance();
    } catch (error) {
      if (generation !== this.generation) return;
      this.phase.value = 'failed';
      this.pause();
      this.onError?.(error);
    }
  }

  /** Returns the scenes of a step's run, unless they are fetched one by one. */
  private prebuiltScenes({ run }: PlayerStep): Scene[] {
    const scenes = this.steps.peek().flatMap((step) => (step.run === run ? step.scene : []));
    return scenes.every((scene) => typeof scene !== 'function') ? scenes : [];
  }

  private loadedScene(step: PlayerStep): Scene | undefined {
    return typeof step.scene === 'function' ? this.fetchedScenes.get(step) : step.scene;
  }

  /**
   * Fetches one scene at a time. Resolves to undefined if the reader has left the step by its turn,
   * so that scrubbing does not pile up work for the simulator.
   */
  private fetchScene(step: PlayerStep, inFlight: string[]): Promise<Scene | undefined> {
    this.phase.value = 'loading';
    const result = this.lastFetch.then(async () => {
      if (step === this.step.value && typeof step.scene === 'function' && !this.loadedScene(step)) {
        this.fetchedScenes.set(step, await step.scene(inFlight));
      }
      return this.loadedScene(step);
    });
    this.lastFetch = result.catch(() => undefined);
    return result;
  }

  /** During automatic playback, moves on once the reader has had time to read the step. */
  private scheduleAdvance(): void {
    clearTimeout(this.timer);
    if (!this.playing.peek()) return;
    if (this.beats) {
      void this.playBeats();
      return;
    }
    const step = this.step.value;
    if (!step || (this.atEnd.value && !this.openEnded) || step.waitsForReader?.()) {
      this.pause();
      return;
    }
    const delay = this.holdMs(step) / this.speed.value;
    this.timer = setTimeout(() => this.advance(), delay);
  }
}
