import type { Ask } from '../actions/dialog.ts';
import type { State } from '../api/state.ts';
import type { Link } from '../graph/graph.ts';
import { Graph } from '../graph/graph.ts';
import { LINE, links } from '../model/links.ts';
import type { Member } from '../model/members.ts';
import { groupings, look } from '../model/members.ts';
import type { Notice } from '../model/notices.ts';
import { notices } from '../model/notices.ts';
import { pageLink } from '../page/route.ts';
import { h, mark } from '../view/dom.ts';
import { download, picture } from '../view/download.ts';
import type { Section } from '../view/panel.ts';
import { button, facts, panel } from '../view/panel.ts';
import { brief, time } from '../view/words.ts';
import { roleButtons } from './member.ts';
import { condition } from './members.ts';

const FIRST_NOTICES = 12;

/** The graph, and beside it what needs attention, or the member that was chosen. */
export interface Network extends Section { choose(peer: string): void }

export function network(state: State, members: () => Member[], added: () => Notice[], ask: Ask): Network {
  let chosen = '';
  let most = FIRST_NOTICES;
  let connected: Link[] = [];
  const label = h('select', { 'aria-label': 'Group members by', change: () => draw() });
  const graph = new Graph((peer) => {
    chosen = peer;
    beside();
  });
  const legend = h('p', { class: 'legend soft' }, mark('well', 'healthy'), mark('busy', 'pending'),
    mark('warn', 'degraded'), mark('bad', 'unreachable'), mark('idle', 'in maintenance'));
  const side = h('div', { class: 'side', 'aria-live': 'polite' });
  const empty = h('div', { class: 'empty' });
  const save = button('SVG', 'Download the graph as SVG',
    () => download('network.svg', 'image/svg+xml', picture(graph.element)), 'quiet');
  const element = panel('network', 'Network', [label, save],
    h('div', { class: 'network' }, h('div', { class: 'canvas' }, graph.element, legend, empty), side));

  function beside(): void {
    const member = members().find((one) => one.peer === chosen);
    side.replaceChildren(...(member ? details(state, member, connected, ask, () => graph.choose('')) : news()));
  }

  function news(): Node[] {
    const all = notices(state, members(), added());
    return [
      h('h3', {}, all.length > 0 ? 'Needs attention' : 'No problems'),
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
      label.replaceChildren(h('option', { value: '' }, 'No grouping'),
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
    id: 'network', title: 'Network', order: 10, element, draw, choose: (peer) => graph.choose(peer),
    needs: ['network/members', 'network/nodes', 'network/status', 'network/directives', 'network/proposals',
      'p2p/peers', 'node/status', 'node/health', 'dashboard/views'],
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
    h('p', {}, 'Create a network, or join one with a ticket, in the node’s shell:'),
    h('pre', {}, 'mycelium init --network-name NAME\nmycelium join TICKET'),
  ];
}

function details(state: State, member: Member, connected: Link[], ask: Ask, close: () => void): Node[] {
  const degree = connected.filter((link) => link.includes(member.peer)).length;
  const lines = member.status.filter((line) => !line.startsWith(LINE));
  return [
    h('header', {}, h('h3', {}, member.name), button('Close', 'Back to what needs attention', close, 'quiet')),
    mark(member.condition, condition(state, member)),
    h('p', {}, pageLink('node', member.peer, 'CPU, memory and log')),
    facts([
      ['Roles', member.roles.join(', ')],
      ['Access', member.access],
      ['Labels', [...member.labels].map((one) => one.join('=')).join(', ')],
      ['Joined', time(member.issued)],
      ['Known links', degree],
      ['Peer ID', h('code', { title: member.peer }, brief(member.peer))],
    ]),
    h('h4', {}, 'Components'),
    h('ul', { class: 'plain' }, ...member.running.map((one) => h('li', {}, `${one.component} ${one.version} `,
      one.state !== 'ACTIVE' && mark(look(one.state), one.state.toLowerCase())))),
    ...(lines.length > 0
      ? [h('h4', {}, 'Status'), h('ul', { class: 'plain' }, ...lines.map((line) => h('li', {}, line)))] : []),
    h('div', { class: 'actions' }, ...roleButtons(state, member, ask)),
  ];
}
