import type { Ask } from '../actions/dialog.ts';
import type { Client } from '../api/client.ts';
import type { State } from '../api/state.ts';
import { periodSelector } from '../chart/period.ts';
import type { Notice } from '../model/notices.ts';
import { Series } from '../model/usage.ts';
import { usageCharts } from '../view/chart.ts';
import { h } from '../view/dom.ts';
import { download, picture } from '../view/download.ts';
import { logView } from '../view/log.ts';
import type { Section } from '../view/panel.ts';
import { button, facts, panel } from '../view/panel.ts';
import type { Column } from '../view/table.ts';
import { Table } from '../view/table.ts';
import { action } from './actions.ts';
import { chartGrid, chartView, gatherNotes } from './chart.ts';
import { drawDag } from './dag.ts';
import type { ActionDefinition, DagPart, FactsPart, Part, SectionDefinition, SourceDefinition, TablePart, UsagePart }
  from './definition.ts';
import { column, shown } from './fields.ts';
import { graphView } from './graph.ts';
import { Source } from './source.ts';
import type { Row } from './values.ts';
import { callOf, fill, plain, valueOf, warns } from './values.ts';

/** What a declared section needs of the page. */
export interface Context { client: Client; state: State; ask: Ask; changed(): void }

/** A rendered part, with its buttons for the header of the section. */
export interface View {
  element: HTMLElement; tools?: Node[]; draw?(): void; search?(text: string): void;
  /** For a part that has its own source: sends the requests that are due, and returns whether a response changed. */
  poll?(now: number): Promise<boolean>;
  isEmpty?(): boolean;
}

/** Renders a definition. `variables` has the `id` and `name` of a detail page. */
export function declared(definition: SectionDefinition, context: Context, variables: Row = {}): Section {
  const { client, state, ask } = context;
  const sources = new Map<string, Source>();
  const sourceOf = (wanted: SourceDefinition): Source => {
    const key = JSON.stringify(wanted);
    const source = sources.get(key) ?? new Source(client, wanted, variables, () => state.rows('network/nodes'));
    sources.set(key, source);
    return source;
  };
  const buttons = (all: ActionDefinition[] = [], row: Row, look = ''): Node[] => all.map((one) =>
    button(one.label, fill(one.title, row), () => ask(action(one, row)), look));
  const render = (part: Part): View => {
    switch (part.show) {
      case 'facts': return factsView(part, sourceOf(part.source));
      case 'usage': return usageView(part, sourceOf(part.source));
      case 'graph': return graphView(part, sourceOf(part.source));
      case 'dag': return dagView(definition.id, part, sourceOf(part.source), plain(variables.id));
      case 'chart': return chartView(part, client, variables, definition.hideEmpty === true);
      case 'log': return logView(client, callOf(part.command, part.options, variables));
      default: return tableView(definition.id, part, sourceOf(part.source),
        (row) => buttons(part.actions, { ...variables, ...row }, 'quiet'));
    }
  };
  const views = definition.parts.map(render);
  const problems = h('p', { class: 'empty', hidden: true });
  const tools = [...buttons(definition.actions, variables), ...views.flatMap((view) => view.tools ?? [])];
  if (definition.parts.some((part) => part.show === 'chart')) {
    tools.unshift(periodSelector());
  }
  const element = panel(definition.id, definition.title, tools, problems, ...arranged(definition.parts, views));
  element.classList.toggle('half', definition.half === true);
  const all = [...sources.values()];
  const failures = (): string[] =>
    all.filter((source) => !source.definition.optional).flatMap((source) => source.problems());
  const hasCharts = definition.parts.some((part) => part.show === 'usage');
  let generation = state.generation;

  function draw(): void {
    problems.textContent = [...new Set(all.flatMap((source) => source.problems()))].join(' ');
    problems.hidden = problems.textContent === '';
    problems.classList.toggle('problem', failures().length > 0);
    views.forEach((view) => view.draw?.());
    element.querySelectorAll('.charts').forEach(gatherNotes);
  }

  const notice = (text: string, detail = ''): Notice => ({ condition: 'warn', text, detail, section: definition.id });
  return {
    id: definition.id, title: definition.title, order: definition.order, element, draw, needs: ['network/nodes'],
    search: (text) => views.forEach((view) => view.search?.(text)),
    isShown: () => !definition.hideEmpty || failures().length > 0 || all.some((source) => source.rows().length > 0)
      || views.some((view) => view.isEmpty?.() === false),
    notices: () => [
      ...failures().map((problem) => notice(`Cannot load ${definition.title}`, problem)),
      ...definition.parts.flatMap((part) => ('fields' in part ? alerts(part, sourceOf(part.source).rows()) : []))
        .map((text) => notice(text)),
    ],
    poll: async (now) => {
      if (generation !== state.generation && !hasCharts) {
        all.forEach((source) => source.expire());
      }
      generation = state.generation;
      const changed = (await Promise.all([...all, ...views].map((one) => one.poll?.(now)))).includes(true);
      // An unchanged response is still a new point of a chart.
      if (changed || hasCharts) {
        draw();
      }
      if (changed) {
        context.changed();
      }
    },
  };
}

