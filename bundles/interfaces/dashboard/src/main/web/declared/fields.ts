import { pageLink } from '../page/route.ts';
import { h, mark, meter, names } from '../view/dom.ts';
import type { Column } from '../view/table.ts';
import type { Field } from './definition.ts';
import type { Row } from './values.ts';
import { formatted, fraction, plain, valueOf, warns } from './values.ts';

/** A field as a table cell or a fact; undefined if it has nothing to show. */
export function shown(field: Field, row: Row): Node | undefined {
  const value = valueOf(row, field.field);
  const text = formatted(field, row);
  const warning = warns(field, row);
  const look = warning ? 'warn' : 'well';
  const item = (name: string): Node | string => (field.link ? pageLink(field.link, name, name) : name);
  if (text === '') {
    return undefined;
  }
  if (field.type === 'ratio' || field.type === 'quota') {
    return h('span', { class: 'share' }, meter(...fraction(field, row), look), text);
  }
  if (warning !== undefined) {
    return mark(look, text);
  }
  if (Array.isArray(value)) {
    return names(value.map(plain), 6, item);
  }
  return field.link ? pageLink(field.link, plain(value), text) : h('span', {}, text);
}

const KINDS: Record<string, Column<Row>['kind']> = {
  word: 'short', code: 'code', id: 'code', time: 'short', number: 'number', bytes: 'number', seconds: 'number',
};

export function column(field: Field): Column<Row> {
  const kind = KINDS[field.type ?? ''];
  const share = (row: Row): number => fraction(field, row).reduce((part, whole) => (whole > 0 ? part / whole : 1));
  const isShare = field.type === 'ratio' || field.type === 'quota';
  return {
    head: field.label, kind, minor: field.minor,
    text: (row) => formatted(field, row),
    whole: (row) => plain(valueOf(row, field.field)),
    version: (row) => `${formatted(field, row)} ${warns(field, row)}`,
    show: (row) => shown(field, row) ?? h('span'),
    order: isShare ? share : kind === 'number' ? (row) => Number(valueOf(row, field.field) ?? -1) : undefined,
  };
}
