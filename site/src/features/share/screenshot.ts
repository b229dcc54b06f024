// Exports the view as a PNG image, by having the browser draw a copy of its DOM and styles inside
// an SVG foreignObject. That SVG is not offered, because only browsers can draw it.

import { downloadBlob } from '../../lib/download.ts';

const xhtmlNamespace = 'http://www.w3.org/1999/xhtml';
const svgNamespace = 'http://www.w3.org/2000/svg';

/** Serializes CSS rules, resolving media queries now because the image has a different viewport. */
function activeRules(list: CSSRuleList): string {
  let result = '';
  for (const rule of list) {
    if (rule instanceof CSSMediaRule) {
      result += matchMedia(rule.media.mediaText).matches ? activeRules(rule.cssRules) : '';
    } else if (rule instanceof CSSImportRule) {
      result += rule.styleSheet ? activeRules(rule.styleSheet.cssRules) : '';
    } else if (!(rule instanceof CSSKeyframesRule)) {
      result += `${rule.cssText}\n`;
    }
  }
  return result;
}

/** Replaces the URLs of a style sheet's fonts with their data, because an image cannot load files. */
async function withFonts(sheet: CSSStyleSheet): Promise<string> {
  let rules = activeRules(sheet.cssRules);
  for (const url of new Set(rules.match(/[^"]+\.woff2/g))) {
    const response = await fetch(new URL(url, sheet.href ?? location.href));
    const bytes = new Uint8Array(await response.arrayBuffer());
    const data = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    rules = rules.replaceAll(url, `data:font/woff2;base64,${data}`);
  }
  return rules;
}

/** Returns a copy whose markup has the state of its controls, which a control otherwise keeps in properties. */
function copyWithState(stage: HTMLElement): HTMLElement {
  const copy = stage.cloneNode(true) as HTMLElement;
  const controls = 'input, option, textarea';
  const copies = copy.querySelectorAll(controls);
  stage.querySelectorAll(controls).forEach((control, i) => {
    const copied = copies[i]!;
    if (control instanceof HTMLInputElement) {
      copied.setAttribute('value', control.value);
      copied.toggleAttribute('checked', control.checked);
    } else if (control instanceof HTMLOptionElement) {
      copied.toggleAttribute('selected', control.selected);
    } else if (control instanceof HTMLTextAreaElement) {
      copied.textContent = control.value;
    }
  });
  return copy;
}

async function toSVG(stage: HTMLElement): Promise<{ text: string; width: number; height: number }> {
  const width = stage.clientWidth;
  const height = Math.max(stage.clientHeight, stage.scrollHeight);
  const root = document.createElementNS(svgNamespace, 'svg');
  root.setAttribute('width', String(width));
  root.setAttribute('height', String(height));
  root.setAttribute('viewBox', `0 0 ${width} ${height}`);
  root.setAttribute('lang', document.documentElement.lang);
  root.dataset.theme =
    document.documentElement.dataset.theme ??
    (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  const style = document.createElementNS(svgNamespace, 'style');
  style.textContent = (await Promise.all([...document.styleSheets].map(withFonts))).join('');
  const frame = document.createElementNS(svgNamespace, 'foreignObject');
  frame.setAttribute('width', '100%');
  frame.setAttribute('height', '100%');
  const body = document.createElementNS(xhtmlNamespace, 'body') as HTMLElement;
  // cssText drops a shorthand that uses var() and is partly overridden, as the body's font is.
  const { fontFamily, fontSize, lineHeight } = getComputedStyle(document.body);
  Object.assign(body.style, { fontFamily, fontSize, lineHeight });
  const app = document.createElementNS(xhtmlNamespace, 'div');
  app.id = 'app';
  const copy = copyWithState(stage);
  copy.style.width = `${width}px`;
  copy.style.height = `${height}px`;
  for (const e of copy.querySelectorAll('.sr-only')) e.remove();
  app.append(copy);
  body.append(app);
  frame.append(body);
  root.append(style, frame);
  return { text: new XMLSerializer().serializeToString(root), width, height };
}

/** Saves a PNG at 2× resolution. It rejects if the browser cannot rasterize the view. */
export async function savePNG(stage: HTMLElement, name: string): Promise<void> {
  const { text, width, height } = await toSVG(stage);
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = width * 2;
  canvas.height = height * 2;
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  const blob = await new Promise<Blob | null>((resolve) => {
    canvas.toBlob(resolve, 'image/png');
  });
  if (!blob) throw new Error('the canvas could not be encoded as PNG');
  downloadBlob(`${name}.png`, blob);
}
