import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DirectiveRow, MemberRow, NodeRow, StatusRow } from '../../main/web/api/answers.ts';
import { directed } from '../../main/web/model/components.ts';
import { entry } from '../../main/web/model/feed.ts';
import { links } from '../../main/web/model/links.ts';
import { grouped, groupings, members, running } from '../../main/web/model/members.ts';

function member(name: string, more: Partial<MemberRow> = {}): MemberRow {
  return {
    name, peer: `12D3KooW-peer-of-${name}`, access: 'standard', roles: ['hypha'], labels: [],
    issued: `2026-01-01T00:00:00.${name.length}Z`, state: 'member', ...more,
  };
}

function report(name: string, more: Partial<NodeRow> = {}): NodeRow {
  return {
    node: name, peer: `12D3KooW-peer-of-${name}`, alive: true, roles: ['hypha'], maintenance: null, components: [],
    status: [], 'not understood': [], ...more,
  };
}

const difference = (node: string, text: string): StatusRow =>
  ({ component: 'greeter', wanted: '1.0.0', node, runs: '', difference: text });

test('a member that is unreachable is shown as such, whatever else it reported', () => {
  const [one] = members([member('a')], [report('a', { alive: false, maintenance: '2026-01-01T00:00:00Z' })], []);
  assert.equal(one?.condition, 'bad');
});

test('a member that no report knows is unreachable', () => {
  assert.equal(members([member('a')], [], [])[0]?.condition, 'bad');
});

test('what differs counts more than what is on its way', () => {
  const status = [difference('a', 'on its way'), difference('a', 'no such version')];
  const [one] = members([member('a')], [report('a')], status);
  assert.deepEqual([one?.condition, one?.why], ['warn', 'greeter: no such version']);
});

test('revoked members are left out, and the oldest comes first', () => {
  const all = members([member('ccc'), member('a'), member('bb', { state: 'revoked' })], [], []);
  assert.deepEqual(all.map((one) => one.name), ['a', 'ccc']);
});

test('a component is read with its version and state', () => {
  assert.deepEqual(running('greeter 1.0.0'), { component: 'greeter', version: '1.0.0', state: 'ACTIVE' });
  assert.deepEqual(running('greeter  MISSING'), { component: 'greeter', version: '', state: 'MISSING' });
});

test('members are grouped by labels that tell some of them apart', () => {
  const all = members([
    member('a', { labels: ['site=north', 'serial=1'] }), member('bb', { labels: ['site=south', 'serial=2'] }),
    member('ccc', { labels: ['site=north', 'serial=3'] }), member('dddd'),
  ], [], []);
  assert.deepEqual(groupings(all), ['serial', 'site']);
  assert.deepEqual([...grouped(all, 'site').keys()], ['north', 'south', '']);
  assert.deepEqual([...grouped(all, '').values()].map((group) => group.length), [4]);
});

test('desired stands beside actual', () => {
  const directive = { component: 'greeter', versions: '', on: 'all', 'not followed': '' } as DirectiveRow;
  const rows = [
    { ...difference('a', ''), runs: '1.0.0' }, { ...difference('bb', ''), runs: '1.0.0' },
    difference('ccc', 'not loaded yet'), difference('dddd', 'the node is not heard'),
  ];
  const [one] = directed([directive], rows);
  assert.deepEqual([one?.right, one?.all, one?.unreachable, one?.condition], [2, 3, 1, 'warn']);
  assert.deepEqual([...one?.versions ?? []], [['1.0.0', 2]]);
});

test('a component on fewer nodes than directed is not shown as well', () => {
  const directive = { component: 'greeter', versions: '', on: '3', 'not followed': '' } as DirectiveRow;
  const [one] = directed([directive], [{ ...difference('a', ''), runs: '1.0.0' }]);
  assert.deepEqual([one?.condition, one?.problem], ['warn', '2 of 3 cannot be placed']);
});

test('links are told by either end, once, and never to who is silent', () => {
  const name = (text: string): Partial<MemberRow & NodeRow> => ({ peer: `peer-${text}` });
  const all = members(
    [member('a', name('aaaaaa')), member('bb', name('bbbbbb')), member('ccc', name('cccccc'))],
    [report('a', name('aaaaaa')), report('bb', { ...name('bbbbbb'), status: ['connections: aaaaaa cccccc unknwn'] }),
      report('ccc', { ...name('cccccc'), alive: false })], []);
  const peers = [{ peer: 'peer-bbbbbb', address: '', direction: '', security: '', since: '' }];
  assert.deepEqual(links(all, peers, 'peer-aaaaaa'), [['peer-aaaaaa', 'peer-bbbbbb']]);
});

test('what is wrong with the node is told with its event', () => {
  const data = { time: '', well: false, problems: [{ check: 'disk', problem: 'the disk is full', do: 'empty it' }] };
  assert.equal(entry({ id: '1', kind: 'health', data }).cause, 'the disk is full');
});

test('events are told in sentences, and unknown ones as they are', () => {
  const tell = (kind: string, data: Record<string, unknown>): string => entry({ id: '1', kind, data }).text;
  assert.equal(tell('member', { name: 'attic', alive: false }), 'attic is unreachable');
  assert.equal(tell('component', { component: 'greeter', version: '1.0.0', change: 'LOADED' }),
    'greeter 1.0.0 was loaded');
  assert.equal(tell('weather', { rain: true }), '{"rain":true}');
});
