import { MOST_LINES } from './lines.ts';

/** Each in the light and in the dark theme. */
const COLOURS: [string, string][] = [
  ['#1c7c5c', '#63c7a0'], ['#2b6cb0', '#74abe2'], ['#c26a00', '#e9a94b'], ['#8a4fbf', '#bf97e8'],
  ['#c03457', '#f2809a'], ['#0f8b99', '#56ccd8'], ['#7a7a14', '#c5c55a'], ['#8c564b', '#c9998c'],
  ['#d0569f', '#f0a6d6'], ['#5f6761', '#aab3ad'],
];
const MOST_REMEMBERED = 1000;

/** Lines beyond the colours repeat them with dashes. */
export interface Stroke { light: string; dark: string; dashed: boolean }

const preferred = new Map<string, number>();

/** A different stroke for each name. A name keeps its colour in all charts, unless another there has taken it. */
export function strokes(names: string[]): Stroke[] {
  if (preferred.size > MOST_REMEMBERED) {
    preferred.clear();
  }
  const taken = new Set<number>();
  const take = (slot: number | undefined): number | undefined =>
    (slot !== undefined && !taken.has(slot) && taken.add(slot) ? slot : undefined);
  return names.map((name) => take(preferred.get(name))).map((kept, i) => {
    const slot = kept ?? take([...Array(MOST_LINES).keys()].find((one) => !taken.has(one))) ?? 0;
    const name = names[i] ?? '';
    if (!preferred.has(name) && slot < COLOURS.length) {
      preferred.set(name, slot);
    }
    const [light = '', dark = ''] = COLOURS[slot % COLOURS.length] ?? [];
    return { light, dark, dashed: slot >= COLOURS.length };
  });
}
