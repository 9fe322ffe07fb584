import { ask } from '../actions/dialog.ts';
import type { Action } from '../actions/dialog.ts';
import { load } from '../actions/load.ts';
import type { Path } from '../api/answers.ts';
import type { Client } from '../api/client.ts';
import { follow } from '../api/events.ts';
import { State } from '../api/state.ts';
import type { SectionDefinition } from '../declared/definition.ts';
import { collect } from '../declared/definition.ts';
import type { Context } from '../declared/section.ts';
import { declared } from '../declared/section.ts';
import type { Member } from '../model/members.ts';
import { members as joined } from '../model/members.ts';
import type { Notice } from '../model/notices.ts';
import { components } from '../sections/components.ts';
import { audit, events } from '../sections/history.ts';
import { NODE_SECTIONS } from '../sections/member.ts';
import { members } from '../sections/members.ts';
import { network } from '../sections/network.ts';
import { node } from '../sections/node.ts';
import { rollouts } from '../sections/rollouts.ts';
import { h } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { button } from '../view/panel.ts';
import { detail } from './detail.ts';
import { Header } from './header.ts';
import { keyboard } from './keyboard.ts';
import { routeOf } from './route.ts';

const POLL_MILLIS = 1000;
const DEFAULT_ORDER = 70;
/** The commands from which members are built. */
const JOINED: Path[] = ['network/members', 'network/nodes', 'network/status'];

const ordered = (sections: Section[]): Section[] =>
  sections.toSorted((a, b) => (a.order ?? DEFAULT_ORDER) - (b.order ?? DEFAULT_ORDER));

/** The overview and the open detail page. A section is drawn when its data changes. */
export class Page {
  private readonly state: State;
  private readonly context: Context;
  private readonly header = new Header(() => this.search());
  private readonly overviewElement = h('main');
  private readonly detailElement = h('main', { hidden: true });
  private readonly problems = h('ul', { class: 'problem' });
  private readonly footer: HTMLElement;
  private readonly builtIn: Section[];
  /** The overview's sections that components declare, by the JSON of their definition. */
  private added = new Map<string, Section>();
  private definitions: SectionDefinition[] = [];
  private views: unknown = null;
  private overview: Section[] = [];
  private detail: { key: string; sections: Section[] } | undefined;
  private readonly drawn = new WeakSet<Section>();
  private readonly changed = new Set<Path>();
  private isLoaded = false;
  private news = false;
  private due = false;
  private members: Member[] = [];

  constructor(private readonly client: Client) {
    const state = this.state = new State(client, (paths) => this.later(paths), () => location.reload());
    const act = (action: Action): void => ask(client, action, () => state.outdate());
    this.context = { client, state, ask: act, changed: () => this.later(new Set(['dashboard/views'])) };
    const graph = network(state, () => this.members, () => this.notices(), act);
    this.builtIn = [
      graph,
      components(state, act),
      rollouts(state),
      members(state, () => this.members, (peer) => {
        graph.choose(peer);
        graph.element.scrollIntoView();
      }),
      node(state), events(state), audit(state),
    ];
    this.footer = h('footer', { id: 'views', class: 'soft' }, this.problems,
      'Components add their own views when they are loaded on this node. ',
      button('Load component…', 'Load a component on this node', () => act(load())));
  }

  start(): void {
    document.body.replaceChildren(this.header.element, this.overviewElement, this.detailElement);
    keyboard(this.header, () => this.visible());
    addEventListener('hashchange', () => this.navigate());
    void this.state.renew(performance.now()).then(() => this.ready());
    setInterval(() => document.hidden || void this.poll(), POLL_MILLIS);
    void follow(this.client, (news) => this.state.receive(news), (live, why) => this.header.connected(live, why));
  }

  /** `data-ready` shows to measurements when the first responses of all sections were drawn. */
  private async ready(): Promise<void> {
    this.isLoaded = true;
    this.draw();
    await this.poll();
    this.draw();
    document.documentElement.dataset.ready = String(Math.round(performance.now()));
  }

