import type { Client } from '../api/client.ts';
import { Figure } from '../chart/figure.ts';
import { linesOf, printable } from '../chart/lines.ts';
import { chosenPeriod } from '../chart/period.ts';
import { h } from '../view/dom.ts';
import type { ChartPart } from './definition.ts';
import type { View } from './section.ts';
import { SECONDS, Source } from './source.ts';
import type { Row } from './values.ts';
import { fill, plain, valueOf } from './values.ts';

/** A long period gains a point rarely, and its query is expensive. */
const LONGEST_SECONDS = 300;

/** One chart over time for each row of its source. With `hideEmpty`, a chart without series takes no place. */
export function chartView(part: ChartPart, client: Client, given: Row, hideEmpty: boolean): View {
  const problem = h('p', { class: 'problem', role: 'status', hidden: true });
  const note = h('p', { class: 'soft', hidden: true });
  const form = part.input && inputForm(part.input, (text) => {
    typed = text;
    asked = '';
  });
  const element = h('div', { class: 'chart-part' }, form, problem, note);
  let figures = new Map<string, Figure>();
  let source: Source | undefined;
  let variables = given;
  let typed = '';
  let asked = '';
  let drawn = '';

  function renew(): boolean {
    const { period, step, window } = chosenPeriod();
    if (period === asked) {
      return false;
    }
    asked = period;
    variables = { ...given, period, step: `${step}s`, window: `${window}s`, [part.input?.name ?? '']: typed };
    const seconds = Math.max(part.source.seconds ?? SECONDS, Math.min(step, LONGEST_SECONDS));
    source = part.input && !typed ? undefined : new Source(client, { ...part.source, seconds }, variables, () => []);
    return true;
  }

  function draw(): void {
    problem.textContent = (source?.problems() ?? []).map((text) => (part.source.each || part.input
      ? text : `${fill(part.title, variables)}: ${text}`)).join(' ');
    problem.hidden = problem.textContent === '';
    const samples = source?.samples() ?? [];
    const version = JSON.stringify([asked, samples.map(({ at }) => at)]);
    // The charts of the former period stay until the new ones arrive.
    if (version !== drawn && !source?.isLoading()) {
      drawn = version;
      arrange(samples.map(({ row }) => row));
    }
    note.textContent = source?.isLoading() ? 'Loading…' : part.empty ?? 'No data in this period.';
    note.hidden = figures.size > 0 || !problem.hidden || hideEmpty || !source;
  }

  function arrange(rows: Row[]): void {
    const before = figures;
    figures = new Map();
    for (const row of rows) {
      const data = linesOf(row, part.label);
      if (data.lines.length > 0 || !hideEmpty) {
        const title = printable(fill(part.title, { ...variables, ...row }));
        const key = JSON.stringify([title, plain(valueOf(row, part.source.each?.field ?? ''))]);
        const figure = before.get(key) ?? new Figure(title, part);
        figures.set(key, figure);
        figure.update(data, part.empty ?? 'No data in this period.');
      }
    }
    // Moving an element would take its focus.
    if (JSON.stringify([...before.keys()]) !== JSON.stringify([...figures.keys()])) {
      before.forEach((figure) => figure.element.remove());
      element.append(...[...figures.values()].map((figure) => figure.element));
    }
  }

  function isNearTheWindow(): boolean {
    const { top = 0, bottom = 0 } = element.parentElement?.getBoundingClientRect() ?? {};
    return top < 1.5 * innerHeight && bottom > -0.5 * innerHeight;
  }

  return {
    element, draw,
    isEmpty: () => figures.size === 0 && problem.hidden === true,
    poll: async (now) => {
      const isNew = renew();
      return ((source?.isLoading() || isNearTheWindow()) && await source?.poll(now)) || isNew;
    },
  };
}

/** The grid of charts that follow each other. */
export function chartGrid(): HTMLElement {
  return h('div', { class: 'charts' }, h('p', { class: 'notes', hidden: true }));
}

/** Shows the notes that all charts of a grid have once, above them. */
export function gatherNotes(grid: Element): void {
  const [common, ...own] = grid.querySelectorAll<HTMLElement>('.notes');
  const text = own[0]?.textContent ?? '';
  const isCommon = text !== '' && own.length > 1 && own.every((notes) => notes.textContent === text);
  own.forEach((notes) => notes.toggleAttribute('hidden', isCommon));
  common?.replaceChildren(isCommon ? text : '');
  common?.toggleAttribute('hidden', !isCommon);
}

function inputForm({ name, label, hint }: NonNullable<ChartPart['input']>, submit: (text: string) => void): Node {
  const input = h('input', {
    name, placeholder: hint, 'aria-label': label, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
  });
  return h('form', {
    submit: (event) => {
      event.preventDefault();
      submit(input.value.trim());
    },
  }, input, h('button', { type: 'submit' }, 'Draw'));
}
