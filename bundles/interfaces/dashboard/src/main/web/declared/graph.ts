import type { Link } from '../graph/graph.ts';
import { Graph } from '../graph/graph.ts';
import type { Member } from '../model/members.ts';
import { h } from '../view/dom.ts';
import type { GraphPart } from './definition.ts';
import type { Source } from './source.ts';
import type { Row } from './values.ts';
import { plain, valueOf } from './values.ts';

/** One node for each row, and each link once. A node without links is marked. */
export function graphOf(part: GraphPart, rows: Row[]): { nodes: Member[]; links: Link[] } {
  const links = new Map<string, Link>();
  const nodes = rows.map((row): Member => {
    const name = plain(valueOf(row, part.name));
    const others = [valueOf(row, part.links) ?? []].flat().map(plain);
    others.map((other): Link => (name < other ? [name, other] : [other, name]))
      .forEach((link) => links.set(JSON.stringify(link), link));
    return {
      peer: name, name, access: '', roles: [], issued: '', running: [], status: [], why: '',
      labels: new Map(part.group ? [[part.group, plain(valueOf(row, part.group))]] : []),
      condition: others.length === 0 && rows.length > 1 ? 'warn' : 'well',
    };
  });
  return { nodes, links: [...links.values()] };
}

export function graphView(part: GraphPart, source: Source): { element: HTMLElement; draw(): void } {
  const graph = new Graph(() => undefined);
  const element = h('div', { class: 'canvas' }, graph.element);
  return {
    element,
    draw: () => {
      const { nodes, links } = graphOf(part, source.rows());
      element.hidden = nodes.length === 0;
      graph.update(nodes, links, part.group ?? '');
    },
  };
}
