// Reads the URLs and data that site/render passes to an interactive page as attributes of #app.
//
// Build URLs from `pageConfig`, and never start one with "/": the site may be under any path.

interface NavLink {
  Name: string;
  Path: string;
  Text: string;
}

export const appRoot = document.getElementById('app')!;
const attributes = appRoot.dataset;

/** All URLs are relative to the page, so that the site works under any path. */
export const pageConfig = {
  /** The page's name in the navigation bar. Lessons have none. */
  name: attributes.page,
  siteRoot: attributes.root!,
  home: attributes.home!,
  otherLanguage: attributes.other!,
  navigation: JSON.parse(attributes.nav!) as NavLink[],
  uiStrings: attributes.strings!,
  traceMessages: attributes.messages!,
  glossary: attributes.glossary!,
  details: attributes.details!,
  code: attributes.code!,
  worker: attributes.worker!,
  wasm: attributes.wasm!,
  /** The size of that file. A response's Content-Length is the compressed size. */
  wasmBytes: Number(attributes.wasmBytes),
  // Lesson pages only.
  lesson: attributes.lesson!,
};

/** Parses the data that is specific to this page. */
export function pageData<T>(): T {
  return JSON.parse(attributes.payload!);
}

/** Resolves a file name found in the lesson's JSON. */
export function lessonAssetURL(file: string): string {
  return new URL(file, new URL(pageConfig.lesson, location.href)).href;
}

/** Whether the page is embedded in another one (?embed=1). */
export const isEmbedded = new URLSearchParams(location.search).get('embed') === '1';
