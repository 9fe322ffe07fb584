import { h, mark } from '../view/dom.ts';
import { count, some } from '../view/words.ts';

/** A member, and whether something would run there. */
export interface Candidate { node: string; chosen: boolean; why: string }

export function sentence(text: string): Promise<Node[]> {
  return Promise.resolve([h('p', {}, text)]);
}

/** Where something would run, and why not elsewhere. */
export function placement(candidates: Candidate[]): Node[] {
  const chosen = candidates.filter((one) => one.chosen);
  return [
    h('p', {}, chosen.length === 0
      ? mark('warn', 'No member can run it now.')
      : `It would run on ${chosen.length} of ${count(candidates.length, 'member')}: ${
        some(chosen.map((one) => one.node), 8)}.`),
    h('ul', { class: 'plain' }, ...candidates.slice(0, 50).map((one) => h('li', {},
      mark(one.chosen ? 'well' : 'idle', one.node), h('span', { class: 'soft' }, ` ${one.why}`)))),
  ];
}
