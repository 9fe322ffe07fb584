import { h } from '../view/dom.ts';
import { download } from '../view/download.ts';
import { button } from '../view/panel.ts';
import { time } from '../view/words.ts';
import type { Scale } from './axes.ts';
import { amount } from './axes.ts';
import type { Stroke } from './colours.ts';
import { strokes } from './colours.ts';
import { chartCsv, chartSvg } from './files.ts';
import type { Lines } from './lines.ts';
import { extent, lastIndex, linesOf } from './lines.ts';
import type { Plot } from './plot.ts';

const clock = (millis = 0): string => time(new Date(millis).toISOString());

/** The text alternative of a chart. */
export function summary(title: string, { start, end, times, lines }: Lines, unit?: string): string {
  return [`${title}, from ${clock(start)} to ${clock(end)}.`, ...lines.map((line) => {
    const [low, high] = extent([line]);
    const last = lastIndex(line);
    const range = low > high ? 'no finite value' : `${amount(low, unit)} to ${amount(high, unit)}`;
    return `${line.name}: ${range}, last ${amount(line.values[last] ?? NaN, unit)} at ${clock(times[last])}.`;
  })].join(' ');
}

/** One chart with its title, legend, notes and downloads. The legend shows the last values, or those at the cursor. */
export class Figure {
  private readonly canvas = h('div', {
    class: 'plot', role: 'img', tabindex: 0, 'aria-keyshortcuts': 'ArrowLeft ArrowRight Home End Escape',
    keydown: (event) => this.press(event as KeyboardEvent), blur: () => this.move(undefined),
  });
  private readonly at = h('span', { class: 'soft' });
  private readonly legend = h('div', { class: 'keys' });
  private readonly spoken = h('p', { class: 'spoken', role: 'status' });
  private readonly notes = h('p', { class: 'notes' });
  private readonly blank = h('p', { class: 'blank' });
  private readonly tools: HTMLElement;
  private readonly hidden = new Set<string>();
  private data = linesOf({});
  private strokes: Stroke[] = [];
  private named = '';
  private values: HTMLElement[] = [];
  private cursor: number | undefined;
  private plot: Plot | undefined;
  readonly element: HTMLElement;

  constructor(private readonly title: string, private readonly scale: Scale) {
    const file = title.toLowerCase().replace(/\W+/g, '-').replace(/^-|-$/g, '').slice(0, 60) || 'chart';
    this.tools = h('div', { class: 'tools' },
      button('CSV', `Download ${title} as CSV`,
        () => download(`${file}.csv`, 'text/csv', chartCsv(this.shown())), 'quiet'),
      button('SVG', `Download ${title} as SVG`,
        () => download(`${file}.svg`, 'image/svg+xml', chartSvg(title, this.shown(), scale)), 'quiet'));
    this.element = h('figure', { class: 'chart' }, h('figcaption', {}, h('h3', { title }, title), this.at, this.tools),
      this.blank, this.canvas, this.legend, this.notes, this.spoken);
  }

  /** @param empty the text in place of a chart without series */
  update(data: Lines, empty: string): void {
    this.data = data;
    this.blank.textContent = empty;
    this.blank.hidden = data.lines.length > 0;
    this.canvas.hidden = this.tools.hidden = data.lines.length === 0;
    this.canvas.setAttribute('aria-label', summary(this.title, data, this.scale.unit));
    this.notes.textContent = data.notes.join(' ');
    this.arrangeLegend();
    this.read(undefined);
    this.draw();
  }

  private shown(): Lines {
    return { ...this.data, lines: this.data.lines.filter((line) => !this.hidden.has(line.name)) };
  }

  /** Its buttons stay while the series are the same, and so does the focus. */
  private arrangeLegend(): void {
    const names = this.data.lines.map((line) => line.name);
    if (JSON.stringify(names) === this.named) {
      return;
    }
    this.named = JSON.stringify(names);
    this.strokes = strokes(names);
    this.values = names.map(() => h('span', { class: 'value' }));
    this.legend.replaceChildren(...this.strokes.map(({ light, dark, dashed }, i) => {
      const name = names[i] ?? '';
      const swatch = h('i', { class: dashed && 'dashed' });
      swatch.style.color = `light-dark(${light}, ${dark})`;
      const key = h('button', { type: 'button', title: name, 'aria-pressed': String(!this.hidden.has(name)) },
        swatch, h('bdi', {}, name), ' ', this.values[i]);
      key.addEventListener('click', () => {
        const wasHidden = this.hidden.delete(name);
        if (!wasHidden) {
          this.hidden.add(name);
        }
        key.setAttribute('aria-pressed', String(wasHidden));
        this.draw();
      });
      return key;
    }));
  }

  private read(index: number | undefined): void {
    const { times, lines, start, end } = this.data;
    this.cursor = index;
    this.at.textContent = index === undefined ? '' : clock(times[index]);
    lines.forEach((line, i) => {
      const at = index ?? lastIndex(line);
      const value = line.values[at];
      const text = typeof value === 'number' ? amount(value, this.scale.unit, 3 + Number(index !== undefined)) : '–';
      // An old value is not to pass for the present one.
      const hasEnded = index === undefined && at >= 0 && end - (times[at] ?? end) > (end - start) / 100;
      this.values[i]?.replaceChildren(text, ...(hasEnded ? [h('small', {}, ` until ${clock(times[at])}`)] : []));
    });
  }

  private draw(): void {
    if (this.data.lines.length === 0) {
      return;
    }
    import('./plot.ts').then(({ Plot }) => {
      const drawing = { data: this.data, strokes: this.strokes, hidden: this.hidden };
      this.plot ??= new Plot(this.canvas, this.scale, drawing, (index) => this.read(index));
      this.plot.draw(drawing);
    }).catch((error: Error) => {
      this.notes.textContent = `Cannot draw the chart: ${error.message}. Reload the page.`;
      this.notes.hidden = false;
    });
  }

  private press(event: KeyboardEvent): void {
    const last = this.data.times.length - 1;
    const stride = event.shiftKey ? 10 : 1;
    const to = new Map([
      ['ArrowLeft', this.cursor === undefined ? last : Math.max(0, this.cursor - stride)],
      ['ArrowRight', Math.min(last, (this.cursor ?? last) + stride)],
      ['Home', 0], ['End', last], ['Escape', undefined],
    ]);
    if (to.has(event.key) && !event.altKey && !event.metaKey) {
      event.preventDefault();
      this.move(to.get(event.key));
      this.spoken.textContent = [this.at, ...this.legend.children].map((one) => one.textContent).join(', ');
    }
  }

  private move(index: number | undefined): void {
    this.plot?.point(index);
    this.read(index);
  }
}