/** Charts that follow each other share a grid. */
function arranged(parts: Part[], views: View[]): HTMLElement[] {
  const elements: HTMLElement[] = [];
  views.forEach(({ element }, i) => {
    if (parts[i]?.show !== 'chart') {
      elements.push(element);
      return;
    }
    if (parts[i - 1]?.show !== 'chart') {
      elements.push(chartGrid());
    }
    elements.at(-1)?.append(element);
  });
  return elements;
}

/** The `alert` of each field that needs attention. */
export function alerts(part: FactsPart | TablePart, rows: Row[]): string[] {
  return rows.flatMap((row) =>
    part.fields.flatMap((field) => (field.alert && warns(field, row) ? [fill(field.alert, row)] : [])));
}

/** No rows because of an error is not the same as no rows. */
function showEmpty(note: HTMLElement, source: Source, text = 'No entries.'): void {
  note.textContent = source.isLoading() ? 'Loading…' : text;
  note.hidden = source.rows().length > 0 || source.problems().length > 0;
}

function factsView(part: FactsPart, source: Source): View {
  const element = h('div', { class: 'above' });
  return {
    element,
    draw: () => element.replaceChildren(...source.rows().slice(0, 1)
      .map((row) => facts(part.fields.map((field) => [field.label, shown(field, row)])))),
  };
}

function tableView(id: string, part: TablePart, source: Source, buttons: (row: Row) => Node[]): View {
  const actions: Column<Row> = {
    head: '', text: () => '', version: (row) => JSON.stringify(row),
    show: (row) => h('span', { class: 'actions' }, ...buttons(row)),
  };
  const name = part.title ? `${id}-${part.title.toLowerCase().replace(/\W+/g, '-')}` : id;
  const table = new Table(name, [...part.fields.map(column), ...(part.actions ? [actions] : [])],
    (row) => plain(valueOf(row, part.fields[0]?.field ?? '')), (row) => row);
  const save = button('CSV', 'Download as CSV', () => table.save(), 'quiet');
  const empty = h('p', { class: 'empty' });
  const cut = h('p', { class: 'empty' }, `Only the first ${part.limit?.toLocaleString()} entries are shown.`);
  const heading = part.title && h('header', {}, h('h3', {}, part.title), h('div', { class: 'tools' }, save));
  return {
    element: h('div', { class: 'part' }, heading, empty, table.element, cut),
    tools: heading ? [] : [save],
    search: (text) => table.search(text),
    draw: () => {
      const rows = source.rows();
      table.update(rows);
      table.element.hidden = save.hidden = rows.length === 0;
      cut.hidden = rows.length < (part.limit ?? Infinity);
      showEmpty(empty, source, part.empty);
    },
  };
}

function dagView(id: string, part: DagPart, source: Source, current: string): View {
  const canvas = h('div', { class: 'dag', tabindex: 0 });
  const empty = h('p', { class: 'empty' });
  const cut = h('p', { class: 'empty' }, `Only ${part.limit?.toLocaleString()} entries are shown.`);
  const save = button('SVG', 'Download as SVG',
    () => download(`${id}.svg`, 'image/svg+xml', picture(canvas.firstElementChild as SVGSVGElement)), 'quiet');
  let drawn = '';
  return {
    element: h('div', {}, empty, canvas, cut),
    tools: [save],
    draw: () => {
      const rows = source.rows();
      showEmpty(empty, source, part.empty);
      canvas.hidden = save.hidden = rows.length === 0;
      cut.hidden = rows.length < (part.limit ?? Infinity);
      // Drawing again would take the focus from a link.
      const version = JSON.stringify(rows);
      if (version !== drawn) {
        drawn = version;
        canvas.replaceChildren(drawDag(part, rows, current));
      }
    },
  };
}

function usageView(part: UsagePart, source: Source): View {
  const charts = h('div', { class: 'usage' });
  const empty = h('p', { class: 'empty' });
  let series = new Map<string, Series>();
  let drawn = '';
  return {
    element: h('div', {}, empty, charts),
    draw: () => {
      showEmpty(empty, source, part.empty);
      const samples = source.samples();
      const version = samples.map(({ at }) => at).join();
      if (version === drawn) {
        return;
      }
      drawn = version;
      const before = series;
      series = new Map();
      charts.replaceChildren(...samples.map(({ row, at }) => {
        const name = fill(part.name, row);
        const number = (field = ''): number => {
          const value = valueOf(row, field);
          return typeof value === 'number' ? value : NaN;
        };
        const one = before.get(name) ?? new Series();
        series.set(name, one);
        one.add(at, number(part.cpu), number(part.memory));
        return usageCharts(name, one, number(part.limit));
      }));
    },
  };
}
