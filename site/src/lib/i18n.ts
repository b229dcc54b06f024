// Translation lookup. The catalogs and their conventions are those of the Go package locale.

import type common from '../../../core/locale/catalogs/common.en.json';
import type lesson from '../../../core/locale/catalogs/lesson.en.json';
import type logs from '../../../core/locale/catalogs/logs.en.json';
import type ui from '../../../core/locale/catalogs/ui.en.json';
import type sandbox from '../../../core/locale/catalogs/ui.sandbox.en.json';

/** The keys that locale.LoadUI returns, except those that only HTML templates can use. */
export type MessageKey = Exclude<
  keyof (typeof common & typeof lesson & typeof logs & typeof ui & typeof sandbox),
  `pages.${string}`
>;
export type Catalog = Record<string, string>;
type Params = Record<string, string | number>;

const templates = new Map<string, string>();

export function pageLanguage(): string {
  return document.documentElement.lang.startsWith('zh') ? 'zh' : 'en';
}

/** Makes the templates of a downloaded catalog available. */
export function addCatalog(catalog: Catalog): void {
  for (const [key, template] of Object.entries(catalog)) templates.set(key, template);
}

export function hasTemplate(key: string): boolean {
  return templates.has(key);
}

/** Returns a translated string. If `params.count` is 1, the template KEY.one is preferred. */
export function t(key: MessageKey, params: Params = {}): string {
  return tDynamic(key, params);
}

/** Like t, for keys built from the simulator's output, which the compiler cannot check. */
export function tDynamic(key: string, params: Params = {}): string {
  const singular = String(params.count) === '1' ? templates.get(`${key}.one`) : undefined;
  const template = singular ?? templates.get(key);
  return template === undefined ? key : interpolate(template, params);
}

const changeOfScript = /^(\p{Script=Han}[a-zA-Z\d`]|[a-zA-Z\d`]\p{Script=Han})$/u;

/**
 * Replaces each {name} in a template. A placeholder without a value is left as is. Like locale.Fill,
 * it adds a space where that puts Latin text next to Chinese.
 */
export function interpolate(template: string, params: Params): string {
  return template
    .split(/\{(\w+)\}/)
    .map((piece, i) => (i % 2 === 0 ? piece : String(params[piece] ?? `{${piece}}`)))
    .reduce((text, piece) =>
      changeOfScript.test(text.slice(-1) + piece.charAt(0)) ? `${text} ${piece}` : text + piece,
    );
}
