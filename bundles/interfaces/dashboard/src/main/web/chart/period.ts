import { h } from '../view/dom.ts';

const NAME = 'mycelium-period';

/** What all charts of the page cover. `step` and `window` are seconds. */
export interface Period { period: string; words: string; step: number; window: number }

/** A window spans several samples and at least a step, so that a rate exists and no sample is skipped. */
const HOUR: Period = { period: '1h', words: '1 hour', step: 15, window: 60 };
const PERIODS: Period[] = [
  { period: '5m', words: '5 minutes', step: 2, window: 30 },
  { period: '15m', words: '15 minutes', step: 5, window: 40 },
  HOUR,
  { period: '6h', words: '6 hours', step: 120, window: 180 },
  { period: '1d', words: '1 day', step: 300, window: 360 },
  { period: '7d', words: '7 days', step: 1800, window: 1860 },
  { period: '15d', words: '15 days', step: 3600, window: 3660 },
];

export function chosenPeriod(): Period {
  const chosen = sessionStorage.getItem(NAME);
  return PERIODS.find(({ period }) => period === chosen) ?? HOUR;
}

export function periodSelector(): HTMLSelectElement {
  const chosen = chosenPeriod();
  const select = h('select', { class: 'period', 'aria-label': 'Period of all charts' },
    ...PERIODS.map((one) => h('option', { value: one.period, selected: one === chosen }, one.words)));
  select.addEventListener('change', () => {
    sessionStorage.setItem(NAME, select.value);
    document.querySelectorAll<HTMLSelectElement>('select.period').forEach((other) => {
      other.value = select.value;
    });
  });
  return select;
}
