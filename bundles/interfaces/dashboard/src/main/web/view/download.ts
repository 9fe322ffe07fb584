import { plain, valueOf } from '../declared/values.ts';
import { h } from './dom.ts';

/** Downloads a text as a file. */
export function download(name: string, type: string, text: string): void {
  const address = URL.createObjectURL(new Blob([text], { type }));
  h('a', { href: address, download: name }).click();
  URL.revokeObjectURL(address);
}

/** Records as RFC 4180 CSV, with a column for each field. Values are not rounded or shortened. */
export function csv(records: Record<string, unknown>[]): string {
  const fields = [...new Set(records.flatMap((record) => Object.keys(record)))];
  return csvLines([fields, ...records.map((record) => fields.map((field) => valueOf(record, field)))]);
}

export function csvLines(lines: unknown[][]): string {
  return lines.map((line) => `${line.map(cell).join(',')}\r\n`).join('');
}

/** Where a spreadsheet may find a formula: at the start, or after what some locales use as a separator. */
const FORMULA = /(^|[;\t\r\n])(?=[ "]*[=+\-@＝＋－＠])/g;

/** An apostrophe keeps a spreadsheet from running a text, which any member may have written. */
function cell(value: unknown): string {
  const safe = typeof value === 'number' ? String(value) : plain(value).replace(FORMULA, "$1'");
  return /[",;\t\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

const DRAWN = ['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'opacity', 'font-family', 'font-size',
  'font-weight', 'text-anchor'];

/** A drawing as a file of its own: it looks as it does now, without the page's style sheet. */
export function picture(drawing: SVGSVGElement): string {
  const copy = drawing.cloneNode(true) as SVGSVGElement;
  const originals = drawing.querySelectorAll('*');
  copy.querySelectorAll('*').forEach((element, i) => {
    const style = getComputedStyle(originals[i] as Element);
    DRAWN.forEach((name) => element.setAttribute(name, style.getPropertyValue(name)));
    element.removeAttribute('class');
  });
  copy.removeAttribute('class');
  copy.setAttribute('xmlns', 'http://www.w3.org/2000/svg');
  return new XMLSerializer().serializeToString(copy);
}
