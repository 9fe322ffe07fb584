import type { SectionDefinition } from '../declared/definition.ts';
import type { Context } from '../declared/section.ts';
import { declared } from '../declared/section.ts';
import type { Member } from '../model/members.ts';
import { memberSections, processSections } from '../sections/member.ts';
import type { Section } from '../view/panel.ts';
import type { Route } from './route.ts';

/** A detail page. It is rendered again only when `key` changes. */
export interface Detail { key: string; title: string; missing: string; sections(): Section[] }

export function detail(route: Route, all: SectionDefinition[], context: Context, members: () => Member[]): Detail {
  const own = all.filter((section) => section.page === route.page);
  const kind = route.page.charAt(0).toUpperCase() + route.page.slice(1);
  const page = (name: string, id: string, definitions: SectionDefinition[], more: () => Section[]): Detail => ({
    key: JSON.stringify([route.page, name, id, definitions]), title: `${kind} ${name}`.trim(), missing: '',
    sections: () => [...more(), ...definitions.map((one) => declared(one, context, { id, name }))],
  });
  const none = (missing: string): Detail =>
    ({ key: missing, title: `${kind} ${route.id}`, missing, sections: () => [] });
  if (route.page !== 'node') {
    return own.length > 0 ? page(route.id, route.id, own, () => [])
      : none(`No component on this node provides the page "${route.page}".`);
  }
  const self = String(context.state.get('node/status')?.peer ?? '');
  const member = members().find((one) => one.peer === route.id) ?? members().find((one) => one.name === route.id);
  if (member) {
    return page(member.name, member.peer, [...processSections(member.peer === self), ...own],
      () => memberSections(context.state, () => members().filter((one) => one.peer === member.peer), context.ask));
  }
  // A node without a network is no member, and still has a page.
  return route.id === self ? page('', self, processSections(true), () => []) : none(`There is no member ${route.id}.`);
}
