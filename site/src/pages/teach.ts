// Entry point of the For instructors page, whose form makes assignment links.

import { initStaticPage } from '../app/static-page.ts';
import { gradeCommand, practiceClass, studentLink } from '../features/exercise/link.ts';
import { slot } from '../ui/slot.ts';

/** Puts each option of a command in an element, so that lines break between them, not at "--". */
function options(command: string): HTMLElement[] {
  return command
    .split(/(?<= )(?=-)/)
    .map((textContent) => Object.assign(document.createElement('span'), { textContent }));
}

function initLinkBuilder(form: HTMLFormElement): void {
  const assignment = slot<HTMLSelectElement>(form, 'assignment');
  const language = slot<HTMLSelectElement>(form, 'language');
  const classCode = slot<HTMLInputElement>(form, 'class');
  const attempts = slot<HTMLInputElement>(form, 'attempts');
  const studentID = slot<HTMLInputElement>(form, 'student-id');

  const update = (): void => {
    const defaults = assignment.selectedOptions[0]!.dataset;
    // A field shows its default value only until the reader types in it.
    classCode.defaultValue = defaults.class!;
    attempts.disabled = defaults.attempts === '0';
    attempts.defaultValue = attempts.disabled ? '' : defaults.attempts!;
    const settings = {
      id: assignment.value,
      classCode: classCode.value.trim(),
      language: language.value,
      asksForID: studentID.checked,
      attempts: attempts.disabled ? undefined : attempts.valueAsNumber,
    };
    let problem = attempts.checkValidity() ? '' : form.dataset.invalidAttempts!;
    if (settings.classCode.toLowerCase() === practiceClass) problem = form.dataset.reserved!;
    const link = language.selectedOptions[0]!.dataset.home + studentLink(settings);
    slot(form, 'link').textContent = new URL(link, location.href).href;
    slot(form, 'command').replaceChildren(...options(gradeCommand(settings, form.dataset.course)));
    slot(form, 'results').hidden = problem !== '';
    slot(form, 'problem').textContent = problem;
    slot(form, 'status').textContent = '';
  };

  const copy = async (result: HTMLElement): Promise<void> => {
    try {
      await navigator.clipboard.writeText(result.textContent!);
      slot(form, 'status').textContent = form.dataset.copied!;
    } catch {
      // There is no clipboard on plain HTTP, as with "serve --lan".
      getSelection()?.selectAllChildren(result);
      slot(form, 'status').textContent = form.dataset.blocked!;
    }
  };

  for (const button of form.querySelectorAll<HTMLElement>('[data-copy]')) {
    button.addEventListener('click', () => copy(slot(form, button.dataset.copy!)));
  }
  form.addEventListener('input', update);
  form.addEventListener('submit', (e) => e.preventDefault());
  update();
  form.hidden = false;
}

initStaticPage();
const form = document.querySelector<HTMLFormElement>('.link-builder');
if (form) initLinkBuilder(form);
