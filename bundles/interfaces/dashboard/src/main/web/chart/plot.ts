// The only module that uses uPlot. The page loads it with the first chart that has data.
/// <reference path="./styles.d.ts" />
import uPlot from 'uplot';
import { theme } from '../page/theme.ts';
import type { Scale, Tick } from './axes.ts';
import { timeTicks, valueTicks } from './axes.ts';
import type { Stroke } from './colours.ts';
import type { Line, Lines } from './lines.ts';
import { extent } from './lines.ts';
import './plot.css';

const PIXELS_FOR_A_TIME = 70;
const PIXELS_FOR_A_CHARACTER = 6.5;

/** What a plot draws. `hidden` has the names of the lines that the user turned off. */
export interface Drawing { data: Lines; strokes: Stroke[]; hidden: ReadonlySet<string> }

const visible = new Set<Plot>();
theme.watch(() => [...visible].forEach((plot) => plot.restyle()));

/** Lines on a canvas that fills an element. It holds no listener of the window while the element is not shown. */
export class Plot {
  private chart: uPlot | undefined;
  /** What uPlot cannot change in an existing chart. */
  private shape = '';
  private ticks: Tick[] = [];

  /** @param pointed receives the index of the time under the cursor */
  constructor(
    private readonly element: HTMLElement, private readonly scale: Scale, private drawing: Drawing,
    private readonly pointed: (index: number | undefined) => void,
  ) {
    new ResizeObserver(() => this.draw(this.drawing)).observe(element);
  }

  draw(drawing: Drawing): void {
    this.drawing = drawing;
    const { data: { times, lines }, strokes, hidden } = drawing;
    const { clientWidth: width, clientHeight: height } = this.element;
    const shown = lines.map((line) => !hidden.has(line.name));
    const shape = JSON.stringify([width, height, strokes, shown]);
    const values = lines.map((line) =>
      line.values.map((one) => (one === undefined || Number.isFinite(one) ? one : null)));
    this.ticks = valueTicks(extent(lines.filter((_, i) => shown[i])), this.scale);
    if (this.chart && shape === this.shape) {
      this.chart.setData([times, ...values]);
      return;
    }
    this.shape = shape;
    this.chart?.destroy();
    this.chart = undefined;
    visible.delete(this);
    if (width > 0) {
      this.chart = new uPlot(this.options(width, height, shown), [times, ...values], this.element);
      visible.add(this);
    }
  }

  restyle(): void {
    this.shape = '';
    this.draw(this.drawing);
  }

  /** Moves the cursor to the time with this index, or hides it. */
  point(index: number | undefined): void {
    const time = this.drawing.data.times[index ?? -1];
    this.chart?.setCursor({ left: time === undefined ? -10 : this.chart.valToPos(time, 'x'), top: 0 }, false);
  }

  private options(width: number, height: number, shown: boolean[]): uPlot.Options {
    const style = getComputedStyle(this.element);
    const axis: uPlot.Axis = {
      stroke: style.color, font: `11px ${style.fontFamily}`, gap: 6, ticks: { show: false },
      grid: { stroke: style.borderTopColor, width: 1 },
    };
    const times = (): Tick[] => timeTicks(this.drawing.data.start, this.drawing.data.end, width / PIXELS_FOR_A_TIME);
    return {
      width, height, padding: [8, 16, 0, 0], legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false }, points: { size: 7 } },
      hooks: { setCursor: [(chart) => this.pointed(chart.cursor.idx ?? undefined)] },
      scales: {
        x: { time: false, range: () => [this.drawing.data.start, this.drawing.data.end] },
        y: { range: () => [this.ticks[0]?.at ?? 0, this.ticks.at(-1)?.at ?? 1] },
      },
      axes: [{
        ...axis, size: 22, grid: { show: false },
        splits: () => times().map((tick) => tick.at), values: () => times().map((tick) => tick.text),
      }, {
        ...axis, size: () => 10 + PIXELS_FOR_A_CHARACTER * Math.max(...this.ticks.map((tick) => tick.text.length)),
        splits: () => this.ticks.map((tick) => tick.at), values: () => this.ticks.map((tick) => tick.text),
      }],
      series: [{}, ...this.drawing.strokes.map(({ light, dark, dashed }, i): uPlot.Series => {
        const stroke = theme.isDark() ? dark : light;
        return {
          stroke, show: shown[i], width: 1.6, dash: dashed ? [5, 5] : [], pxAlign: 0,
          points: { show: false, size: 4, fill: stroke, filter: () => isolated(this.drawing.data.lines[i]) },
        };
      })],
    };
  }
}

/** The samples between two gaps, which no line would show. */
function isolated(line: Line | undefined): number[] {
  const samples = [...line?.values.entries() ?? []].filter(([, value]) => value !== undefined);
  const isDrawn = (i: number): boolean => Number.isFinite(samples[i]?.[1]);
  return samples.filter((_, i) => isDrawn(i) && !isDrawn(i - 1) && !isDrawn(i + 1)).map(([index]) => index);
}
