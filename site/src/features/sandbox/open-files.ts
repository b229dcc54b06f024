// Opens the files that the reader gives to the sandbox. Their content decides how, and not the
// picker or the drop that they came through.

import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { enqueue, pendingScript } from '../../session/session.ts';
import { notice } from '../../state/notice.ts';
import { closeDialog } from '../../ui/dialog.ts';
import { textOf } from '../../ui/file-input.ts';
import { playScript } from './clusters.ts';

/** Opens files. A script goes to `edit` instead of running, if a field for it is on the screen. */
export type OpenFiles = (files: File[], edit?: (script: string) => void) => Promise<void>;

async function read(file: File): Promise<engine.TextFile & engine.IdentifyResponse> {
  const text = await textOf(file);
  return { name: file.name, text, kind: await engine.identify(text) };
}

/** `diagnose` gets dumps and the files that go with them. It runs in the sandbox's queue. */
export function fileOpener(diagnose: (files: engine.TextFile[]) => Promise<void>): OpenFiles {
  const open = async (chosen: File[], edit?: (script: string) => void): Promise<void> => {
    const files = await Promise.all(chosen.map(read));
    const other = files.find(({ kind }) => kind !== 'diagnosis');
    if (!other) return diagnose(files.map(({ name, text }) => ({ name, text })));
    const { name, text, kind } = other;
    // A script in which every line has a mistake cannot be recognized, but it can be corrected.
    if (edit && kind !== 'trace') return edit(text);
    if (kind === 'unknown') throw new Error(t('sandbox.unknownFile', { name }));
    if (files.length > 1) throw new Error(t('sandbox.oneRun', { name }));
    await playScript(text).catch((error: Error) => {
      // The simulator knows a file only by its kind.
      error.message = error.message.replace(/^(script|trace)(?=:)/gm, () => name);
      throw error;
    });
    closeDialog();
  };
  return async (files, edit) => {
    notice.value = '';
    pendingScript.value = files.map(({ name }) => name).join(', ');
    await enqueue(() => open(files, edit));
    pendingScript.value = '';
  };
}
