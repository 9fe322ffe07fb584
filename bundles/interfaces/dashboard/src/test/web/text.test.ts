import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandLine, given } from '../../main/web/actions/call.ts';
import { EventReader } from '../../main/web/api/events.ts';
import { csv } from '../../main/web/view/download.ts';
import { bytes, some, time } from '../../main/web/view/words.ts';

test('events are read in whatever pieces they come', () => {
  const text = 'id: x-1\n\nid: x-2\nevent: member\ndata: {"name":"a: b"}\n\nid: x-3\n\n';
  for (const size of [1, 7, text.length]) {
    const reader = new EventReader();
    const events = [];
    for (let at = 0; at < text.length; at += size) {
      events.push(...reader.read(text.slice(at, at + size)));
    }
    assert.deepEqual(events, [{ id: 'x-2', kind: 'member', data: { name: 'a: b' } }]);
    assert.equal(reader.last, 'x-3');
  }
});

test('CSV has a column for each field, with whole values', () => {
  const rows = [{ name: 'a,b', said: 'say "x"', bytes: 1536, nodes: ['a', 'b'] },
    { name: null, bytes: -0.125, up: true }];
  assert.equal(csv(rows), 'name,said,bytes,nodes,up\r\n"a,b","say ""x""",1536,"a, b",\r\n,,-0.125,,true\r\n');
});

test('CSV contains no formula', () => {
  const cells = ['=1+1', '+1', '-1+1', '@SUM(A1)', ' =1', '\t=1', '＝1', 'a;=1', ['=1', 'b'], 'site=north']
    .map((a) => csv([{ a }]).slice('a\r\n'.length, -2));
  assert.deepEqual(cells,
    ["'=1+1", "'+1", "'-1+1", "'@SUM(A1)", "' =1", '"\t\'=1"', "'＝1", '"a;\'=1"', '"\'=1, b"', 'site=north']);
  assert.equal(csv([{ '=A1': 1 }]), "'=A1\r\n1\r\n");
});

test('a command line is one that a shell takes literally', () => {
  const call = { path: 'network/direct', words: ['greeter@[1,2)'], options: { on: 'all', force: true, set: "a=it's" } };
  assert.equal(commandLine(call),
    "mycelium network direct 'greeter@[1,2)' --on all --force --set 'a=it'\\''s'");
  assert.deepEqual(given({ on: 'all', roles: '', labels: undefined }), { on: 'all' });
});

test('numbers, times and lists are short', () => {
  assert.deepEqual([0, 1023, 1536, 5 * 2 ** 30, 2 ** 34].map(bytes), ['0 B', '1023 B', '1.5 KiB', '5.0 GiB', '16 GiB']);
  assert.equal(some(['a', 'b', 'c', 'd', 'e']), 'a, b, c and 2 more');
  assert.equal(time('no time'), 'no time');
  assert.match(time('2026-01-31T12:00:00Z', new Date('2026-02-01T12:00:00Z')), /^2026-01-31 \d\d:00:00$/);
});
