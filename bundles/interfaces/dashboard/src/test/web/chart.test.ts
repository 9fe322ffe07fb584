import assert from 'node:assert/strict';
import { test } from 'node:test';
import { amount, timeTicks, valueTicks } from '../../main/web/chart/axes.ts';
import { strokes } from '../../main/web/chart/colours.ts';
import { summary } from '../../main/web/chart/figure.ts';
import { chartCsv, path } from '../../main/web/chart/files.ts';
import { linesOf } from '../../main/web/chart/lines.ts';
import { Source } from '../../main/web/declared/source.ts';
import { fill } from '../../main/web/declared/values.ts';

const answer = {
  start: 0, end: 9000, step: 1000, missing: ['ash'], warnings: ['Careful.'],
  series: [
    { labels: { node: 'oak', job: 'a' }, times: [0, 1000, 5000, 6000], values: [1, 2, 3, '-Inf'] },
    { labels: { node: '=elm', job: 'a' }, times: [1000], values: [-0.5] },
  ],
};

test('a gap stays a gap, also where no series has a sample', () => {
  const { times, lines, notes } = linesOf(answer, '{node}');
  assert.deepEqual(times, [0, 1000, 2000, 5000, 6000]);
  assert.deepEqual(lines, [{ name: 'oak', values: [1, 2, null, 3, -Infinity] },
    { name: '=elm', values: [null, -0.5, null, null, null] }]);
  assert.deepEqual(notes, ['Incomplete: no data from ash.', 'Careful.']);
  assert.equal(path(lines[0]!, (i) => i, (value) => value), 'M0.0 1.0h0L1.0 2.0M3.0 3.0h0');
});

test('without a step, only null breaks a line', () => {
  const { lines } = linesOf({
    series: [{ times: [0, 9], values: [1, 2] }, { times: [5, 6, 7], values: [3, null, 4] }],
  });
  assert.deepEqual(lines.map((line) => path(line, (i) => i, (value) => value)),
    ['M0.0 1.0h0L4.0 2.0', 'M1.0 3.0h0M3.0 4.0h0']);
});

test('series are named by the labels that differ, unless a template tells them apart', () => {
  const names = (label?: string): string[] => linesOf(answer, label).lines.map((line) => line.name);
  assert.deepEqual([names(), names('{job}')], [['node=oak', 'node==elm'], ['node=oak', 'node==elm']]);
  assert.equal(linesOf({ series: [{ labels: { a: '<b>\0\u202e\ud800🌱' } }] }).lines[0]?.name,
    'a=<b>\\u0000\\u202e\\ud800🌱');
});

test('a response of another shape gives no lines and no error, and a long list says that it was cut', () => {
  [{}, { series: 5 }, { series: [null, { times: 'x', labels: 1 }, { times: [1e99, 'a'], values: [1, {}] }], end: 1e99 }]
    .forEach((odd) => assert.equal(chartCsv(linesOf(odd)).split('\r\n').length, 2));
  const { lines, notes } = linesOf({ series: Array.from({ length: 25 }, (_, i) => ({ labels: { i } })) });
  assert.deepEqual([lines.length, notes], [20, ['Only the first 20 of 25 series are shown.']]);
});

test('CSV has empty cells for gaps, and no formulas', () => {
  assert.deepEqual(chartCsv(linesOf(answer, '{node}')).replaceAll('1970-01-01T00:00:', '').split('\r\n'),
    ["time,oak,'=elm", '00.000Z,1,', '01.000Z,2,-0.5', '02.000Z,,', '05.000Z,3,', "06.000Z,'-Inf,", '']);
});

test('values have their unit', () => {
  assert.deepEqual(
    [amount(21.4321, '°C'), amount(1536, 'bytes/s'), amount(0, 'bytes'), amount(-25e6), amount(NaN, '%')],
    ['21.43 °C', '1.5 KiB/s', '0 B', '-25M', 'NaN']);
});

test('the value axis has round, distinct ticks around any values', () => {
  const texts = (low: number, high: number, unit = ''): string[] =>
    valueTicks([low, high], { unit, min: 0 }).map((tick) => tick.text);
  assert.deepEqual(texts(3, 97, '%'), ['0', '25 %', '50 %', '75 %', '100 %']);
  assert.deepEqual(texts(1, 1.9 * 2 ** 30, 'bytes'), ['0', '512 MiB', '1 GiB', '1.5 GiB', '2 GiB']);
  assert.deepEqual(valueTicks([Infinity, -Infinity], {}).map((tick) => tick.at), [0, 0.25, 0.5, 0.75, 1]);
  const odd = [-Number.MAX_VALUE, -5, 0, Number.MIN_VALUE, 0.3, 0.1 + 0.2, 1e9, 1e9 + 1, Number.MAX_VALUE];
  odd.forEach((low, i) => odd.slice(i).forEach((high) => ['', 'bytes'].forEach((unit) => {
    const ticks = valueTicks([low, high], { unit });
    assert.ok(ticks.length >= 2 && ticks.length <= 6, `${low} ${high}`);
    assert.ok(ticks.every((tick) => Number.isFinite(tick.at)), `${low} ${high}`);
    assert.equal(new Set(ticks.map((tick) => tick.text)).size, ticks.length, `${low} ${high} ${unit}`);
  })));
});

test('the time axis has round local times, also across a change of the clocks', () => {
  process.env.TZ = 'Europe/Oslo';
  const texts = (start: string, end: string): string[] =>
    timeTicks(Date.parse(start), Date.parse(end), 4).map((tick) => tick.text);
  assert.deepEqual(texts('2026-12-24T17:05Z', '2026-12-24T18:05Z'), ['18:15', '18:30', '18:45', '19:00']);
  assert.deepEqual(texts('2026-10-24T14:00Z', '2026-10-25T14:00Z'), ['18:00', '25 Oct', '06:00', '12:00']);
});

test('a name keeps its colour, and no two lines of a chart look alike', () => {
  const [, elm] = strokes(['ash', 'elm']);
  assert.deepEqual(strokes(['elm']), [elm]);
  strokes(['web']);
  const all = strokes(['web', 'ash', ...Array.from({ length: 18 }, (_, i) => `n${i}`)]);
  assert.equal(new Set(all.map((one) => JSON.stringify(one))).size, 20);
});

test('the text alternative has the range and the last value of each series', () => {
  assert.match(summary('Load', linesOf(answer, '{node}'), '%'), /^Load, from .* oak: 1 % to 3 %, last -Inf at /);
});

test('a template leaves a PromQL selector alone, and quotes a value for it', () => {
  assert.equal(fill('a{b="c"} d{e!~`f`} g{node={name:json}}[{window}]', { name: 'x"}', window: '1m' }),
    'a{b="c"} d{e!~`f`} g{node="x\\"}"}[1m]');
});

test('a source passes options, and reads the rows in a field', async () => {
  const get = async (called: string, words: string[] = [], options = {}): Promise<string> =>
    JSON.stringify(called === 'x/list' ? { all: [{ metric: 'm' }] } : { found: [{ words, options }] });
  const source = new Source({ get }, {
    command: ['x', 'query', '{metric}'], options: { since: '{period}' }, rows: 'found',
    each: { command: ['x', 'list'], rows: 'all', field: 'metric' },
  }, { period: '1h' }, () => []);
  await source.poll(0);
  assert.deepEqual(source.rows(), [{ words: ['m'], options: { since: '1h' }, metric: 'm' }]);
});
