import type { State } from '../api/state.ts';
import { directed } from '../model/components.ts';
import type { Condition, Member } from '../model/members.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { button } from '../view/panel.ts';
import { forget } from './token.ts';
import { theme } from './theme.ts';

/** Which network this is and how it stands, in one line that is always there. */
export class Header {
  private readonly name = h('h1', {}, 'Mycelium');
  private readonly figures = h('div', { class: 'figures' });
  private readonly live = h('span', { class: 'live', role: 'status' });
  private readonly links: HTMLAnchorElement[];
  readonly search = h('input', {
    type: 'search', placeholder: 'Filter  /', 'aria-label': 'Filter all tables',
    input: () => this.find(this.search.value),
  });
  readonly element: HTMLElement;

  constructor(private readonly sections: Section[], private readonly find: (text: string) => void) {
    this.links = sections.map((section) => h('a', { href: `#${section.id}` }, section.title));
    this.element = h('header', { class: 'page' },
      h('div', { class: 'line' }, this.name, this.figures, this.live, this.search,
        button('Theme', 'Dark or light (t)', theme.turn, 'quiet'),
        button('Sign out', 'Forget the token', () => {
          forget();
          location.reload();
        }, 'quiet')),
      h('nav', { 'aria-label': 'Sections' }, ...this.links));
  }

  heard(live: boolean, why: string): void {
    this.live.replaceChildren(mark(live ? 'well' : 'bad', live ? 'live' : 'no connection'));
    this.live.title = why;
  }

  draw(state: State, members: Member[]): void {
    const name = String(state.get('node/status')?.network ?? '') || 'Mycelium';
    this.name.textContent = name;
    const alive = members.filter((member) => member.condition !== 'bad').length;
    const all = directed(state.rows('network/directives'), state.rows('network/status'));
    const right = all.filter((one) => one.condition === 'well').length;
    const figures: [string, number, number, Condition][] = [
      ['members heard', alive, members.length, 'bad'], ['components as wanted', right, all.length, 'warn'],
    ];
    this.figures.replaceChildren(...figures.filter(([, , whole]) => whole > 0).map(([text, part, whole, worse]) =>
      h('span', { class: part < whole ? worse : '' }, h('b', {}, `${part}/${whole}`), ` ${text}`)));
    const trouble = members.length - alive;
    document.title = trouble > 0 ? `(${trouble}) ${name}` : name;
    this.links.forEach((link, i) => (link.hidden = this.sections[i]?.element.hidden ?? true));
  }
}
