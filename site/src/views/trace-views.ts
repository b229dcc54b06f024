// The views that need the trace. The player downloads them together, when the reader first opens one.

export { codeView as code } from './code/view.ts';
export { detailsView as details } from './details/view.ts';
