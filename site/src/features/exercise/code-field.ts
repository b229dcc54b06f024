// Embeds the code editor in a template, and loads it on first use.

import { nothing } from 'lit-html';
import { AsyncDirective, directive, type ElementPart } from 'lit-html/async-directive.js';
import { failDownload } from '../../lib/fetch.ts';
import { showError } from '../../state/notice.ts';
import type { Editor, EditorOptions, LineMark } from './editor.ts';

interface Props extends EditorOptions {
  marks?: LineMark[];
}

class CodeField extends AsyncDirective {
  private props!: Props;
  private editor: Editor | undefined;
  private isLoading = false;

  render(_: Props): unknown {
    return nothing;
  }

  override update({ element }: ElementPart, [props]: [Props]): unknown {
    this.props = props;
    if (this.editor) this.sync(this.editor);
    else if (!this.isLoading) this.load(element).catch(showError);
    return nothing;
  }

  private async load(host: Element): Promise<void> {
    this.isLoading = true;
    const { createEditor } = await import('./editor.ts').catch(failDownload);
    if (!this.isConnected) return;
    this.editor = createEditor(host, this.props);
    this.sync(this.editor);
  }

  private sync(editor: Editor): void {
    editor.setCode(this.props.code);
    editor.mark(this.props.marks ?? []);
  }

  protected override disconnected(): void {
    this.editor?.destroy();
  }
}

/** Makes an element a code editor. The label and the actions are those of its first rendering. */
export const codeField = directive(CodeField);