  private visible(): Section[] {
    return this.detail?.sections ?? this.overview;
  }

  private async poll(): Promise<void> {
    const now = performance.now();
    await Promise.all([this.state.renew(now), ...this.visible().map((section) => section.poll?.(now))]);
  }

  private search(): void {
    this.visible().forEach((section) => section.search?.(this.header.search.value));
  }

  private notices(): Notice[] {
    const invalid = [...this.problems.children].map((item): Notice =>
      ({ condition: 'warn', text: item.textContent ?? '', detail: '', section: 'views' }));
    return [...this.overview.flatMap((section) => section.notices?.() ?? []), ...invalid];
  }

  private navigate(): void {
    const wasOverview = !this.detail;
    if (!wasOverview || routeOf(location.hash)) {
      // A filter that found the link would hide most of the page behind it.
      this.header.search.value = '';
      this.draw();
      this.search();
      const section = this.detail ? null : document.getElementById(location.hash.slice(1));
      (section ?? document.body).scrollIntoView({ behavior: 'instant' });
      void this.poll();
    }
  }

  private later(paths: Set<Path>): void {
    paths.forEach((path) => this.changed.add(path));
    this.news ||= paths.size === 0;
    if (!this.due) {
      this.due = true;
      requestAnimationFrame(() => this.draw());
    }
  }

  private draw(): void {
    const { state, changed } = this;
    if (JOINED.some((path) => changed.has(path))) {
      this.members = joined(state.rows('network/members'), state.rows('network/nodes'), state.rows('network/status'));
    }
    this.arrangeOverview();
    this.arrangeDetail();
    for (const section of [...this.overview, ...this.detail?.sections ?? []]) {
      section.element.hidden = section.isShown?.() === false;
      const isStale = section.needs.some((path) => changed.has(path)) || (this.news && section.needs.length === 0);
      if (isStale || !this.drawn.has(section)) {
        this.drawn.add(section);
        section.draw();
      }
    }
    this.header.draw(state, this.members, this.overview);
    changed.clear();
    this.due = this.news = false;
  }

  /** Adds and removes the sections of components. The others stay in place, with their focus and sort order. */
  private arrangeOverview(): void {
    const views = this.state.get('dashboard/views');
    if (views === this.views) {
      return;
    }
    this.views = views;
    const reserved = [...this.builtIn.map((section) => section.id), ...NODE_SECTIONS, this.footer.id];
    const { sections, problems } = collect(views ?? [], reserved);
    this.definitions = sections;
    this.problems.replaceChildren(...problems.map((text) => h('li', {}, text)));
    const before = this.added;
    this.added = new Map(sections.filter((one) => one.page === undefined).map((one) => {
      const key = JSON.stringify(one);
      return [key, before.get(key) ?? declared(one, this.context)];
    }));
    before.forEach((section, key) => this.added.has(key) || section.element.remove());
    this.overview = ordered([...this.builtIn, ...this.added.values()]);
    [...this.overview.map((section) => section.element), this.footer].forEach((element, i) => {
      if (this.overviewElement.children[i] !== element) {
        this.overviewElement.insertBefore(element, this.overviewElement.children[i] ?? null);
      }
    });
    this.search();
  }

  private arrangeDetail(): void {
    const route = routeOf(location.hash);
    this.overviewElement.hidden = route !== undefined;
    this.detailElement.hidden = route === undefined;
    if (!route || !this.isLoaded) {
      this.detail = undefined;
      this.detailElement.replaceChildren();
      return;
    }
    const wanted = detail(route, this.definitions, this.context, () => this.members);
    if (wanted.key !== this.detail?.key) {
      this.detail = { key: wanted.key, sections: ordered(wanted.sections()) };
      this.detailElement.replaceChildren(
        h('header', { class: 'detail' }, h('a', { class: 'link soft', href: '#' }, '← Overview'),
          h('h2', {}, wanted.title), wanted.missing && h('p', { class: 'soft' }, wanted.missing)),
        ...this.detail.sections.map((section) => section.element));
    }
  }
}
