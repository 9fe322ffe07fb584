import type { Call } from '../actions/call.ts';
import { given } from '../actions/call.ts';
import { brief, bytes, duration, time } from '../view/words.ts';
import type { Field, Test } from './definition.ts';

/** One record of a command's JSON output. Its values may come from any member, and have any type. */
export type Row = Record<string, unknown>;

/** The records of a list, or the only record of an object. With `field`, those that it holds in that field. */
export function rowsOf(value: unknown, field?: string): Row[] {
  const rows = [value].flat().filter((row): row is Row => typeof row === 'object' && row !== null);
  return field === undefined ? rows : rows.flatMap((row) => rowsOf(valueOf(row, field)));
}

/** `a.b` is the field `b` of the record in `a`, unless a field has that very name. */
export function valueOf(row: Row, field: string): unknown {
  if (Object.hasOwn(row, field)) {
    return row[field];
  }
  const dot = field.indexOf('.');
  const inner = dot < 0 ? undefined : rowsOf(row, field.slice(0, dot))[0];
  return inner && valueOf(inner, field.slice(dot + 1));
}

export function plain(value: unknown): string {
  if (Array.isArray(value)) {
    return value.map(plain).join(', ');
  }
  return value === undefined || value === null ? '' : typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/**
 * Replaces each `{field}`, and each `{field:json}` with a quoted string. Braces in the values stay as they are, and so
 * do those around `=`, `~` or a quote, as in a PromQL selector.
 */
export function fill(template: string, row: Row): string {
  return template.replace(/\{([^{}=~"]+?)(:json)?\}/g, (_, field: string, quoted?: string) => {
    const text = plain(valueOf(row, field));
    return quoted ? JSON.stringify(text) : text;
  });
}

/** A command with its templates filled in. Arguments and options that become empty are omitted. */
export function callOf(command: string[], options: Record<string, string> = {}, row: Row = {}): Call {
  return {
    path: command.slice(0, 2).join('/'),
    words: command.slice(2).map((word) => fill(word, row)).filter(Boolean),
    options: given(Object.fromEntries(Object.entries(options).map(([name, value]) => [name, fill(value, row)]))),
  };
}

export function passes(test: Test, row: Row): boolean {
  const value = plain(valueOf(row, test.field));
  if (test.is !== undefined) {
    return value === test.is;
  }
  return test.not === undefined ? !['', '0', 'false'].includes(value) : value !== test.not;
}

/** The two numbers of a ratio or quota: from `field` and `of`, or from a text such as `2/3`. */
export function fraction(field: Field, row: Row): [part: number, whole: number] {
  const [part, whole] = plain(valueOf(row, field.field)).split('/');
  return [Number(part), Number(field.of === undefined ? whole : plain(valueOf(row, field.of)))];
}

/** Whether the value needs attention; undefined if the field has no such state. */
export function warns(field: Field, row: Row): boolean | undefined {
  if (valueOf(row, field.field) === undefined) {
    return undefined;
  }
  if (field.warn) {
    return passes(field.warn, row);
  }
  const [part, whole] = fraction(field, row);
  return field.type === 'ratio' ? part < whole : field.type === 'quota' ? part > 0.9 * whole : undefined;
}

export function formatted(field: Field, row: Row): string {
  const value = valueOf(row, field.field);
  const text = plain(value);
  if (text === '') {
    return '';
  }
  switch (field.type) {
    case 'ratio': return fraction(field, row).map((one) => one.toLocaleString()).join(' of ');
    case 'quota': return fraction(field, row).map(bytes).join(' of ');
    case 'id': return brief(text);
    case 'time': return time(text);
    case 'number': return typeof value === 'number' ? value.toLocaleString([], { maximumFractionDigits: 2 }) : text;
    case 'bytes': return typeof value === 'number' ? bytes(value) : text;
    case 'seconds': return typeof value === 'number' ? duration(value) : text;
    default: return text;
  }
}
