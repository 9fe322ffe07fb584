export interface Point { x: number; y: number }

/** A group of members, and where in the picture each of them is. */
export interface Disc { centre: Point; radius: number; places: Point[] }

const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));
const GAP = 3.2;

/**
 * Places about one unit apart, from the middle outwards: who comes later moves nobody.
 *
 * @param wide how much wider than high the picture is
 */
export function spiral(count: number, wide = 1): Point[] {
  return Array.from({ length: count }, (_, i) => {
    const radius = Math.sqrt(i);
    return { x: radius * Math.cos(i * GOLDEN_ANGLE) * wide, y: radius * Math.sin(i * GOLDEN_ANGLE) };
  });
}

/** Groups of these sizes beside each other, in their order from the middle outwards; none covers another. */
export function arrange(sizes: number[], wide = 1): Disc[] {
  const discs: Disc[] = [];
  for (const size of sizes) {
    const radius = Math.sqrt(size) + GAP / 2;
    const centre = free(discs, radius, wide);
    const places = spiral(size, wide).map((at) => ({ x: centre.x + at.x, y: centre.y + at.y }));
    discs.push({ centre, radius, places });
  }
  return discs;
}

function free(discs: Disc[], radius: number, wide: number): Point {
  for (let step = 0; ; step++) {
    const distance = 0.35 * Math.sqrt(step) * (discs.length > 0 ? 1 : 0);
    const at = { x: distance * Math.cos(step * GOLDEN_ANGLE) * wide, y: distance * Math.sin(step * GOLDEN_ANGLE) };
    if (discs.every((disc) => apart(disc.centre, at, wide) >= disc.radius + radius)) {
      return at;
    }
  }
}

function apart(a: Point, b: Point, wide: number): number {
  return Math.hypot((a.x - b.x) / wide, a.y - b.y);
}

/** How to draw all places within a box, with room for names at its edges. */
export function fit(places: Point[], width: number, height: number, margin: number): (at: Point) => Point {
  const xs = places.map((at) => at.x);
  const ys = places.map((at) => at.y);
  const [left, right, top, bottom] = [Math.min(...xs), Math.max(...xs), Math.min(...ys), Math.max(...ys)];
  const scale = Math.min(
    (width - 2 * margin) / Math.max(right - left, 1), (height - 2 * margin) / Math.max(bottom - top, 1), MOST);
  return (at) => ({
    x: width / 2 + (at.x - (left + right) / 2) * scale,
    y: height / 2 + (at.y - (top + bottom) / 2) * scale,
  });
}

/** Few members are not drawn far apart. */
const MOST = 90;

/** The nearest in a direction, for the arrow keys; -1 if there is none. */
export function next(places: Point[], from: number, direction: Point): number {
  const start = places[from];
  let best = -1;
  let least = Infinity;
  places.forEach((at, i) => {
    if (!start || i === from) {
      return;
    }
    const [x, y] = [at.x - start.x, at.y - start.y];
    const along = x * direction.x + y * direction.y;
    const aside = Math.abs(x * direction.y) + Math.abs(y * direction.x);
    if (along > aside / 2 && along + 2 * aside < least) {
      least = along + 2 * aside;
      best = i;
    }
  });
  return best;
}
