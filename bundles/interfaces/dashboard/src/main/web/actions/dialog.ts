import type { Client } from '../api/client.ts';
import { Refusal } from '../api/client.ts';
import { groupBy } from '../model/groups.ts';
import { h } from '../view/dom.ts';
import type { Call } from './call.ts';
import { commandLine } from './call.ts';

export interface Field {
  name: string; label: string; value?: string; hint?: string; choices?: string[]; must?: boolean;
  /** The heading of the collapsed group that contains it. */
  under?: string;
}
export type Values = Record<string, string>;

/** Something that can be done from the page. */
export interface Action {
  title: string;
  /** On the button that does it. */
  verb: string;
  fields: Field[];
  call(values: Values): Call;
  /** What it will do, before it is done. */
  plan(values: Values, client: Client): Promise<Node[]>;
}

export type Ask = (action: Action) => void;

/** Asks for the inputs of an action, shows its preview, and runs it after confirmation. */
export function ask(client: Client, action: Action, done: () => void): void {
  const plan = h('div', { class: 'plan', 'aria-live': 'polite' });
  const line = h('code');
  const look = h('button', { type: 'submit' }, 'Preview');
  const go = h('button', { type: 'button', class: 'main', hidden: true, click: () => void act() }, action.verb);
  const leave = h('button', { type: 'button', click: () => dialog.close() }, 'Cancel');
  const inputs = action.fields.map(input);
  const form = h('form', {
    method: 'dialog',
    submit: (event) => {
      event.preventDefault();
      void show();
    },
    input: () => {
      plan.replaceChildren();
      [look.hidden, go.hidden] = [false, true];
      tell();
    },
  }, h('h2', {}, action.title), ...folded(action.fields, inputs.map(([label]) => label)), plan,
  h('p', { class: 'soft' }, 'In a shell: ', line),
  h('footer', {}, leave, look, go));
  const dialog = h('dialog', { close: () => dialog.remove() }, form);

  const values = (): Values => Object.fromEntries(inputs.map(([, control]) => [control.name, control.value.trim()]));
  const tell = (): void => {
    line.textContent = commandLine(action.call(values()));
  };
  const refused = (problem: unknown): void => {
    const text = problem instanceof Error ? problem.message : String(problem);
    plan.replaceChildren(h('p', { class: 'problem', role: 'alert' }, text), ...(isForbidden(problem) ? [h('p', {},
      'Run the command below in the node’s shell, or sign in with a token created with --operator.',
    )] : []));
  };

  async function show(): Promise<void> {
    look.disabled = true;
    try {
      plan.replaceChildren(...await action.plan(values(), client));
      [look.hidden, go.hidden] = [true, false];
      go.focus();
    } catch (problem) {
      refused(problem);
    } finally {
      look.disabled = false;
    }
  }

  async function act(): Promise<void> {
    const call = action.call(values());
    go.disabled = true;
    plan.replaceChildren(h('p', { class: 'soft' }, 'Running…'));
    try {
      const answer = await client.post(call.path, call.words, call.options);
      plan.replaceChildren(h('p', {}, said(answer)));
      go.hidden = true;
      leave.textContent = 'Close';
      done();
    } catch (problem) {
      refused(problem);
    } finally {
      go.disabled = false;
    }
  }

  document.body.append(dialog);
  dialog.showModal();
  tell();
  if (action.fields.length === 0) {
    void show();
  }
}

function folded(fields: Field[], labels: HTMLElement[]): HTMLElement[] {
  const under = groupBy(labels, (label) => fields[labels.indexOf(label)]?.under ?? '');
  return [...under].flatMap(([name, inside]) =>
    name ? [h('details', {}, h('summary', {}, name), ...inside)] : inside);
}

function isForbidden(problem: unknown): boolean {
  return problem instanceof Refusal && problem.status === 403;
}

function input(field: Field): [HTMLElement, HTMLInputElement | HTMLSelectElement] {
  const { name, value = '', choices, must = false } = field;
  const control = choices
    ? h('select', { name }, ...choices.map((choice) => h('option', { selected: choice === value }, choice)))
    : h('input', { name, value, required: must, autocomplete: 'off', spellcheck: 'false' });
  return [h('label', {}, h('span', {}, field.label), control, field.hint && h('small', {}, field.hint)), control];
}

/** The message of a response, or else its fields. */
function said(answer: unknown): string {
  if (typeof answer === 'string') {
    return answer;
  }
  const text = typeof answer === 'object' && answer !== null && 'text' in answer ? answer.text : answer;
  return typeof text === 'string' ? text : Object.entries(text as object).map((one) => one.join(': ')).join(', ');
}
