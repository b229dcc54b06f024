// Types and directives shared by the lit-html templates, and the callbacks that run after each
// render of the page.

import { noChange, type nothing, type TemplateResult } from 'lit-html';
import { Directive, directive, type ElementPart } from 'lit-html/directive.js';

/** The result of a template function that may render nothing. */
export type Content = TemplateResult | typeof nothing;

type Properties = Record<string, string | number>;

class CSSVarsDirective extends Directive {
  render(_properties: Properties): symbol {
    return noChange;
  }

  override update(part: ElementPart, [properties]: [Properties]): symbol {
    const { style } = part.element as HTMLElement;
    for (const [name, value] of Object.entries(properties)) style.setProperty(name, String(value));
    return noChange;
  }
}

/**
 * Sets custom properties: `<div ${cssVars({ '--x': '3px' })}>`. It uses the CSSOM because the
 * Content Security Policy forbids style attributes.
 */
export const cssVars = directive(CSSVarsDirective);

/** Callbacks that run after every render, for code that needs to measure or scroll the DOM. */
export const afterRender: (() => void)[] = [];

/** Returns the value of the form control that fired an event. */
export function inputValue(e: Event): string {
  return (e.target as HTMLInputElement).value;
}

/** Joins the class names whose conditions hold. Unlike classMap, it can share an attribute. */
export function classNames(conditions: Record<string, unknown>): string {
  return Object.keys(conditions)
    .filter((name) => conditions[name])
    .join(' ');
}
