import { svg } from '../view/dom.ts';
import { csvLines } from '../view/download.ts';
import type { Scale } from './axes.ts';
import { amount, timeTicks, valueTicks } from './axes.ts';
import { strokes } from './colours.ts';
import type { Line, Lines } from './lines.ts';
import { extent } from './lines.ts';

const [WIDTH, LEFT, RIGHT, TOP, BOTTOM, LINE] = [900, 90, 860, 60, 340, 18];
const CHARACTERS = 100;
const GRID = '#dfe2db';

/** A row for each time and a column for each series. A gap is an empty cell. */
export function chartCsv({ times, lines }: Lines): string {
  const cell = (value: Line['values'][number]): unknown =>
    (typeof value === 'number' && !Number.isFinite(value) ? amount(value) : value);
  return csvLines([['time', ...lines.map((line) => line.name)],
    ...times.map((time, i) => [new Date(time).toISOString(), ...lines.map((line) => cell(line.values[i]))])]);
}

/** The path of a line. With round caps, the segment of no length shows a single sample as a dot. */
export function path(line: Line, x: (index: number) => number, y: (value: number) => number): string {
  let drawing = false;
  return line.values.map((value, i) => {
    if (value === undefined) {
      return '';
    }
    const joined = drawing;
    drawing = Number.isFinite(value);
    const point = `${x(i).toFixed(1)} ${y(value ?? 0).toFixed(1)}`;
    return !drawing ? '' : joined ? `L${point}` : `M${point}h0`;
  }).join('');
}

/** A text that is too long for the picture is whole in its tooltip. */
function text(x: number, y: number, content: string, attributes: Record<string, string | number> = {}): SVGElement {
  const characters = [...content];
  return svg('text', { x, y, ...attributes }, characters.slice(0, CHARACTERS).join(''),
    ...(characters.length > CHARACTERS ? ['…', svg('title', {}, content)] : []));
}

/** The chart as a file of its own, in the light theme, with axes and a legend. */
export function chartSvg(title: string, { start, end, times, lines, notes }: Lines, scale: Scale): string {
  const ticks = valueTicks(extent(lines), scale);
  const [low, high] = [ticks[0]?.at ?? 0, ticks.at(-1)?.at ?? 1];
  const x = (time: number): number => LEFT + (RIGHT - LEFT) * (time - start) / (end - start);
  const y = (value: number): number => BOTTOM - (BOTTOM - TOP) * ((value - low) / (high - low));
  const row = (i: number): number => BOTTOM + (i + 3) * LINE;
  const height = row(lines.length + notes.length);
  const looks = strokes(lines.map((line) => line.name));
  const local = (time: number): string => new Date(time).toLocaleString('sv-SE');
  return new XMLSerializer().serializeToString(svg('svg', {
    viewBox: `0 0 ${WIDTH} ${height}`, width: WIDTH, height, role: 'img', fill: '#1b1f1c',
    'font-family': 'sans-serif', 'font-size': 12,
  },
  svg('title', {}, title), svg('rect', { width: '100%', height: '100%', fill: '#fff' }),
  text(LEFT, 24, title, { 'font-size': 14, 'font-weight': 'bold' }),
  text(LEFT, 42, `${local(start)} to ${local(end)} ${Intl.DateTimeFormat().resolvedOptions().timeZone}`),
  ...ticks.flatMap((tick) => [svg('path', { d: `M${LEFT} ${y(tick.at)}H${RIGHT}`, stroke: GRID }),
    text(LEFT - 8, y(tick.at) + 4, tick.text, { 'text-anchor': 'end' })]),
  ...timeTicks(start, end, 8).flatMap((tick) => [svg('path', { d: `M${x(tick.at)} ${TOP}V${BOTTOM}`, stroke: GRID }),
    text(x(tick.at), BOTTOM + LINE, tick.text, { 'text-anchor': 'middle' })]),
  ...lines.flatMap((line, i) => [svg('g', {
    fill: 'none', stroke: looks[i]?.light, 'stroke-dasharray': looks[i]?.dashed && '4 5', 'stroke-width': 2,
    'stroke-linecap': 'round', 'stroke-linejoin': 'round',
  }, svg('path', { d: path(line, (index) => x(times[index] ?? 0), y) }),
  svg('path', { d: `M${LEFT} ${row(i) - 4}h22` })),
  text(LEFT + 30, row(i), line.name)]),
  ...notes.map((note, i) => text(LEFT, row(lines.length + i), note, { fill: '#a86200' }))));
}
