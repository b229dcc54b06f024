// The light and dark themes. The reader's choice is saved and overrides the system preference.

const storageKey = 'controllerscope.theme';

/** Reports whether there is a dark theme to switch to; see tokens.css. */
export function hasThemes(): boolean {
  return CSS.supports('color', 'light-dark(white, black)');
}

export function toggleTheme(): void {
  const root = document.documentElement;
  const dark = root.dataset.theme
    ? root.dataset.theme === 'dark'
    : matchMedia('(prefers-color-scheme: dark)').matches;
  root.dataset.theme = dark ? 'light' : 'dark';
  try {
    localStorage.setItem(storageKey, root.dataset.theme);
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}

export function restoreTheme(): void {
  try {
    const saved = localStorage.getItem(storageKey);
    if (saved === 'light' || saved === 'dark') document.documentElement.dataset.theme = saved;
  } catch {
    // Without storage, the system preference applies.
  }
}
