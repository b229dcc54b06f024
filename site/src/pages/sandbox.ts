// Entry point of the sandbox, where readers experiment on a simulated cluster.

import { html, type TemplateResult } from 'lit-html';
import { showStartupError, startPage } from '../app/start.ts';
import { startWorkers } from '../app/workers.ts';
import {
  hasUnsavedDump,
  linksToExample,
  openExampleDump,
  openFiles,
  showDumpDialog,
} from '../features/diagnosis/dialog.ts';
import { diagnosisSlots } from '../features/diagnosis/findings.ts';
import { revealStageAfterChangeOf } from '../features/player/attention.ts';
import { playerLayout } from '../features/player/layout.ts';
import { showClusterDialog } from '../features/sandbox/cluster-dialog.ts';
import { menuItem } from '../features/sandbox/menu-item.ts';
import {
  fullRunOffer,
  openLink,
  playFromStartOffer,
  rememberRun,
} from '../features/sandbox/open-link.ts';
import { rememberReplaced } from '../features/sandbox/replaced.ts';
import { shareSession } from '../features/sandbox/share.ts';
import { sandboxSlots } from '../features/sandbox/slots.ts';
import { addToolShortcuts } from '../features/sandbox/tools.ts';
import { setShareHandler } from '../features/share/action.ts';
import { t } from '../lib/i18n.ts';
import { watchReader } from '../session/clock.ts';
import { currentEntry, session } from '../session/session.ts';
import { keepSpareRun } from '../session/spare.ts';
import { askBeforeLeaving } from '../session/unsaved.ts';
import { onFileDrop } from '../ui/file-input.ts';

function layout(): TemplateResult {
  const slots = sandboxSlots(
    html`${menuItem('cluster', () => showClusterDialog(openFiles))}
    ${menuItem('diagnose', showDumpDialog)}`,
  );
  return playerLayout({
    title: t('sandbox.title'),
    isListed: true,
    sharesFromHeader: true,
    pinned: currentEntry.value?.full ? fullRunOffer() : playFromStartOffer(),
    ...slots,
    ...diagnosisSlots(showDumpDialog, slots.belowStage),
  });
}

async function openFragment(): Promise<void> {
  await openLink();
  if (linksToExample()) openExampleDump();
}

async function main(): Promise<void> {
  await startPage(layout);
  addToolShortcuts();
  watchReader();
  keepSpareRun();
  setShareHandler(shareSession);
  askBeforeLeaving(hasUnsavedDump);
  revealStageAfterChangeOf(session);
  // Two history entries can hold different runs under one address, which hashchange would miss.
  addEventListener('popstate', openFragment);
  onFileDrop((...files) => openFiles(files));
  startWorkers();
  await openFragment();
  rememberRun();
  rememberReplaced();
}

main().catch(showStartupError);
