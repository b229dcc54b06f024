// Downloads whose failures, including HTTP errors, all become a DownloadError.
//
// End every dynamic import with `.catch(failDownload)`. Otherwise, a reader who has lost the
// connection sees the browser's own error instead of our message and its Reload link.

import { t } from './i18n.ts';

/** Its message is for the reader. The address and the status are in its cause. */
export class DownloadError extends Error {
  constructor(cause: unknown) {
    super(t('error.download'), { cause });
  }
}

/** Handles the rejection of a download, such as a dynamic import. */
export function failDownload(cause: unknown): never {
  throw new DownloadError(cause);
}

async function fetchOK(url: string): Promise<Response> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`);
  return response;
}

export function fetchText(url: string): Promise<string> {
  return fetchOK(url)
    .then((response) => response.text())
    .catch(failDownload);
}

/** Invalid JSON is a failed download too: some hosts answer for a missing file with a page. */
export function fetchJSON<T>(url: string): Promise<T> {
  return fetchOK(url)
    .then((response) => response.json())
    .catch(failDownload);
}
