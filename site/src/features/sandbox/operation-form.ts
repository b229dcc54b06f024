// The "More operations" dialog: a form for any script command, which shows the line that it builds.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { CommandParameter, CommandSyntax } from '../../engine/client.ts';
import { t, tDynamic } from '../../lib/i18n.ts';
import { availableActions } from '../../session/available.ts';
import { startsWithWords } from '../../session/script.ts';
import { isAllowed, runScript, session, working } from '../../session/session.ts';
import { notice } from '../../state/notice.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { type Content, inputValue } from '../../ui/template.ts';

const maxSuggestions = 200;

/** Example arguments for the everyday commands, which the list offers first and by a title. */
const examples: Record<string, string[]> = {
  'topic create': ['payments', '1x3'],
  'topic delete': ['orders'],
  reassign: ['orders-0', '[2,1]'],
  'elect preferred': ['*'],
  'config set': ['topics/orders', 'retention.ms=60000'],
  produce: ['orders-1', '5'],
  clock: ['16m'],
  skew: ['1', '20m'],
  hold: ['0'],
  'zk delete': ['/controller'],
};

/** Aliases, and a command that is valid only at the start of a script. */
const unlisted = ['start', 'run', 'wait', 'zkCli', 'cluster'];

const chosenName = signal('');
const typedValues = signal<string[] | undefined>(undefined);

/** An exercise may allow a command only with certain arguments, which then become part of its name. */
function allowedForms(syntax: CommandSyntax): CommandSyntax[] {
  if (unlisted.includes(syntax.name)) return [];
  if (isAllowed(syntax.name)) return [syntax];
  const words = (line: string): number => line.split(syntax.dotted ? /[ .]/ : ' ').length;
  return session
    .value!.allowed!.filter((prefix) => startsWithWords(prefix, syntax.name))
    .map((name) => {
      const parameters = syntax.parameters.slice(words(name) - words(syntax.name));
      return { ...syntax, name, parameters, dotted: false };
    });
}

function titleOf({ name }: CommandSyntax): string {
  return name in examples ? tDynamic(`sandbox.command.${name.replace(' ', '-')}`) : name;
}

function buildLine(syntax: CommandSyntax, values: string[]): string {
  const parts = syntax.parameters.map(({ keyword }, i) => {
    const value = values[i]?.trim();
    if (!value) return '';
    if (i === 0 && syntax.dotted) return `.${value}`;
    return keyword ? ` ${keyword} ${value}` : ` ${value}`;
  });
  return syntax.name + parts.join('');
}

function commandSelect(commands: CommandSyntax[], chosen: CommandSyntax): TemplateResult {
  const option = (syntax: CommandSyntax): TemplateResult =>
    html`<option value=${syntax.name} .selected=${syntax === chosen}>${titleOf(syntax)}</option>`;
  const choose = (e: Event): void => {
    // The requests of a ZooKeeper client all start with the client's name.
    const keepClient = [chosen.name, inputValue(e)].every((name) => name.startsWith('client '));
    typedValues.value = keepClient ? typedValues.value?.slice(0, 1) : undefined;
    chosenName.value = inputValue(e);
  };
  return html`<label class="form-field">
    ${t('sandbox.operation')}
    <select @change=${choose}>
      ${commands.filter(({ name }) => name in examples).map(option)}
      <optgroup label=${t('sandbox.scriptCommands')}>
        ${commands.filter(({ name }) => !(name in examples)).map(option)}
      </optgroup>
    </select>
  </label>`;
}

/** The label ends with the parameter's name, by which the command's description refers to it. */
function field(parameter: CommandParameter, values: string[], i: number): Content {
  const { label, name, optional } = parameter;
  const edit = (e: Event): void => {
    typedValues.value = Object.assign([...values], { [i]: inputValue(e) });
  };
  const suggestions = [...new Set(parameter.suggestions)].slice(0, maxSuggestions);
  return html`<label class="form-field">
      <span class="field-label"
        >${optional ? t('sandbox.optional', { label }) : label} <code>${name}</code></span
      >
      <input
        list="values-${i}"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        ?required=${!optional}
        .value=${live(values[i] ?? '')}
        @input=${edit}
      />
    </label>
    <datalist id="values-${i}">
      ${suggestions.map((value) => html`<option value=${value}></option>`)}
    </datalist>`;
}

function form(): TemplateResult {
  const commands = availableActions()?.syntax?.flatMap(allowedForms) ?? [];
  const syntax = commands.find(({ name }) => name === chosenName.value) ?? commands[0];
  if (!syntax) return html`<p>${t('shell.loading')}</p>`;
  const values = typedValues.value ?? examples[syntax.name] ?? [];
  const line = buildLine(syntax, values);
  const submit = async (e: Event): Promise<void> => {
    e.preventDefault();
    if (working.value) return;
    const { succeeded, note } = await runScript(line);
    if (!succeeded) return;
    closeDialog();
    if (note) notice.value ||= note;
  };
  return html`<form class="sandbox-form" @submit=${submit}>
    ${commandSelect(commands, syntax)}
    <p>${syntax.summary}</p>
    ${syntax.parameters.map((parameter, i) => field(parameter, values, i))}
    <pre class="script-echo">${line}</pre>
    ${notice.value ? html`<p class="error" role="alert">${notice.value}</p>` : nothing}
    <button class="primary">${t('sandbox.run')}</button>
  </form>`;
}

export function showOperationForm(command = 'topic create', values?: string[]): void {
  chosenName.value = command;
  typedValues.value = values;
  notice.value = '';
  openDialog(t('sandbox.menu.operations'), form);
}
