// Puts one moment of a fitted scene in the page: the SVG picture, with HTML controls on top of it.

import { html, nothing, render } from 'lit-html';
import type { Annotations } from './annotations.ts';
import { drawButtons, placeAt } from './buttons.ts';
import { drawScene } from './draw.ts';
import { ease, type Size } from './geometry.ts';
import { drawBadges, drawHighlight, placeHighlight } from './highlight.ts';
import { makesWay } from './inside/make-way.ts';
import type { DrawOptions } from './part.ts';
import { isOpen, type Layout, type Scene } from './room.ts';
import { drawTime } from './time/draw.ts';
import type { TimeLayout } from './time/layout.ts';
import { drawSlider } from './time/slider.ts';

/** The time in which the brokers slide to their place, if the previous scene had them elsewhere. */
const SLIDE_MS = 350;
/** The time before a scene in which the controller opens or closes. */
export const ZOOM_MS = 600;
/** The time before a scene in which the state machines make way for the deletion states. */
export const MAKE_WAY_MS = 1200;

/** A scene that is ready to be drawn, in one of the two views. */
export type Fitted = { scene: Scene; scale: number } & (
  { cluster: Layout; time?: undefined } | { time: TimeLayout; cluster?: undefined }
);

/** Everything besides the scene that a picture depends on. */
export interface View extends Annotations, Pick<DrawOptions, 'onPart'> {
  timeMs: number;
  clockMs: number;
  ageSeconds: number;
  /** The layout of the scene before, from which this one slides or zooms in. */
  previous: Layout | undefined;
}

function picture(scene: Scene, size: Size, scale: number, options: DrawOptions, content: unknown) {
  return html`<svg
    role=${options.onSelect || options.onPart ? 'group' : 'img'}
    aria-label=${scene.description?.join(' ') ?? ''}
    viewBox="0 0 ${size.width} ${size.height}"
    width=${size.width * scale}
    height=${size.height * scale}
  >
    ${content}
  </svg>`;
}

function timeView(scene: Scene, layout: TimeLayout, scale: number, view: View) {
  const { slider, timeMs, onSelect } = view;
  const options = { subjects: scene.subjects ?? [], onSelect };
  return [
    picture(scene, layout, scale, options, drawTime(scene, layout, timeMs, slider, options)),
    drawButtons(layout.buttons, scene.buttons ?? [], 0, scale),
    slider && layout.slider ? drawSlider(slider, scene.start.time!, layout, scale) : nothing,
  ];
}

/** Returns what to draw on the way from the previous scene's layout to this one's. */
function entrance(layout: Layout, { previous = layout, timeMs }: View) {
  const zooms = isOpen(previous.scene) !== isOpen(layout.scene);
  const progress = ease(zooms ? 1 + timeMs / ZOOM_MS : timeMs / SLIDE_MS);
  // Both span the page's element, so they are drawn at different scales if their widths differ.
  const ratio = layout.width / previous.width;
  const from = previous.nodesTop * ratio;
  const nodesTop = from + (layout.nodesTop - from) * progress;
  // A controller closes in the last frame of the previous scene, less its messages.
  return zooms && timeMs < 0 && isOpen(previous.scene)
    ? {
        layout: { ...previous, upperMessages: [] },
        timeMs: Infinity,
        nodesTop: nodesTop / ratio,
        zoom: 1 - progress,
      }
    : { layout, timeMs, nodesTop, zoom: zooms ? progress : 1 };
}

function clusterView({ buttons = [] }: Scene, fitted: Layout, scale: number, view: View) {
  const { layout, timeMs, nodesTop, zoom } = entrance(fitted, view);
  const [{ scene, controller }, { prompt, onSelect, ageSeconds }] = [layout, view];
  const options = {
    subjects: scene.subjects ?? [],
    onSelect,
    onPart: controller && view.onPart,
    onNode: prompt?.onNode,
  };
  const from = view.previous?.controller?.machines;
  const way =
    timeMs < 0 && makesWay(from, controller?.machines)
      ? { from: from!, progress: 1 + timeMs / MAKE_WAY_MS }
      : undefined;
  const content = drawScene(
    layout,
    timeMs,
    nodesTop,
    { clock: view.clockMs, ageSeconds, zoom, way },
    options,
  );
  const groups = layout.buttons.filter(({ fromMs = -Infinity }) => fromMs <= view.timeMs);
  return [
    picture(scene, layout, scale * (fitted.width / layout.width), options, content),
    drawButtons(groups, buttons, nodesTop, scale),
    drawBadges(prompt?.badges),
    prompt?.content && controller
      ? html`<div class="inside-prompt" ${placeAt(controller.card, scale)}>
          ${prompt.content(controller.card.width)}
        </div>`
      : nothing,
  ];
}

export function renderScene(
  { scene, scale, time, cluster }: Fitted,
  view: View,
  element: HTMLElement,
): void {
  const content = time
    ? timeView(scene, time, scale, view)
    : clusterView(scene, cluster, scale, view);
  render([content, drawHighlight(view.highlight)], element);
  placeHighlight(element);
}
