// Answers lesson questions of every kind through their forms.

const fields = () => e2e.all('form.question-card [name=choice]');

async function arrange(ids) {
  for (const [target, id] of ids.entries()) {
    const current = fields().findIndex((field) => field.value === id);
    for (let i = current; i > target; i--) {
      document.querySelector(`form.question-card [data-move="${id} -1"]`).click();
      await e2e.rendered();
    }
  }
}

async function fillIn(kind, answer) {
  const [first, second] = fields();
  if (kind === 'order') {
    await arrange(answer.split(','));
  } else if (kind === 'move') {
    [first.value, second.value] = answer.split('>');
  } else if (first.type === 'radio' || first.type === 'checkbox') {
    for (const field of fields()) {
      if (answer.split(',').includes(field.value)) field.click();
    }
  } else {
    first.value = answer;
    first.dispatchEvent(new Event('change', { bubbles: true }));
  }
}

/**
 * Resets the saved answers, answers the question at a step, and returns the feedback. An answer is
 * "FROM>TO" for kind "move", comma-separated IDs for "multi" and "order", and otherwise one ID.
 */
e2e.submitAnswer = async (kind, step, answer, savedAnswers) => {
  controllerscopePage.answer(savedAnswers);
  await e2e.rendered();
  for (const key of ['g', ...String(step), 'Enter']) await e2e.press(key);
  await e2e.waitFor(() => fields().length > 0);
  await fillIn(kind, answer);
  document.querySelector('form.question-card').requestSubmit();
  await e2e.rendered();
  await e2e.waitFor(async () => {
    // The side-by-side branch view has no room for feedback, which appears at the next step.
    if (document.querySelector('.comparison-side')) await e2e.press('ArrowRight');
    return document.querySelector('.question-card.feedback');
  });
  const feedback = (mark) =>
    e2e
      .all(`.question-card.feedback .choice.${mark}`)
      .map((option) => option.innerText)
      .join(' ');
  return { correct: feedback('good'), incorrect: feedback('bad') };
};
