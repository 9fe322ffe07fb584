import { h } from '../view/dom.ts';

/** A detail page, such as `node`, and its subject. */
export interface Route { page: string; id: string }

export function address({ page, id }: Route): string {
  return `#/${page}/${encodeURIComponent(id.replace(/\p{Surrogate}/gu, '\uFFFD'))}`;
}

/** Any other fragment is a section of the overview. */
export function routeOf(hash: string): Route | undefined {
  const [, page, id] = /^#\/([a-z][a-z0-9-]*)\/(.+)$/.exec(hash) ?? [];
  if (page === undefined || id === undefined) {
    return undefined;
  }
  try {
    return { page, id: decodeURIComponent(id) };
  } catch {
    // A typed address may have a percent sign that encodes nothing.
    return { page, id };
  }
}

export function pageLink(page: string, id: string, text: string): HTMLElement {
  return h('a', { class: 'link', href: address({ page, id }) }, text);
}
