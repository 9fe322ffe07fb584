type Child = Node | string | number | false | null | undefined;
type Attributes = Record<string, string | number | boolean | undefined | ((event: Event) => void)>;

const SVG = 'http://www.w3.org/2000/svg';

/** Creates an element. Strings become text nodes: nothing on this page is parsed as HTML. */
export function h<T extends keyof HTMLElementTagNameMap>(
  tag: T, attributes: Attributes = {}, ...children: Child[]
): HTMLElementTagNameMap[T] {
  return fill(document.createElement(tag), attributes, children);
}

export function svg<T extends keyof SVGElementTagNameMap>(
  tag: T, attributes: Attributes = {}, ...children: Child[]
): SVGElementTagNameMap[T] {
  return fill(document.createElementNS(SVG, tag) as SVGElementTagNameMap[T], attributes, children);
}

function fill<E extends Element>(element: E, attributes: Attributes, children: Child[]): E {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      element.addEventListener(name, value);
    } else if (value === true) {
      element.setAttribute(name, '');
    } else if (value !== false && value !== undefined) {
      element.setAttribute(name, String(value));
    }
  }
  element.append(...children.filter((child) => child !== false && child !== null && child !== undefined)
    .map((child) => (typeof child === 'number' ? String(child) : child as Node | string)));
  return element;
}

/** A state in colour and words; the colour alone says nothing. */
export function mark(state: 'well' | 'busy' | 'warn' | 'bad' | 'idle', text: string): HTMLElement {
  return h('span', { class: `mark ${state}` }, text);
}

export function meter(part: number, all: number, look: string): HTMLElement {
  return h('progress', { class: look, max: Math.max(all, 1), value: part, 'aria-hidden': 'true' });
}

/** A list that wraps between its items, and not at the hyphens within them. */
export function names(all: string[], most: number, item: (name: string) => Node | string = String): HTMLElement {
  const first = all.slice(0, most);
  return h('span', {},
    ...first.flatMap((name, i) => [h('span', { class: 'name' }, item(name), i < first.length - 1 && ','), ' ']),
    all.length > most && `and ${(all.length - most).toLocaleString()} more`);
}
