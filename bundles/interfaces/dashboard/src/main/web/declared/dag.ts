import type { Cell } from '../graph/layers.ts';
import { layers } from '../graph/layers.ts';
import { address } from '../page/route.ts';
import { svg } from '../view/dom.ts';
import type { DagPart } from './definition.ts';
import type { Row } from './values.ts';
import { fill, passes, plain, valueOf } from './values.ts';

const BOX = { width: 190, height: 42 };
const STEP = { x: 230, y: 54 };
const MARGIN = 16;
const CHARACTERS = 27;

const left = (cell: Cell): number => MARGIN + cell.column * STEP.x;
const top = (cell: Cell): number => MARGIN + cell.row * STEP.y;

function shortened(text: string): string {
  const characters = [...text];
  return characters.length > CHARACTERS ? `${characters.slice(0, CHARACTERS - 1).join('')}…` : text;
}

function edge(from: Cell, to: Cell): string {
  const [x1, y1, x2, y2] = [left(from) + BOX.width, top(from) + BOX.height / 2, left(to), top(to) + BOX.height / 2];
  const middle = (x1 + x2) / 2;
  return `M${x1} ${y1}C${middle} ${y1} ${middle} ${y2} ${x2} ${y2}m-6 -4l6 4l-6 4`;
}

/** Draws rows as boxes, with an arrow from each parent. The row whose id is `current` is highlighted. */
export function drawDag(part: DagPart, rows: Row[], current: string): SVGSVGElement {
  const vertices = rows.map((row) =>
    ({ row, id: plain(valueOf(row, part.id)), parents: [valueOf(row, part.parents)].flat().map(plain) }));
  const cells = layers(vertices);
  const edges: string[] = [];
  const boxes = vertices.flatMap(({ row, id, parents }) => {
    const cell = cells.get(id);
    if (!cell) {
      return [];
    }
    edges.push(...parents.flatMap((parent) => cells.get(parent) ?? []).map((from) => edge(from, cell)));
    const [label, detail] = [fill(part.label, row), fill(part.detail ?? '', row)];
    const look = [id === current && 'current', part.warn && passes(part.warn, row) && 'warn'].filter(Boolean).join(' ');
    return svg('a', {
      class: look, href: part.link && address({ page: part.link, id }),
      transform: `translate(${left(cell)} ${top(cell)})`,
    }, svg('title', {}, `${label}\n${detail}\n${id}`), svg('rect', { ...BOX, rx: 6 }),
    svg('text', { x: 10, y: 17 }, shortened(label)), svg('text', { x: 10, y: 33, class: 'detail' }, shortened(detail)));
  });
  const extent = (of: (cell: Cell) => number): number =>
    [...cells.values()].reduce((most, cell) => Math.max(most, of(cell)), 0) + MARGIN;
  return svg('svg', { width: extent(left) + BOX.width, height: extent(top) + BOX.height },
    svg('path', { d: edges.join('') }), ...boxes);
}
