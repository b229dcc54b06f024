// Practice questions: a lesson's question, asked again about other clusters. Each is a detour of
// two steps, the question and its outcome.

import { signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import type { PlayerStep } from '../../engine/player.ts';
import type { PracticeVariant } from '../../gen/lesson.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import { t } from '../../lib/i18n.ts';
import { lessonAssetURL } from '../../lib/page-config.ts';
import { returnToLesson } from '../../state/lesson.ts';
import { notice, showError } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { plainText } from '../player/authored.ts';
import { feedback } from './feedback.ts';
import { askQuestion, markSkipped, questionCard, spokenQuestion } from './question.ts';

/** How many variants of each file the reader has seen. */
const attempts = new Map<string, number>();

function practiceSteps(file: string, { question, before, after }: PracticeVariant): PlayerStep[] {
  const answer = signal<string | undefined>(undefined);
  const onAnswer = (given: string): void => {
    answer.value = given;
    player.advance();
  };
  const body = (content: TemplateResult): TemplateResult =>
    html`${questionCard(question, content)}
      <p class="step-buttons">
        ${practiceButton(file)}
        <button class="box" data-action="return" @click=${returnToLesson}>
          ${t('lesson.return')}
        </button>
      </p>`;
  const common = { label: t('practice.label'), from: -1, to: -1 };
  return [
    {
      ...common,
      title: t('practice.question'),
      text: plainText(question.html),
      spokenText: () => spokenQuestion(question),
      scene: before,
      body: () => body(askQuestion(question, onAnswer)),
      reveal: () => {
        markSkipped(question);
        return false;
      },
      waitsForReader: () => true,
    },
    {
      ...common,
      title: t('practice.outcome'),
      text: '',
      scene: after,
      body: () => body(feedback(question, answer.value)),
    },
  ];
}

async function startPractice(file: string): Promise<void> {
  const origin = player.step.value;
  const variants = await fetchJSON<PracticeVariant[]>(lessonAssetURL(file));
  if (player.step.value !== origin) return; // The reader moved on during the download.
  const attempt = attempts.get(file) ?? 0;
  attempts.set(file, attempt + 1);
  player.setView('cluster');
  player.load(practiceSteps(file, variants[attempt % variants.length]!));
}

/** Renders a button that opens the next variant in a file. */
export function practiceButton(file: string): TemplateResult {
  const start = (): void => {
    notice.value = '';
    startPractice(file).catch(showError);
  };
  return html`<button class="box" data-action="practice" @click=${start}>
    ${t('practice.start')}
  </button>`;
}
