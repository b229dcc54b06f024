// Adds to a scene what the page and the reader ask for, before it is laid out.

import type { TemplateResult } from 'lit-html';
import type { Scene } from '../../gen/diagram.ts';
import type { PartButton } from './buttons.ts';
import { isBlank } from './inside/controller.ts';
import type { DrawOptions, SelectHandler } from './part.ts';
import { type Scene as AnnotatedScene, isOpen, mapFrames } from './room.ts';
import type { AxisSlider } from './time/slider.ts';

/** What a page adds to the picture. */
export interface Annotations {
  /** Returns the buttons of a scene. The layout also asks about the other scenes of the run. */
  buttonsOf?: ((scene: Scene) => PartButton[]) | undefined;
  /** If set, nodes, items and messages become buttons. */
  onSelect?: SelectHandler | undefined;
  /** The ID of the part to highlight. */
  highlight?: string | undefined;
  /**
   * Makes a selected part of the open controller stay expanded from scene to scene. Otherwise the next scene
   * expands what its author chose.
   */
  pinsParts?: boolean | undefined;
  /** A slider to put on the axis of a time view. */
  slider?: AxisSlider | undefined;
  /** Controls to put in the open controller. */
  prompt?: Prompt | undefined;
}

/** HTML that takes the place of the contents of a part, which it expands. */
export interface Prompt {
  /** The ID of the part. */
  part: string;
  /** Returns the height that the content needs, given its width. */
  height: (width: number) => number;
  /** Without it, the part has its own contents. */
  content?: ((width: number) => TemplateResult) | undefined;
  /** Handles the selection of a part. */
  onPart: (id: string) => void;
  /** If set, the brokers become buttons. */
  onNode?: DrawOptions['onNode'];
  /** Badges for the corners of parts and znodes, by ID. */
  badges: Map<string, TemplateResult>;
}

/** Numbers a scene's messages and adds its buttons. With `listsFlows`, all record flows are listed as text. */
export function annotated(
  scene: Scene,
  { buttonsOf }: Annotations,
  listsFlows: boolean,
): AnnotatedScene {
  const listed = isOpen(scene) ? [] : (scene.flows ?? []).filter(({ kept }) => kept || listsFlows);
  // Only what is drawn counts, and a single thing needs no number.
  const order = [
    ...new Set([...(scene.messages ?? []), ...listed].flatMap(({ number }) => number ?? [])),
  ];
  const rank = (number = 0): number => order.filter((other) => other <= number).length;
  return {
    ...scene,
    messages: scene.messages?.map((m) => ({ ...m, number: order.length > 1 ? rank(m.number) : 0 })),
    listed: listed.map((flow) => ({ ...flow, number: rank(flow.number) })),
    // A row of the time view has no room for its button, which goes below the picture.
    buttons: (buttonsOf?.(scene) ?? []).map((b) => (scene.start.time ? { ...b, target: '' } : b)),
  };
}

/** Adds the controls of the current scene, and expands the prompt's part or else the selected one. */
export function withControls(
  scene: AnnotatedScene,
  selected: string | undefined,
  { prompt, slider }: Annotations,
): AnnotatedScene {
  const added = {
    ...scene,
    hasSlider: Boolean(slider),
    promptHeight: prompt?.content && prompt.height,
  };
  const expanded = prompt?.part ?? selected;
  const part = scene.start.inside?.parts.find(({ id }) => id === expanded);
  const applies = isOpen(scene) && (expanded === '' || (part && (prompt || !isBlank(part))));
  return applies
    ? mapFrames(added, (frame) => ({ ...frame, inside: { ...frame.inside!, expanded } }))
    : added;
}

/**
 * Returns a text that is the same for two versions of a scene if they can have the same layout. A prompt can be
 * measured only in a layout with an open controller, which gives it its width.
 */
export function roomKey(
  { buttons = [], hasSlider, start, promptHeight }: AnnotatedScene,
  promptWidth: number | undefined,
): string {
  const labels = buttons.map(({ target, label }) => target + label);
  const prompt = promptHeight && (promptWidth ? promptHeight(promptWidth) : 'unmeasured');
  return [labels, hasSlider, start.inside?.expanded, prompt].join();
}
