import type { Member } from '../model/members.ts';
import { grouped } from '../model/members.ts';
import { svg } from '../view/dom.ts';
import { brief } from '../view/words.ts';
import { arrange, fit, next } from './layout.ts';
import type { Disc, Point } from './layout.ts';

/** Two members that are connected, by their peer ids. */
export type Link = [string, string];

const NAMED = 60;
/** More links than this say nothing when all are drawn: then only those of the chosen member are. */
const DRAWN = 400;
const KEYS: Record<string, Point> = {
  ArrowLeft: { x: -1, y: 0 }, ArrowRight: { x: 1, y: 0 }, ArrowUp: { x: 0, y: -1 }, ArrowDown: { x: 0, y: 1 },
};

/** The members of the network and their connections. One can be chosen, by pointer or arrow keys. */
export class Graph {
  private readonly links = svg('path', { class: 'links' });
  private readonly own = svg('path', { class: 'links own' });
  private readonly names = svg('g', { class: 'groups' });
  private readonly nodes = svg('g');
  private readonly shapes = new Map<string, SVGGElement>();
  private places = new Map<string, Point>();
  private members: Member[] = [];
  private connected: Link[] = [];
  private label = '';
  private chosen = '';
  private pointed = '';
  readonly element = svg('svg', {
    class: 'graph', tabindex: 0, role: 'application',
    'aria-label': 'Members of the network. Use the arrow keys to select one.',
    keydown: (event) => this.key(event as KeyboardEvent),
    click: (event) => this.choose(peerAt(event)),
    pointerover: (event) => this.point(peerAt(event)),
    pointerleave: () => this.point(''),
  }, this.links, this.own, this.names, this.nodes);

  constructor(private readonly tell: (peer: string) => void) {
    new ResizeObserver(() => this.draw()).observe(this.element);
  }

  update(members: Member[], links: Link[], label: string): void {
    if (members !== this.members || label !== this.label || links.join() !== this.connected.join()) {
      [this.members, this.connected, this.label] = [members, links, label];
      this.draw();
    }
  }

  choose(peer: string): void {
    this.chosen = peer;
    this.mark();
    this.tell(peer);
  }

  private point(peer: string): void {
    this.pointed = peer;
    this.mark();
  }

  private key(event: KeyboardEvent): void {
    const direction = KEYS[event.key];
    if (direction && this.members.length > 0) {
      event.preventDefault();
      const peers = [...this.places.keys()];
      const from = peers.indexOf(this.chosen);
      const to = from < 0 ? 0 : next([...this.places.values()], from, direction);
      this.choose(peers[to] ?? this.chosen);
    }
  }

  private draw(): void {
    const { width, height } = this.element.getBoundingClientRect();
    if (width === 0 || this.members.length === 0) {
      this.nodes.replaceChildren();
      this.shapes.clear();
      return;
    }
    this.element.setAttribute('viewBox', `0 0 ${width} ${height}`);
    const groups = grouped(this.members, this.label);
    const wide = Math.min(2, Math.max(1, width / height - 0.2));
    const discs = arrange([...groups.values()].map((group) => group.length), wide);
    const put = fit(
      discs.flatMap((disc) => disc.places), width, height, this.members.length > NAMED ? 22 : 44);
    this.places = new Map([...groups.values()].flatMap((group, i) =>
      group.map((member, j): [string, Point] => [member.peer, put(disc(discs, i).places[j] as Point)])));
    this.nameGroups([...groups.keys()], discs, put);
    const space = Math.sqrt((width * height) / this.members.length);
    const radius = Math.min(10, Math.max(2.2, space / 6));
    this.members.forEach((member) => this.shape(member, radius));
    const there = new Set(this.members.map((member) => member.peer));
    this.shapes.forEach((shape, peer) => {
      if (!there.has(peer)) {
        shape.remove();
        this.shapes.delete(peer);
      }
    });
    this.links.setAttribute('d', this.connected.length > DRAWN ? '' : this.path(this.connected));
    this.mark();
  }

  private nameGroups(names: string[], discs: Disc[], put: (at: Point) => Point): void {
    this.names.replaceChildren(...(names.length < 2 ? [] : names.map((name, i) => {
      const { centre, radius } = disc(discs, i);
      const at = put({ x: centre.x, y: centre.y - radius + 0.7 });
      return svg('text', { x: at.x, y: Math.max(12, at.y) }, name || `no ${this.label}`);
    })));
  }

  private shape(member: Member, radius: number): void {
    const at = this.places.get(member.peer) as Point;
    let shape = this.shapes.get(member.peer);
    if (!shape) {
      shape = svg('g', { 'data-peer': member.peer }, svg('circle'), svg('text'));
      this.shapes.set(member.peer, shape);
      this.nodes.append(shape);
    }
    const size = radius * (member.roles.includes('sclerotium') ? 1.25 : member.roles.includes('rhizomorph') ? 1 : 0.8);
    const [circle, text] = [...shape.children] as [Element, Element];
    shape.setAttribute('class', `node ${member.condition}`);
    shape.setAttribute('transform', `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`);
    circle.setAttribute('r', size.toFixed(1));
    text.setAttribute('y', (size + 15).toFixed(1));
    const name = this.members.length <= NAMED ? member.name : '';
    if (text.textContent !== name) {
      text.textContent = name;
    }
  }

  private mark(): void {
    const shown = this.pointed || this.chosen;
    this.shapes.forEach((shape, peer) => {
      shape.classList.toggle('chosen', peer === this.chosen);
      shape.classList.toggle('pointed', peer === this.pointed);
    });
    this.own.setAttribute('d', shown ? this.path(this.connected.filter((link) => link.includes(shown))) : '');
    const member = this.members.find((one) => one.peer === shown);
    if (this.members.length > NAMED && member) {
      const text = this.shapes.get(shown)?.lastElementChild;
      this.nodes.querySelectorAll('text').forEach((other) => other !== text && (other.textContent = ''));
      if (text) {
        text.textContent = member.name || brief(shown);
        // Above all others.
        text.parentElement?.nextSibling && this.nodes.append(text.parentElement);
      }
    }
  }

  /** Links bend a little, so that one can follow each. */
  private path(links: Link[]): string {
    return links.map(([from, to]) => {
      const [a, b] = [this.places.get(from), this.places.get(to)];
      if (!a || !b) {
        return '';
      }
      const [x, y] = [(a.x + b.x) / 2 + (b.y - a.y) * 0.08, (a.y + b.y) / 2 - (b.x - a.x) * 0.08];
      return [`M${a.x.toFixed(1)}`, a.y.toFixed(1), `Q${x.toFixed(1)}`, y.toFixed(1), b.x.toFixed(1), b.y.toFixed(1)]
        .join(' ');
    }).join('');
  }
}

function disc(discs: Disc[], i: number): Disc {
  return discs[i] as Disc;
}

function peerAt(event: Event): string {
  return (event.target as Element).closest('[data-peer]')?.getAttribute('data-peer') ?? '';
}
