import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { NodeRow, ViewRow } from '../../main/web/api/answers.ts';
import { Refusal } from '../../main/web/api/client.ts';
import { Query } from '../../main/web/api/query.ts';
import { action } from '../../main/web/declared/actions.ts';
import type { Field } from '../../main/web/declared/definition.ts';
import { collect, parse } from '../../main/web/declared/definition.ts';
import { graphOf } from '../../main/web/declared/graph.ts';
import { alerts } from '../../main/web/declared/section.ts';
import { Source } from '../../main/web/declared/source.ts';
import { fill, formatted, warns } from '../../main/web/declared/values.ts';
import { Series, WINDOW } from '../../main/web/model/usage.ts';
import { address, routeOf } from '../../main/web/page/route.ts';
import { logLines } from '../../main/web/view/log.ts';
import { bundledViews, documentedView } from './bundled.ts';

const json = (id: string, ...parts: unknown[]): string =>
  JSON.stringify({ format: 1, sections: [{ id, title: 'Weather', parts }] });
const view = (bundle: string, definition: string, problem = ''): ViewRow => ({ bundle, definition, problem });

test('the bundled views and the example of the manual are valid', () => {
  const { sections, problems } = collect([...bundledViews(), view('manual', documentedView())], []);
  assert.deepEqual(problems, []);
  const ids = sections.map((section) => section.id);
  ['services', 'storage', 'consensus', 'spores', 'trust', 'weather'].forEach((id) => assert.ok(ids.includes(id), id));
});

test('an invalid definition is refused with the place of its fault', () => {
  const table = { show: 'table', source: { command: ['weather', 'list'] }, fields: [] };
  const refused = (definition: string, message: RegExp): void => assert.throws(() => parse(definition), message);
  refused('{"format": 2, "sections": []}', /\$\.format: expected 1/);
  refused(json('Weather'), /sections\[0\]\.id: expected lowercase/);
  refused(json('w', { ...table, colour: 'red' }), /parts\[0\]: unknown key "colour"/);
  refused(json('w', { ...table, show: 'script' }), /parts\[0\]\.show: expected facts or table/);
  refused(json('w', { ...table, fields: [{ label: 'A' }] }), /fields\[0\]\.field: expected a string/);
  refused(json('w', { ...table, source: { command: ['weather', '{id}'] } }), /source\.command: expected a list/);
  assert.equal(parse(`\uFEFF${json('w', table)}`).length, 1);
});

test('an invalid view or a taken ID is reported, and the other views stay', () => {
  const { sections, problems } = collect([view('a', json('one')), view('b', '{'), view('c', json('one')),
    view('d', json('members')), view('e', '', 'too large'), view('f', json('two'))], ['members']);
  assert.deepEqual(sections.map((section) => section.id), ['one', 'two']);
  assert.deepEqual(problems.map((text) => /view of (\w)/.exec(text)?.[1]), ['b', 'c', 'd', 'e']);
});

test('a graph has each link once, and marks a node without links', () => {
  const { nodes, links } = graphOf({ show: 'graph', source: {}, name: 'id', links: 'to', group: 'region' },
    [{ id: 'oak', to: ['elm'], region: 'eu' }, { id: 'elm', to: ['oak'] }, { id: 'ash', to: null }]);
  assert.deepEqual(links, [['elm', 'oak']]);
  assert.deepEqual(nodes.map((node) => [node.name, node.labels.get('region'), node.condition]),
    [['oak', 'eu', 'well'], ['elm', '', 'well'], ['ash', '', 'warn']]);
});

test('a template takes only own fields, and expands no value again', () => {
  assert.equal(fill('{a} {b c}{constructor}{none}', { a: '{b c}$&', 'b c': [1, 2] }), '{b c}$& 1, 2');
  assert.equal(fill('{a.b} {c.d} {e.f}', { a: { b: 1 }, 'c.d': 2, c: { d: 3 }, e: null }), '1 2 ');
});

test('values are formatted by their type, also if a member sent another type', () => {
  const text = (type: Field['type'], a: unknown): string => formatted({ label: '', field: 'a', type }, { a });
  assert.deepEqual([text('bytes', 1536), text('bytes', 'many'), text('ratio', '2/3'), text('seconds', 7200),
    text('number', null), text('text', { b: 1 })], ['1.5 KiB', 'many', '2 of 3', '2 h', '', '{"b":1}']);
});

