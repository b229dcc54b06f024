// Shows which class code is in effect, and where the student has work under another.

import { html, nothing } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import type { Content } from '../../ui/template.ts';
import { assignment, assignmentLink, classCode } from './assignment.ts';
import { saveOwnClassCode } from './saved/assignments.ts';
import { codesWithWork } from './saved/settings.ts';
import { normalizeName } from './saved/values.ts';

export function classLabel(code: string): string {
  return code ? t('exercise.class', { code }) : t('exercise.noClass');
}

/** Returns the other codes under which a student has work on the open assignment. */
export function otherCodes(student: string): string[] {
  const codes = assignment ? codesWithWork(assignment, student) : [];
  return codes.filter((code) => code !== normalizeName(classCode.value));
}

/** Without this, a student who opens a link with another code would think their work is lost. */
export function otherCodeLinks(student: string): Content {
  const links = otherCodes(student).map((code) => {
    const choose = (): void => saveOwnClassCode(assignment!, student, code);
    const href = assignmentLink(assignment!, code);
    return html`<a href=${href} @click=${choose}>${classLabel(code)}</a>`;
  });
  if (links.length === 0) return nothing;
  return html`<p class="other-work">${t('exercise.otherCodes')} ${links}</p>`;
}
