import assert from 'node:assert/strict';
import { test } from 'node:test';
import { layers } from '../../main/web/graph/layers.ts';

const placed = (graph: Record<string, string[]>): Record<string, string> => Object.fromEntries(
  [...layers(Object.entries(graph).map(([id, parents]) => ({ id, parents })))]
    .map(([id, cell]) => [id, `${cell.column},${cell.row}`]));

test('a fork spreads over rows, a merge follows its longest branch, and another history lies below', () => {
  assert.deepEqual(placed({ a: [], b: ['a'], c: ['a'], d: ['c'], merge: ['b', 'd'], other: ['absent'] }),
    { a: '0,0', b: '1,0', c: '1,1', d: '2,1', merge: '3,0', other: '0,2' });
});

test('a cycle is omitted, and a repeated parent counts once', () => {
  assert.deepEqual(placed({ a: ['b'], b: ['a'], c: [], d: ['c', 'c'] }), { c: '0,0', d: '1,0' });
});

test('10,000 vertices get distinct cells to the right of their parents', () => {
  const vertices = Array.from({ length: 10_000 },
    (_, i) => ({ id: `${i}`, parents: i === 0 ? [] : [`${i >> 1}`, `${Math.max(0, i - 7)}`] }));
  const cells = layers(vertices);
  assert.equal(new Set([...cells.values()].map((cell) => `${cell.column},${cell.row}`)).size, vertices.length);
  const column = (id: string): number => cells.get(id)?.column ?? NaN;
  assert.ok(vertices.every(({ id, parents }) => parents.every((parent) => column(parent) < column(id))));
});
