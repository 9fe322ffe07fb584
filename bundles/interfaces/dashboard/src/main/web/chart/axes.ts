/** How the values of a chart are shown. The axis includes `min` and `max`, and grows beyond them with the values. */
export interface Scale { unit?: string; min?: number; max?: number }

export interface Tick { at: number; text: string }

const BINARY = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
const DECIMAL = ['', 'k', 'M', 'G', 'T', 'P'];
const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];
const TIME_STEPS = [1000, 5000, 15_000, 30_000, MINUTE, 2 * MINUTE, 5 * MINUTE, 10 * MINUTE, 15 * MINUTE, 30 * MINUTE,
  HOUR, 2 * HOUR, 3 * HOUR, 6 * HOUR, 12 * HOUR, DAY];
/** Beyond this, the length of an axis could overflow. */
const LARGEST = 1e300;

const isBytes = (unit = ''): boolean => unit === 'bytes' || unit === 'bytes/s';
const power = (value: number, base: number): number =>
  Math.max(0, Math.min(5, Math.floor(Math.log2(Math.abs(value)) / Math.log2(base) + 1e-9)));

/** A value with its unit. NaN and the infinities have Prometheus's spelling. */
export function amount(value: number, unit = '', digits = 4): string {
  if (!Number.isFinite(value)) {
    return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  }
  const rounded = (one: number): string => String(Number(one.toPrecision(digits)));
  if (isBytes(unit)) {
    const size = power(value, 1024);
    return `${rounded(value / 1024 ** size)} ${BINARY[size]}${unit.slice('bytes'.length)}`;
  }
  const size = Math.abs(value) < 10_000 || Math.abs(value) >= 1e18 ? 0 : power(value, 1000);
  return `${rounded(value / 1000 ** size)}${DECIMAL[size]} ${unit}`.trim();
}

/** Round values that enclose an extent. The first and the last are the ends of the axis. */
export function valueTicks([lowest, highest]: [number, number], { unit, min, max }: Scale): Tick[] {
  let low = Math.max(-LARGEST, Math.min(lowest, min ?? Infinity, LARGEST));
  let high = Math.min(LARGEST, Math.max(highest, max ?? -Infinity, -LARGEST));
  if (low > high) {
    [low, high] = [0, 0];
  }
  if (high - low <= Math.max(1e-12 * Math.abs(high), 1 / LARGEST)) {
    [low, high] = Math.abs(high) < 1e-200 ? [0, 1] : [Math.min(0, low), Math.max(0, high)];
  }
  const largest = Math.max(-low, high);
  const base = isBytes(unit) ? 1024 ** power(largest, 1024) : 1;
  const least = (high - low) / 4 / base;
  const ten = 10 ** Math.floor(Math.log10(least));
  const step = base * (isBytes(unit) && least < 1 && base > 1 ? 2 ** Math.ceil(Math.log2(least))
    : ten * ([1, 2, 2.5, 5].find((factor) => factor * ten >= least) ?? 10));
  const first = Math.floor(low / step + 1e-9);
  const digits = Math.min(15, Math.ceil(Math.log10(largest / step)) + 3);
  return Array.from({ length: Math.max(1, Math.ceil(high / step - 1e-9) - first) + 1 }, (_, i) => (first + i) * step)
    .map((at) => ({ at, text: at === 0 ? '0' : amount(at, unit, digits) }));
}

/** Round local times within a period. */
export function timeTicks(start: number, end: number, most: number): Tick[] {
  const least = (end - start) / Math.max(1, most);
  const step = TIME_STEPS.find((one) => one >= least) ?? DAY * Math.ceil(least / DAY);
  const offset = (time: number): number => new Date(time).getTimezoneOffset() * MINUTE;
  const ticks: Tick[] = [];
  // `wall` is what a local clock shows, read as UTC.
  for (let wall = Math.ceil((start - offset(start)) / step) * step; wall + offset(wall) <= end; wall += step) {
    const at = wall + offset(wall + offset(wall));
    const date = new Date(at);
    const clock = date.toLocaleTimeString('en-GB').slice(0, step < MINUTE ? 8 : 5);
    const isDay = step >= DAY || (step >= HOUR && clock === '00:00');
    ticks.push({ at, text: isDay ? date.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' }) : clock });
  }
  return ticks;
}
