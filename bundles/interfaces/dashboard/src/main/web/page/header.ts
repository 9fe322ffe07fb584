import type { State } from '../api/state.ts';
import { directed } from '../model/components.ts';
import type { Condition, Member } from '../model/members.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { button } from '../view/panel.ts';
import { forget } from './token.ts';
import { theme } from './theme.ts';

/** The name and the state of the network, and the links to the sections of the overview. */
export class Header {
  private readonly name = h('h1', {}, 'Mycelium');
  private readonly figures = h('div', { class: 'figures' });
  private readonly live = h('span', { class: 'live', role: 'status' });
  private readonly links = h('nav', { 'aria-label': 'Sections' });
  private linked = '';
  readonly search = h('input', {
    type: 'search', placeholder: 'Filter  /', 'aria-label': 'Filter all tables',
    input: () => this.find(),
  });
  readonly element: HTMLElement;

  constructor(private readonly find: () => void) {
    this.element = h('header', { class: 'page' },
      h('div', { class: 'line' }, this.name, this.figures, this.live, this.search,
        button('Theme', 'Dark or light (t)', theme.turn, 'quiet'),
        button('Sign out', 'Forget the token', () => {
          forget();
          location.reload();
        }, 'quiet')),
      this.links);
  }

  connected(live: boolean, why: string): void {
    this.live.replaceChildren(mark(live ? 'well' : 'bad', live ? 'live' : 'offline'));
    this.live.title = why;
  }

  draw(state: State, members: Member[], sections: Section[]): void {
    const name = String(state.get('node/status')?.network ?? '') || 'Mycelium';
    this.name.textContent = name;
    const alive = members.filter((member) => member.condition !== 'bad').length;
    const all = directed(state.rows('network/directives'), state.rows('network/status'));
    const right = all.filter((one) => one.condition === 'well').length;
    const figures: [string, number, number, Condition][] = [
      ['members reachable', alive, members.length, 'bad'], ['components ready', right, all.length, 'warn'],
    ];
    this.figures.replaceChildren(...figures.filter(([, , whole]) => whole > 0).map(([text, part, whole, worse]) =>
      h('span', { class: part < whole ? worse : '' }, h('b', {}, `${part}/${whole}`), ` ${text}`)));
    const trouble = members.length - alive;
    document.title = trouble > 0 ? `(${trouble}) ${name}` : name;
    const shown = sections.filter((section) => !section.element.hidden);
    const linked = JSON.stringify(shown.map((section) => [section.id, section.title]));
    if (linked !== this.linked) {
      this.linked = linked;
      this.links.replaceChildren(...shown.map((section) => h('a', { href: `#${section.id}` }, section.title)));
    }
  }
}
