// Connects the Share button and shortcut to the current page's handler.

let handler: (() => void) | undefined;

export function setShareHandler(onShare: () => void): void {
  handler = onShare;
}

export function share(): void {
  handler?.();
}
