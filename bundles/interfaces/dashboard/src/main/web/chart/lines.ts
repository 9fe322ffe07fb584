import type { Row } from '../declared/values.ts';
import { fill, plain, rowsOf, valueOf } from '../declared/values.ts';

export const MOST_LINES = 20;
/** The last time that a `Date` can hold. */
const LAST_TIME = 8.64e15;
const METRIC = '__name__';
const SPECIAL = new Map<unknown, number>([['+Inf', Infinity], ['-Inf', -Infinity]]);

/** A value for each time of its chart: null is a gap, and undefined a time at which only others have a sample. */
export interface Line { name: string; values: (number | null | undefined)[] }

/** Series on a common time axis, in milliseconds. */
export interface Lines { start: number; end: number; times: number[]; lines: Line[]; notes: string[] }

const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const isTime = (value: unknown): value is number => typeof value === 'number' && value >= 0 && value <= LAST_TIME;

/** Spells out the characters that are invisible, reorder text, or are invalid in XML. */
export function printable(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Cs}\uFFFE\uFFFF]/gu,
    (one) => one.split('').map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`).join(''));
}

/** Reads the response of a command such as `metrics query`. `label` is a template for the name of a series. */
export function linesOf(answer: Row, label?: string): Lines {
  const all = rowsOf(answer, 'series');
  const shown = all.slice(0, MOST_LINES);
  const samples = shown.map(samplesOf);
  const step = typeof answer.step === 'number' && answer.step > 0 ? answer.step : 0;
  // A time that no series has still breaks all lines.
  const times = [...new Set(samples.flatMap((one) => [...one.keys()]))].sort((a, b) => a - b)
    .flatMap((time, i, sorted) =>
      (step > 0 && (sorted[i + 1] ?? 0) > time + 1.5 * step ? [time, time + step] : [time]));
  const names = namesOf(shown.map((one) => rowsOf(one, 'labels')[0] ?? {}), label);
  const missing = plain(listOf(answer.missing));
  const end = isTime(answer.end) ? answer.end : times.at(-1) ?? 0;
  return {
    start: Math.min(end - 1000, isTime(answer.start) ? answer.start : times[0] ?? 0), end, times,
    lines: samples.map((one, i) => ({
      name: names[i] ?? '',
      values: times.map((time) => one.get(time) ?? (step > 0 || one.has(time) ? null : undefined)),
    })),
    notes: [
      missing && `Incomplete: no data from ${missing}.`,
      ...listOf(answer.warnings).map(plain),
      all.length > MOST_LINES ? `Only the first ${MOST_LINES} of ${all.length} series are shown.` : '',
    ].filter(Boolean).map(printable),
  };
}

function samplesOf(series: Row): Map<number, number | null> {
  const values = listOf(series.values);
  return new Map(listOf(series.times).flatMap((time, i): [number, number | null][] => {
    const value = values[i] ?? null;
    const parsed = typeof value === 'number' || value === null ? value : SPECIAL.get(value) ?? NaN;
    return isTime(time) ? [[time, parsed]] : [];
  }));
}

/** Names by the template, or by the labels that differ if it does not tell the series apart. */
function namesOf(all: Row[], label?: string): string[] {
  const filled = all.map((labels) => printable(fill(label ?? '', labels).trim()));
  if (!filled.includes('') && new Set(filled).size === all.length) {
    return filled;
  }
  const differs = (key: string): boolean => all.some((labels) => valueOf(labels, key) !== valueOf(all[0] ?? {}, key));
  return all.map((labels) => printable(Object.keys(labels).filter((key) => all.length === 1 || differs(key))
    .map((key) => `${key === METRIC ? '' : `${key}=`}${plain(labels[key])}`).join(', ')) || 'value');
}

/** The lowest and highest finite value; infinities if there is none. */
export function extent(lines: Line[]): [low: number, high: number] {
  return lines.flatMap((line) => line.values).filter((value): value is number => Number.isFinite(value))
    .reduce<[number, number]>(([low, high], value) => [Math.min(low, value), Math.max(high, value)],
      [Infinity, -Infinity]);
}

/** The index of a line's last sample, or -1. */
export function lastIndex(line: Line): number {
  return line.values.findLastIndex((value) => typeof value === 'number');
}
