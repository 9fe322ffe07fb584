import type { Path } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import type { Notice } from '../model/notices.ts';
import { h } from './dom.ts';
import { Table } from './table.ts';
import type { Column } from './table.ts';

/** A part of the page with a heading. */
export interface Section {
  id: string;
  title: string;
  element: HTMLElement;
  /** Its position on the page; lower comes first. */
  order?: number;
  /** The commands whose responses it shows. */
  needs: Path[];
  /** Sends the section's own requests that are due. */
  poll?(now: number): Promise<void>;
  notices?(): Notice[];
  draw(): void;
  /** Whether there is something to show; if it does not say, there is. */
  isShown?(): boolean;
  search?(text: string): void;
}

/** A heading with tools at its right, and what stands below. */
export function panel(id: string, title: string, tools: Node[], ...content: Node[]): HTMLElement {
  return h('section', { id, class: 'panel', 'aria-labelledby': `${id}-title` },
    h('header', {}, h('h2', { id: `${id}-title`, tabindex: -1 }, title), h('div', { class: 'tools' }, ...tools)),
    ...content);
}

export function button(text: string, title: string, act: () => void, look = ''): HTMLButtonElement {
  return h('button', { type: 'button', class: look, title, click: act }, text);
}

interface Listing<R> {
  id: string;
  title: string;
  order: number;
  half?: boolean;
  needs: Path[];
  columns: Column<R>[];
  rows(state: State): R[];
  key(row: R): string;
  /** The record of a row in the CSV file. */
  data(row: R): Record<string, unknown>;
  /** The text for an empty table. */
  empty: string;
  /** Content between the heading and the table. */
  above?(state: State): Node[];
  tools?: Node[];
  choose?(row: R): void;
  isShown?(): boolean;
}

/** A section that is a table. */
export function listing<R>(state: State, what: Listing<R>): Section {
  const table = new Table(what.id, what.columns, what.key, what.data, what.choose);
  const above = h('div', { class: 'above' });
  const empty = h('p', { class: 'empty' }, what.empty);
  const save = button('CSV', 'Download as CSV', () => table.save(), 'quiet');
  const element = panel(what.id, what.title, [...(what.tools ?? []), save], above, empty, table.element);
  element.classList.toggle('half', what.half === true);
  return {
    id: what.id, title: what.title, order: what.order, needs: what.needs, element,
    search: (text) => table.search(text),
    isShown: () => what.isShown?.() ?? true,
    draw: () => {
      const rows = what.rows(state);
      table.update(rows);
      table.element.hidden = rows.length === 0;
      save.hidden = rows.length === 0;
      // No rows because of an error is not the same as no rows.
      const failure = what.needs.map((path) => state.failure(path)).find(Boolean);
      empty.textContent = failure ?? what.empty;
      empty.hidden = rows.length > 0 && !failure;
      above.replaceChildren(...(what.above?.(state) ?? []));
    },
  };
}

/** Names and values, without those that are empty. */
export function facts(all: [name: string, value: string | number | Node | undefined | null][]): HTMLElement {
  return h('dl', { class: 'facts' }, ...all
    .filter(([, value]) => value !== undefined && value !== null && value !== '')
    .map(([name, value]) => h('div', {}, h('dt', {}, name), h('dd', {}, value))));
}