test('a field warns by its test or its ratio, and raises its alert', () => {
  const ready: Field = { label: '', field: 'ready', type: 'ratio', alert: '{name} has {ready}' };
  const rows = [{ name: 'a', ready: '1/2' }, { name: 'b', ready: '2/2' }, { name: 'c' }];
  assert.deepEqual(alerts({ show: 'table', source: {}, fields: [ready] }, rows), ['a has 1/2']);
  const down: Field = { label: '', field: 'down', warn: { field: 'down' } };
  assert.deepEqual([[], ['a'], 0, 2, false].map((one) => warns(down, { down: one })),
    [false, true, false, true, false]);
});

test('an action omits empty arguments and options, and keeps a value as one argument', () => {
  const { call } = action({
    label: 'Go…', title: '', command: ['weather', 'set', '{city}', '{unit}'],
    options: { wind: '{wind}', rain: '{rain}' },
  }, { city: 'New York' });
  assert.deepEqual(call({ unit: '', wind: '3', rain: '' }),
    { path: 'weather/set', words: ['New York'], options: { wind: '3' } });
});

test('a source runs its command for each node, and reports those that fail', async () => {
  let nodes = ['a', 'b', 'a', ''];
  const get = async (path: string, words: string[] = []): Promise<string> => {
    if (words[0] === 'b') {
      throw new Refusal(422, 'b: unreachable');
    }
    return JSON.stringify(path === 'x/list' ? nodes.map((node) => ({ node })) : [{ words }]);
  };
  const definition = { command: ['x', 'stats', '{node}', '{id}'], each: { command: ['x', 'list'], field: 'node' } };
  const source = new Source({ get }, definition, { id: 'web' }, () => []);
  assert.ok(await source.poll(0));
  assert.deepEqual([source.rows(), source.problems()], [[{ words: ['a', 'web'], node: 'a' }], ['b: unreachable']]);
  nodes = Array.from({ length: 25 }, (_, i) => `n${i}`);
  assert.ok(!await source.poll(9000));
  await source.poll(10_000);
  assert.deepEqual([source.rows().length, source.problems()], [20, ['Only the first 20 of 25 are shown.']]);
});

test('a source reads a status line of the reachable nodes', () => {
  const nodes = [true, false].map((alive) =>
    ({ node: `${alive}`, alive, status: ['rain: a: b', 'sun: c'] } as NodeRow));
  const source = new Source({ get: () => Promise.resolve('') }, { status: 'rain' }, {}, () => nodes);
  assert.deepEqual(source.rows(), [{ node: 'true', status: 'a: b' }]);
});

test('an event during a request causes another request', async () => {
  let requests = 0;
  const query = new Query({ get: async () => String(++requests) }, 'x/list', [], 30);
  const first = query.poll(0);
  query.expire();
  await first;
  await query.poll(1);
  await query.poll(2);
  assert.equal(query.value, 2);
});

test('CPU use is the rate of CPU time, with a gap at a restart', () => {
  const series = new Series();
  [[0, 10], [2000, 11], [2000, 11], [4000, 15], [6000, 1], [8000, 1]]
    .forEach(([at = 0, cpu = 0]) => series.add(at, cpu, 5));
  assert.deepEqual(series.samples.map((sample) => sample.cpu), [NaN, 50, 200, NaN, 0]);
  series.add(WINDOW + 7000, 1, 5);
  assert.deepEqual(series.samples.map((sample) => sample.at), [8000, WINDOW + 7000]);
});

test('any name survives the address of its page', () => {
  const route = { page: 'node', id: 'a/b #ü%<img>' };
  assert.deepEqual(routeOf(address(route)), route);
  assert.deepEqual(['', '#members', '#/node/', '#/node/%'].map(routeOf),
    [undefined, undefined, undefined, { page: 'node', id: '%' }]);
});

test('logs are read as text, as entries of the node, and as JSON lines', () => {
  assert.deepEqual(logLines({ text: '\u001b[31ma\u001b[0m\r\nb\n' }), ['a', 'b']);
  assert.deepEqual(logLines({ text: '' }), []);
  assert.deepEqual(logLines([{ level: 'info', text: 'x' }, 5]), ['{"level":"info","text":"x"}', '5']);
  const entry = { time: 'T', level: 'info', logger: 'l', component: null, thread: null, message: 'm', exception: 'e' };
  assert.deepEqual(logLines([entry]), ['T INFO l: m\ne']);
});
