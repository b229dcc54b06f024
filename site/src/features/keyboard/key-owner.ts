// Decides where a key belongs, for a page's own shortcuts and for those that the notes window forwards.

/** Reports whether the focused element needs the key for itself. */
function isForControl({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return false;
  if (target.shadowRoot) return true; // the code editor
  // Presentation remotes send Page Up and Page Down, which must work wherever the focus is.
  if (key.startsWith('Page')) return target.matches('textarea');
  if (target.matches('[type=range]')) return /^(Arrow|Home|End)/.test(key);
  if (target.matches('[type=radio]')) return key === ' ' || key.startsWith('Arrow');
  if (target.matches('button, summary, [role=button], [type=checkbox]')) return key === ' ';
  return key !== 'Escape' && target.matches('input, textarea, select');
}

/** Reports whether a key is free for a shortcut: neither the browser, a dialog nor a control needs it. */
export function isForShortcut(e: KeyboardEvent): boolean {
  if (e.defaultPrevented || e.altKey || e.ctrlKey || e.metaKey || isForControl(e)) return false;
  return !document.querySelector('dialog:modal, .header-menu:popover-open');
}
