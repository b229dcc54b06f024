// Downloads generated content as a file.

export function downloadText(name: string, text: string): void {
  downloadBlob(name, new Blob([text]));
}

export function downloadBlob(name: string, bytes: Blob): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(bytes);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
