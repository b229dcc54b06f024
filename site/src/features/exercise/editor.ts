// The code editor of programming tasks. It is large, so only those load this module.

import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { pythonLanguage } from '@codemirror/lang-python';
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  indentUnit,
  syntaxHighlighting,
} from '@codemirror/language';
import { EditorState, type Extension, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { isStacked } from '../../state/viewport.ts';

export interface EditorOptions {
  code: string;
  label: string;
  /** Without these, the code is read-only. */
  actions?: { change: (code: string) => void; run: () => void; rejectLong: () => void };
}

export interface LineMark {
  /** Counted from 1. */
  line: number;
  /** The editor scrolls to a step. A position has only its label. */
  kind: 'error' | 'step' | 'position';
  label?: string;
}

export interface Editor {
  /** Replaces the text, which Undo can take back. It does not report a change. */
  setCode(code: string): void;
  /** Marks lines until the next edit. */
  mark(marks: LineMark[]): void;
  destroy(): void;
}

// The page's custom properties reach into the shadow root, so this follows its theme.
const theme = EditorView.theme({
  '&': { borderRadius: 'inherit', background: 'var(--surface)', color: 'var(--ink)' },
  '&.cm-focused': { outline: '2px solid var(--accent)' },
  '.cm-scroller': { borderRadius: 'inherit', fontFamily: 'var(--mono)', lineHeight: '1.55' },
  '.cm-content': { padding: '8px 0', caretColor: 'var(--ink)', fontVariantLigatures: 'none' },
  '.cm-gutters': { border: 'none', background: 'var(--sunk)', color: 'var(--muted)' },
  '.cm-line': { paddingLeft: 'calc(var(--hang) + 6px)', textIndent: 'calc(-1 * var(--hang))' },
  '.cm-line[data-label]::after': {
    content: 'attr(data-label)',
    display: 'inline-block',
    marginLeft: '1ch',
    padding: '0 6px',
    borderRadius: '4px',
    background: 'var(--ink)',
    color: 'var(--surface)',
    font: '600 13px/18px var(--ui)',
    textIndent: '0',
  },
  '.cm-step': { background: 'var(--accentT)', boxShadow: 'inset 3px 0 var(--accent)' },
  '.cm-error': { background: 'var(--errT)', boxShadow: 'inset 3px 0 var(--err)' },
});

const colors = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--changed)' },
  { tag: tags.function(tags.definition(tags.variableName)), color: 'var(--accent)' },
  { tag: [tags.literal, tags.null], color: 'var(--err)' },
  { tag: tags.comment, color: 'var(--ok)' },
]);

/** The rest of a wrapped line is indented by half a level more than its start, so it cannot pass for a block. */
const hangingIndent = EditorView.decorations.compute(['doc'], ({ doc }) => {
  const maxColumns = 18;
  const lines = Array.from({ length: doc.lines }, (_, i) => {
    const { from, text } = doc.line(i + 1);
    const columns = Math.min(text.search(/[^ ]|$/) + 2, maxColumns);
    return Decoration.line({ attributes: { style: `--hang: ${columns}ch` } }).range(from);
  });
  return Decoration.set(lines);
});

const setMarks = StateEffect.define<LineMark[]>();

const markedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(decorations, { effects, docChanged, newDoc }) {
    const marks: LineMark[] | undefined = effects.find((other) => other.is(setMarks))?.value;
    if (!marks) return docChanged ? Decoration.none : decorations;
    const ranges = marks.map(({ line, kind }) => {
      const labels = marks.flatMap((other) => (other.line === line && other.label) || []);
      const attributes: Record<string, string> =
        labels.length > 0 ? { 'data-label': labels.join(' · ') } : {};
      const { from } = newDoc.line(Math.min(line, newDoc.lines));
      return Decoration.line({ class: `cm-${kind}`, attributes }).range(from);
    });
    return Decoration.set(ranges, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** Far more than the tests accept, but little enough that it cannot fill a submission. */
const maxLength = 50_000;

/**
 * When typing replaces highlighted text, Chrome copies its color into a style attribute, which the Content
 * Security Policy forbids. So the editor replaces the selection itself.
 */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    if (inputType !== 'insertText' || !data || !cancelable) return false;
    if (view.composing || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), {
      userEvent: 'input.type',
      scrollIntoView: true,
    });
    return true;
  },
});

function editing({ change, run, rejectLong }: NonNullable<EditorOptions['actions']>): Extension {
  const runKey = {
    key: 'Mod-Enter',
    run: (): boolean => {
      run();
      return true;
    },
  };
  return [
    history(),
    indentOnInput(),
    indentUnit.of('    '),
    bracketMatching(),
    markedLines,
    typeOverSelection,
    EditorState.changeFilter.of(({ newDoc, startState }) => {
      const isTooLong = newDoc.length > Math.max(maxLength, startState.doc.length);
      if (isTooLong) rejectLong();
      return !isTooLong;
    }),
    keymap.of([runKey, indentWithTab, ...defaultKeymap, ...historyKeymap]),
    EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      const isOwn = transactions.some((transaction) => transaction.isUserEvent('external'));
      if (docChanged && !isOwn) change(state.doc.toString());
    }),
  ];
}

/**
 * Puts an editor into an element. It lives in a shadow root, where CodeMirror uses constructed style
 * sheets instead of the style element that the Content Security Policy forbids.
 */
export function createEditor(host: Element, { code, label, actions }: EditorOptions): Editor {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const view = new EditorView({
    root,
    parent: root,
    doc: code,
    extensions: [
      theme,
      lineNumbers(),
      EditorView.lineWrapping,
      hangingIndent,
      pythonLanguage,
      syntaxHighlighting(colors),
      // Not all accessibility tools count editable content as focusable.
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      actions ? editing(actions) : EditorState.readOnly.of(true),
    ],
  });
  let marked: number | undefined;
  return {
    setCode(insert) {
      const { doc } = view.state;
      if (insert === doc.toString()) return;
      view.dispatch({ changes: { from: 0, to: doc.length, insert }, userEvent: 'external' });
    },
    mark(marks) {
      view.dispatch({ effects: setMarks.of(marks) });
      const line = marks.find(({ kind }) => kind === 'step')?.line;
      // If the editor is below the diagram, scrolling to it would hide the step.
      if (line && line !== marked && !isStacked()) {
        const { from } = view.state.doc.line(Math.min(line, view.state.doc.lines));
        view.dispatch({ effects: EditorView.scrollIntoView(from, { yMargin: 60 }) });
      }
      marked = line;
    },
    destroy: () => view.destroy(),
  };
}
