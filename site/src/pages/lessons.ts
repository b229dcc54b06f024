// Entry point of the lesson index: shows, exports and imports the reader's progress.

import { interpolate } from '../lib/i18n.ts';
import {
  answeredCount,
  exportProgress,
  hasPassed,
  importProgress,
  type LessonPosition,
  savedPositions,
} from '../state/progress.ts';
import { initStaticPage, slot } from '../ui/static-page.ts';

const map = document.querySelector<HTMLElement>('.map')!;
const home = document.body.dataset.home!;
const cards = [...map.querySelectorAll<HTMLElement>('[data-lesson]')];

function showProgress(): void {
  const { last, at } = savedPositions();
  for (const card of cards) {
    const id = card.dataset.lesson!;
    const position = at[id];
    const state = lessonStatus(card, id, position);
    slot(card, 'status').hidden = false;
    for (const name of ['open', 'seen', 'predicted', 'passed']) {
      slot(card, name).hidden = name !== state;
    }
    card.classList.toggle('last', id === last);
    if (position && position.n > 0 && position.n < position.of) {
      slot(card, 'position').textContent = interpolate(map.dataset.position!, {
        n: position.n,
        of: card.dataset.steps!,
      });
    }
  }
  showResumeLink(cards.find((card) => card.dataset.lesson === last));
  slot(document, 'legend').hidden = false;
}

function lessonStatus(
  card: HTMLElement,
  id: string,
  position: LessonPosition | undefined,
): 'predicted' | 'seen' | 'passed' | 'open' {
  if (hasPassed(id)) return 'passed';
  if (card.dataset.questions !== '0' && answeredCount(id) >= Number(card.dataset.questions)) {
    return 'predicted';
  }
  if (position) return 'seen';
  return 'open';
}

function showResumeLink(card: HTMLElement | undefined): void {
  const bar = slot(document, 'resume');
  const position = card && savedPositions().at[card.dataset.lesson!];
  bar.hidden = !position;
  if (!card || !position) return;
  slot(bar, 'title').textContent =
    `${card.querySelector('.num')!.textContent} · ${card.querySelector('b')!.textContent}`;
  slot(bar, 'text').textContent = interpolate(bar.dataset.text!, {
    n: position.n,
    of: card.dataset.steps!,
    right: position.right,
    wrong: position.wrong,
  });
  bar.querySelector('a')!.href =
    `${home}lessons/${card.dataset.lesson}/#s=${Math.max(1, position.n)}`;
}

function initImportExport(): void {
  const box = slot(document, 'import-export');
  const file = box.querySelector('input')!;
  box.hidden = false;
  box.querySelector('[data-action="export"]')!.addEventListener('click', () => {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([exportProgress()], { type: 'application/json' }));
    link.download = 'controllerscope-progress.json';
    link.click();
    URL.revokeObjectURL(link.href);
  });
  box.querySelector('[data-action="import"]')!.addEventListener('click', () => file.click());
  file.addEventListener('change', () => {
    file.files?.[0]?.text().then(
      (text) => {
        const outcome = importProgress(text, (ids) =>
          confirm(interpolate(map.dataset.conflict!, { exercises: ids.join(', ') })),
        );
        slot(document, 'message').textContent = map.dataset[outcome]!;
        showProgress();
      },
      () => {
        slot(document, 'message').textContent = map.dataset.invalidFile!;
      },
    );
    // Otherwise, choosing the same file again would not fire a change event.
    file.value = '';
  });
}

function hasStorage(): boolean {
  try {
    return typeof localStorage.length === 'number';
  } catch {
    return false;
  }
}

initStaticPage();

if (hasStorage()) {
  showProgress();
  initImportExport();
}
