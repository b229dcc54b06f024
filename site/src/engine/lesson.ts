// The lesson format that site/build generates, and answer checking.

export interface QuestionOption {
  id: string;
  text: string;
  why: string;
  right: boolean;
}

/** A prediction question. The Go package core/course/lesson documents the kinds. */
export interface Question {
  kind: 'choice' | 'stop' | 'multi' | 'order' | 'value' | 'hotspot' | 'move';
  prompt: string;
  options: QuestionOption[];
  /** The option IDs in the correct order, for kind "order". */
  order?: string[];
  /** The states to choose from, for kind "move". */
  states?: string[];
}

/** A narrated step. It shows the state after trace event `at` of recording `run`. */
export interface StepDefinition {
  id: string;
  run: number;
  section: number;
  at: number;
  title: string;
  headline: string;
  sentence: string;
  method?: string;
  focus?: string[];
  question?: Question;
}

export interface Section {
  title: string;
  charts?: string;
}

/** A recorded run. Events before `from` are setup and are not shown. */
export interface Run {
  trace: string;
  from: number;
}

export interface Recap {
  points: string[];
  last: string;
  kraft: string;
}

export interface Lesson {
  id: string;
  number: number;
  title: string;
  sections: Section[];
  runs: Run[];
  steps: StepDefinition[];
  /** The file with the source listings and practice questions, loaded on demand. */
  supplement?: string;
  recap?: Recap;
}

/** A step with its 1-based position in the outline. */
export interface LessonStep extends StepDefinition {
  number: number;
}

/** Checks an answer: comma-separated option IDs, a value, a znode path, or "FROM>TO". */
export function isCorrect(question: Question, given: string): boolean {
  const right = question.options.filter((option) => option.right).map((option) => option.id);
  if (question.kind === 'multi') return given.split(',').sort().join() === right.sort().join();
  if (question.kind === 'order') return given === question.order?.join(',');
  return right.some((id) => normalizeAnswer(id) === normalizeAnswer(given));
}

/** Strips whitespace, brackets, quotes and case, as the Go grader does. */
export function normalizeAnswer(answer: string): string {
  return answer
    .replaceAll('，', ',')
    .replace(/[\s[\]{}"']/g, '')
    .toLowerCase();
}

/** Returns the correct options or, for an ordering question, all options in the correct order. */
export function correctOptions({ order, options }: Question): QuestionOption[] {
  if (order) return order.map((id) => options.find((option) => option.id === id)!);
  return options.filter((option) => option.right);
}
