import type { Sample, Series } from '../model/usage.ts';
import { h, svg } from './dom.ts';
import { bytes, duration } from './words.ts';

const [WIDTH, HEIGHT] = [600, 60];
/** A chart starts with this span and grows with its samples. */
const LEAST_MILLIS = 30_000;

const percent = (value: number): string => `${value.toFixed(value < 10 ? 1 : 0)} %`;

/** A name with a CPU chart and a memory chart. */
export function usageCharts(name: string, { samples }: Series, limit: number): HTMLElement {
  const { cpu = NaN, memory = NaN } = samples.at(-1) ?? {};
  const highest = (value: (sample: Sample) => number): number => Math.max(0, ...samples.map((one) => value(one) || 0));
  const cpuText = Number.isNaN(cpu) ? (samples.length < 2 ? 'measuring…' : 'unknown') : percent(cpu);
  const memoryText = Number.isNaN(memory) ? 'unknown' : bytes(memory) + (limit > 0 ? ` of ${bytes(limit)}` : '');
  const cpuTop = 10 * Math.ceil(Math.max(1, highest((one) => one.cpu)) / 10);
  const memoryTop = limit > 0 ? limit : 2 ** Math.ceil(Math.log2(Math.max(1024, highest((one) => one.memory))));
  return h('article', {}, h('h3', {}, name),
    chart('CPU', cpuText, samples, (one) => one.cpu / cpuTop, percent(cpuTop)),
    chart('Memory', memoryText, samples, (one) => one.memory / memoryTop, bytes(memoryTop)));
}

/** @param share the height of a sample, from 0 to 1 */
function chart(label: string, now: string, samples: Sample[], share: (one: Sample) => number, top: string): Node {
  const end = samples.at(-1)?.at ?? 0;
  const span = Math.max(LEAST_MILLIS, end - (samples[0]?.at ?? 0));
  let path = '';
  let isGap = true;
  for (const sample of samples) {
    const y = HEIGHT * (1 - Math.min(1, share(sample)));
    if (!Number.isNaN(y)) {
      // With round caps, the segment of no length shows a single sample as a dot.
      path += `${isGap ? 'M' : 'L'}${(WIDTH * (1 - (end - sample.at) / span)).toFixed(1)} ${y.toFixed(1)}h0`;
    }
    isGap = Number.isNaN(y);
  }
  return h('figure', {},
    h('figcaption', {}, h('span', { class: 'soft' }, label), ' ', h('b', {}, now),
      h('small', { class: 'soft' }, `0 to ${top}, last ${duration(span / 1000)}`)),
    svg('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      svg('path', { d: path })));
}
