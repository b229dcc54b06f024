// Downloads generated content as a file.

/** Safari may read a file only after it has asked the user whether to download it. */
const urlLifetimeMs = 60_000;

export function downloadText(name: string, text: string): void {
  downloadBlob(name, new Blob([text]));
}

export function downloadBlob(name: string, bytes: Blob): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(bytes);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), urlLifetimeMs);
}
