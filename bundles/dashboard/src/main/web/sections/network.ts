import type { Ask } from '../actions/dialog.ts';
import { demote, promote } from '../actions/network.ts';
import type { State } from '../api/state.ts';
import type { Link } from '../graph/graph.ts';
import { Graph } from '../graph/graph.ts';
import { LINE, links } from '../model/links.ts';
import type { Member } from '../model/members.ts';
import { groupings } from '../model/members.ts';
import { notices } from '../model/notices.ts';
import { h, mark } from '../view/dom.ts';
import { download, picture } from '../view/download.ts';
import type { Section } from '../view/panel.ts';
import { button, facts, panel } from '../view/panel.ts';
import { brief, time } from '../view/words.ts';
import { condition } from './members.ts';

const FIRST_NOTICES = 12;

/** The graph, and beside it what needs attention, or the member that was chosen. */
export interface Network extends Section { choose(peer: string): void }

export function network(state: State, members: () => Member[], ask: Ask): Network {
  let chosen = '';
  let most = FIRST_NOTICES;
  let connected: Link[] = [];
  const label = h('select', { 'aria-label': 'Group members by', change: () => draw() });
  const graph = new Graph((peer) => {
    chosen = peer;
    beside();
  });
  const legend = h('p', { class: 'legend soft' }, mark('well', 'as it should be'), mark('busy', 'on its way'),
    mark('warn', 'differs'), mark('bad', 'not heard'), mark('idle', 'in maintenance'));
  const side = h('div', { class: 'side', 'aria-live': 'polite' });
  const empty = h('div', { class: 'empty' });
  const save = button('SVG', 'Save the graph as a picture',
    () => download('network.svg', 'image/svg+xml', picture(graph.element)), 'quiet');
  const element = panel('network', 'Network', [label, save],
    h('div', { class: 'network' }, h('div', { class: 'canvas' }, graph.element, legend, empty), side));

  function beside(): void {
    const member = members().find((one) => one.peer === chosen);
    side.replaceChildren(...(member ? details(state, member, connected, ask, () => graph.choose('')) : news()));
  }

  function news(): Node[] {
    const all = notices(state, members());
    return [
      h('h3', {}, all.length > 0 ? 'Needs attention' : 'All is as it should be'),
      all.length > 0 && h('ul', { class: 'notices' }, ...all.slice(0, most).map((one) => h('li', {},
        h('a', { href: `#${one.section}` }, mark(one.condition, one.text)),
        one.detail && h('p', { class: 'soft' }, one.detail)))),
    all.length > most && button(`Show all ${all.length.toLocaleString()}`, 'Show everything that needs attention',
        () => {
          most = Infinity;
          beside();
        }, 'quiet'),
    ].filter((child) => child !== false);
  }

  function draw(): void {
    const all = members();
    const labels = groupings(all);
    if ([...label.options].slice(1).map((option) => option.value).join() !== labels.join()) {
      label.replaceChildren(h('option', { value: '' }, 'One group'),
        ...labels.map((name) => h('option', { value: name }, `By ${name}`)));
    }
    label.hidden = labels.length === 0;
    connected = links(all, state.rows('p2p/peers'), String(state.get('node/status')?.peer ?? ''));
    graph.update(all, connected, label.value);
    const alone = all.length === 0;
    save.hidden = legend.hidden = side.hidden = alone;
    empty.hidden = !alone;
    empty.replaceChildren(...(alone ? begin(state) : []));
    beside();
  }
  return {
    id: 'network', title: 'Network', element, draw, choose: (peer) => graph.choose(peer),
    needs: ['network/members', 'network/nodes', 'network/status', 'network/directives', 'network/proposals',
      'p2p/peers', 'node/status', 'node/health', 'container/services', 'ipfs/stat', 'bft/status'],
  };
}

/** What to do where there is no network yet. */
function begin(state: State): Node[] {
  const status = state.get('node/status');
  if (!status || status.network) {
    return [];
  }
  return [
    h('h3', {}, 'This node belongs to no network'),
    h('p', {}, 'Make one, or join one by a ticket, in the node’s own shell:'),
    h('pre', {}, 'mycelium init --network-name NAME\nmycelium join TICKET'),
  ];
}

function details(state: State, member: Member, connected: Link[], ask: Ask, close: () => void): Node[] {
  const degree = connected.filter((link) => link.includes(member.peer)).length;
  const told = member.status.filter((line) => !line.startsWith(LINE));
  const roles = state.rows('network/roles').map((row) => row.role);
  return [
    h('header', {}, h('h3', {}, member.name), button('Close', 'Back to what needs attention', close, 'quiet')),
    mark(member.condition, condition(state, member)),
    facts([
      ['Roles', member.roles.join(', ')],
      ['Access', member.access],
      ['Labels', [...member.labels].map((one) => one.join('=')).join(', ')],
      ['Member since', time(member.issued)],
      ['Links drawn', degree],
      ['Peer', h('code', { title: member.peer }, brief(member.peer))],
    ]),
    h('h4', {}, 'Runs'),
    h('ul', { class: 'plain' }, ...member.running.map((one) => h('li', {}, `${one.component} ${one.version} `,
      one.state !== 'ACTIVE' && mark('warn', one.state.toLowerCase())))),
    ...(told.length > 0
      ? [h('h4', {}, 'Tells'), h('ul', { class: 'plain' }, ...told.map((line) => h('li', {}, line)))] : []),
    h('div', { class: 'actions' },
      button('Promote…', 'Give this member a role', () => ask(promote(member, roles))),
      button('Demote…', 'Take a role from this member', () => ask(demote(member)))),
  ];
}
