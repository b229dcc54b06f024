// Inline SVG icons.

import { svg, type TemplateResult } from 'lit-html';

const shapes = {
  run: svg`<path d="M4 2.4v11.2L13 8z" fill="currentColor"/>`,
  arrow: svg`<path d="M1.5 8h12M9 3.5 13.5 8 9 12.5" fill="none" stroke="currentColor"
    stroke-width="1.8"/>`,
  replay: svg`<path d="M14 9.5A6 6 0 1 1 13.2 5M14 1v4.6H9.4" fill="none" stroke="currentColor"
    stroke-width="1.7"/>`,
  pause: svg`<path d="M4 2.5h3v11H4zM9 2.5h3v11H9z" fill="currentColor"/>`,
  menu: svg`<path d="M2 4h12M2 8h12M2 12h12" stroke="currentColor" stroke-width="1.6"/>`,
  check: svg`<path d="m3 8.5 3.5 3.5L13 4.5" fill="none" stroke="currentColor"
    stroke-width="2.2"/>`,
  cross: svg`<path d="m4 4 8 8M12 4l-8 8" fill="none" stroke="currentColor" stroke-width="2.2"/>`,
  critical: svg`<path d="M5 .5h6L15.5 5v6L11 15.5H5L.5 11V5zM7 3.5v6h2v-6zM7 10.7v2h2v-2z"
    fill="currentColor" fill-rule="evenodd"/>`,
  warning: svg`<path d="M8 1.8 15 14H1zM8 6v4m0 1v1.5" fill="none" stroke="currentColor"
    stroke-width="1.5" stroke-linejoin="round"/>`,
  ended: svg`<path d="M14.5 8a6.5 6.5 0 1 1-13 0 6.5 6.5 0 0 1 13 0zM8 4v4.3l2.8 1.7" fill="none"
    stroke="currentColor" stroke-width="1.5"/>`,
  chevron: svg`<path d="m3 6 5 5 5-5" fill="none" stroke="currentColor" stroke-width="1.6"/>`,
  search: svg`<path d="M12 7A5 5 0 1 1 2 7a5 5 0 0 1 10 0zm-1.4 3.6L15 15" fill="none"
    stroke="currentColor" stroke-width="1.6"/>`,
  share: svg`<path d="M8 10.5v-9M4.8 4.5 8 1.3l3.2 3.2M2.5 8v6.2h11V8" fill="none"
    stroke="currentColor" stroke-width="1.6"/>`,
  pointer: svg`<path d="M3 1.5v11l3.2-2.8 2 4.8 2.2-1-2-4.5h4.3z" fill="currentColor"/>`,
  code: svg`<path d="M4.5 4 1 8l3.5 4m7-8L15 8l-3.5 4M9.3 2.5l-2.6 11" fill="none"
    stroke="currentColor" stroke-width="1.5"/>`,
  page: svg`<path d="M3 1.5h10v13H3zM5.5 5h5m-5 3h5m-5 3h3" fill="none" stroke="currentColor"
    stroke-width="1.3"/>`,
  logo: svg`<circle cx="8" cy="8" r="6.8" fill="none" stroke="currentColor" stroke-width="1.4"/>
    <path d="M1.5 8h13" stroke="currentColor" stroke-width="1.4"/><circle cx="8" cy="8" r="2.6"
    fill="var(--logo)"/>`,
};

/** Renders a decorative icon. The caller must provide a text or ARIA label. */
export function icon(name: keyof typeof shapes): TemplateResult {
  return svg`<svg class="icon" viewBox="0 0 16 16"
    aria-hidden="true">${shapes[name]}</svg>`;
}
