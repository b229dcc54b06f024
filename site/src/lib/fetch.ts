// Wrappers around fetch that treat HTTP errors as failures.

export async function fetchText(url: string): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`);
  return response.text();
}

export async function fetchJSON<T>(url: string): Promise<T> {
  return JSON.parse(await fetchText(url));
}
