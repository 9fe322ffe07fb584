import { h } from './dom.ts';
import { csv, download } from './download.ts';

export interface Column<R> {
  head: string;
  /** The text of the cell. The cell is rendered again when it changes. */
  text(row: R): string;
  /** The whole value, where the text is shortened: for the search and the tooltip. */
  whole?(row: R): string;
  /** How it is shown, if not as that text. */
  show?(row: R): Node;
  /** What triggers rendering, if not a change of the text. */
  version?(row: R): string;
  /** By what it is sorted, if not by its text. */
  order?(row: R): number;
  /** Hidden in narrow windows. */
  minor?: boolean;
  kind?: 'number' | 'code' | 'short';
}

const FIRST = 30;

/** Rows that stay where they are while their content changes, so that focus and selection stay, too. */
export class Table<R> {
  private readonly body = h('tbody');
  private readonly more = h('button', { class: 'more', type: 'button', click: () => this.showAll() });
  private readonly heads: HTMLTableCellElement[];
  private readonly shown = new Map<string, { row: HTMLTableRowElement; versions: string[] }>();
  private rows: R[] = [];
  private filter = '';
  private sorted: { column: Column<R>; down: boolean } | undefined;
  private most = FIRST;
  readonly element: HTMLElement;

  /**
   * @param key identifies a row across updates
   * @param data the record of a row in the CSV file
   */
  constructor(
    private readonly name: string, private readonly columns: Column<R>[], private readonly key: (row: R) => string,
    private readonly data: (row: R) => Record<string, unknown>, private readonly choose?: (row: R) => void,
  ) {
    this.heads = columns.map((column) => h('th', { class: kind(column), scope: 'col' },
      column.head && h('button', { type: 'button', click: () => this.sort(column) }, column.head)));
    this.element = h('div', { class: 'table' }, h('table', {}, h('thead', {}, h('tr', {}, ...this.heads)), this.body),
      this.more);
  }

  update(rows: R[]): void {
    this.rows = rows;
    this.draw();
  }

  /** Shows only rows that contain this text. */
  search(text: string): void {
    this.filter = text.toLowerCase();
    this.draw();
  }

  save(): void {
    download(`${this.name}.csv`, 'text/csv', csv(this.wanted().map(this.data)));
  }

  private wanted(): R[] {
    const found = this.filter
      ? this.rows.filter((row) => this.columns.some((column) => whole(column, row).toLowerCase().includes(this.filter)))
      : this.rows;
    const sorted = this.sorted;
    if (!sorted) {
      return found;
    }
    const { column, down } = sorted;
    const compare = column.order
      ? (a: R, b: R) => column.order!(a) - column.order!(b)
      : (a: R, b: R) => whole(column, a).localeCompare(whole(column, b), undefined, { numeric: true });
    return [...found].sort((a, b) => (down ? compare(b, a) : compare(a, b)));
  }

  private draw(): void {
    const wanted = this.wanted();
    const used = new Set<string>();
    const gone = new Set(this.shown.keys());
    wanted.slice(0, this.most).forEach((row, i) => {
      const key = used.has(this.key(row)) ? `${this.key(row)}\n${i}` : this.key(row);
      used.add(key);
      gone.delete(key);
      const element = this.row(key, row);
      if (this.body.children[i] !== element) {
        this.body.insertBefore(element, this.body.children[i] ?? null);
      }
    });
    gone.forEach((key) => {
      this.shown.get(key)?.row.remove();
      this.shown.delete(key);
    });
    this.more.hidden = wanted.length <= this.most;
    this.more.textContent = `Show all ${wanted.length.toLocaleString()}`;
  }

  private row(key: string, row: R): HTMLTableRowElement {
    let known = this.shown.get(key);
    if (!known) {
      const element = h('tr', {}, ...this.columns.map((column) =>
        h('td', { class: kind(column), 'data-head': column.head })));
      known = { row: element, versions: [] };
      this.shown.set(key, known);
      if (this.choose) {
        element.classList.add('choice');
        element.addEventListener('click', (event) => (event.target as Element).closest('a') ?? this.chosen(key));
      }
    }
    const { row: element, versions } = known;
    this.columns.forEach((column, i) => {
      if (column.whole) {
        element.children[i]?.setAttribute('title', column.whole(row));
      }
      const version = (column.version ?? column.text)(row);
      if (versions[i] !== version) {
        versions[i] = version;
        element.children[i]?.replaceChildren(column.show ? column.show(row) : version);
      }
    });
    return element;
  }

  private chosen(key: string): void {
    const row = this.rows.find((one) => this.key(one) === key);
    if (row) {
      this.choose?.(row);
    }
  }

  private sort(column: Column<R>): void {
    this.sorted = { column, down: this.sorted?.column === column && !this.sorted.down };
    this.heads.forEach((head, i) => {
      if (this.columns[i] === column) {
        head.setAttribute('aria-sort', this.sorted?.down ? 'descending' : 'ascending');
      } else {
        head.removeAttribute('aria-sort');
      }
    });
    this.draw();
  }

  private showAll(): void {
    this.most = Infinity;
    this.draw();
  }
}

function whole<R>(column: Column<R>, row: R): string {
  return (column.whole ?? column.text)(row);
}

function kind<R>(column: Column<R>): string {
  return `${column.kind ?? ''} ${column.minor ? 'minor' : ''}`.trim();
}
