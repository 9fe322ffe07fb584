import assert from 'node:assert/strict';
import { test } from 'node:test';
import { arrange, fit, next, spiral } from '../../main/web/graph/layout.ts';

const apart = (a: { x: number; y: number }, b: { x: number; y: number }): number => Math.hypot(a.x - b.x, a.y - b.y);

test('who comes later moves nobody', () => {
  assert.deepEqual(spiral(50).slice(0, 20), spiral(20));
});

test('no two of a thousand members cover each other', () => {
  const places = spiral(1000);
  const least = Math.min(...places.map((at, i) => Math.min(...places.slice(i + 1).map((other) => apart(at, other)))));
  assert.ok(least > 0.8, `${least}`);
});

test('groups stay apart', () => {
  const discs = arrange([300, 200, 40, 7, 1]);
  discs.forEach((disc, i) => discs.slice(i + 1).forEach((other) => {
    const least = Math.min(...disc.places.flatMap((at) => other.places.map((to) => apart(at, to))));
    assert.ok(least > 1, `${i}: ${least}`);
  }));
});

test('all places are within the box', () => {
  const places = spiral(1000);
  const put = fit(places, 400, 300, 20);
  places.map(put).forEach(({ x, y }) => assert.ok(x >= 19 && x <= 381 && y >= 19 && y <= 281));
});

test('arrow keys go to the nearest in their direction, and nowhere at the edge', () => {
  const places = [{ x: 0, y: 0 }, { x: 1, y: 0 }, { x: 5, y: 0 }, { x: 0, y: 3 }];
  assert.equal(next(places, 0, { x: 1, y: 0 }), 1);
  assert.equal(next(places, 0, { x: 0, y: 1 }), 3);
  assert.equal(next(places, 0, { x: -1, y: 0 }), -1);
});
