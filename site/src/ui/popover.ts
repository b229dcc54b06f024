// A popover next to the element that opened it. The browser closes it on Escape or a click outside.

import { effect } from '@preact/signals-core';
import { html, render } from 'lit-html';
import { closeButton } from './controls.ts';
import { openOverlays } from './overlays.ts';
import type { Content } from './template.ts';

const margin = 8;
const footerHeight = 64;
const reachableControls = 'summary, button:not(details:not([open]) *)';

export function closePopover(): void {
  document.querySelector<HTMLElement>('.popover:popover-open')?.hidePopover();
}

/**
 * Opens above the footer, or else beside or below the anchor, and stays inside the window. Floating UI
 * would need as many lines to state these preferences, and places asynchronously, after the focus moves.
 */
function place(popover: HTMLElement, anchor: DOMRect): void {
  const { offsetWidth: width, offsetHeight: height } = popover;
  const [maxLeft, maxTop] = [innerWidth - width - margin, innerHeight - height - margin];
  const sides = [anchor.right + margin, anchor.left - width - margin];
  const inFooter = anchor.top > innerHeight - footerHeight;
  const beside = inFooter ? undefined : sides.find((left) => left >= margin && left <= maxLeft);
  const stacked = inFooter ? anchor.top - height - margin : anchor.bottom + margin;
  const top = beside === undefined ? stacked : anchor.top;
  popover.style.left = `${beside ?? Math.max(margin, Math.min(anchor.left, maxLeft))}px`;
  popover.style.top = `${Math.max(margin, Math.min(top, maxTop))}px`;
}

function handleKey(popover: HTMLElement, e: KeyboardEvent): void {
  // The page's shortcuts would change the step that the popover is about.
  e.stopPropagation();
  const offset = { ArrowDown: 1, ArrowUp: -1, Tab: e.shiftKey ? -1 : 1 }[e.key];
  if (!offset) return;
  e.preventDefault();
  const controls = [...popover.querySelectorAll<HTMLElement>(reachableControls)];
  const current = controls.indexOf(e.target as HTMLElement);
  // The focus starts on the popover itself, from where going back leads to the last control.
  controls.at(Math.max(-1, current + offset) % controls.length)?.focus();
}

/** Opens a popover in place of any other. It is redrawn when a signal that `content` reads changes. */
export function openPopover(anchor: Element, title: string, content: () => Content): void {
  closePopover();
  const bounds = anchor.getBoundingClientRect();
  const popover = document.createElement('div');
  Object.assign(popover, { className: 'popover', popover: 'auto', tabIndex: -1 });
  popover.setAttribute('role', 'dialog');
  popover.setAttribute('aria-label', title);
  const stopRendering = effect(() => {
    render(
      html`<h2>${title}</h2>
        ${content()}${closeButton(closePopover)}`,
      popover,
    );
  });
  const observer = new ResizeObserver(() => place(popover, bounds));
  observer.observe(popover);
  popover.addEventListener('keydown', (e) => handleKey(popover, e));
  popover.addEventListener('toggle', (e) => {
    if (e.newState === 'open') return;
    stopRendering();
    observer.disconnect();
    popover.remove();
    openOverlays.value--;
  });
  document.body.append(popover);
  popover.showPopover();
  openOverlays.value++;
  place(popover, bounds);
  popover.focus();
}
