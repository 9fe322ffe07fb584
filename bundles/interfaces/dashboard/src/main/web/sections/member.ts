import type { Ask } from '../actions/dialog.ts';
import { demote, promote } from '../actions/network.ts';
import type { Path } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import type { SectionDefinition } from '../declared/definition.ts';
import { LINE } from '../model/links.ts';
import type { Member, Running } from '../model/members.ts';
import { look } from '../model/members.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { button, facts, listing, panel } from '../view/panel.ts';
import { time } from '../view/words.ts';
import { condition, labels } from './members.ts';

/** The IDs of the sections that every node page has. */
export const NODE_SECTIONS = ['member', 'member-components', 'member-usage', 'member-log'];

const LINES = '200';
const NEEDS: Path[] = ['network/members', 'network/nodes', 'network/status'];

/** CPU, memory and log of a node, in the format of the components' views. */
export function processSections(isSelf: boolean): SectionDefinition[] {
  const source = { command: isSelf ? ['node', 'status'] : ['network', 'stats', '{id}'], seconds: 3 };
  return [{
    id: 'member-usage', title: 'CPU and memory', order: 20,
    parts: [{
      show: 'facts', source,
      fields: [
        { label: 'Version', field: 'core' },
        { label: 'Uptime', field: 'uptime seconds', type: 'seconds' },
        { label: 'Connections', field: 'connections', type: 'number' },
        { label: 'Heap', field: 'heap used bytes', type: 'quota', of: 'heap limit bytes' },
      ],
    }, { show: 'usage', source, name: 'Node process', cpu: 'cpu seconds', memory: 'resident bytes' }],
  }, {
    id: 'member-log', title: `Log (last ${LINES} entries)`, order: 90,
    parts: [{
      show: 'log', command: isSelf ? ['node', 'log'] : ['network', 'logs', '{id}'], options: { lines: LINES },
    }],
  }];
}

export function roleButtons(state: State, member: Member, ask: Ask): Node[] {
  const roles = (): string[] => state.rows('network/roles').map((row) => row.role);
  return [
    button('Promote…', 'Add a role to this member', () => ask(promote(member, roles()))),
    button('Demote…', 'Remove a role from this member', () => ask(demote(member))),
  ];
}

/** What the network knows of a member. `found` returns it, or nothing after its removal. */
export function memberSections(state: State, found: () => Member[], ask: Ask): Section[] {
  const body = h('div', { class: 'above' });
  const tools = h('div', { class: 'actions' });
  let drawn = '';
  const summary: Section = {
    id: 'member', title: 'Member', order: 10, needs: NEEDS, element: panel('member', 'Member', [tools], body),
    draw: () => found().forEach((member) => {
      const lines = member.status.filter((line) => !line.startsWith(LINE));
      const version = JSON.stringify([condition(state, member), member.roles, labels(member), member.access, lines]);
      if (version === drawn) {
        return;
      }
      drawn = version;
      tools.replaceChildren(...roleButtons(state, member, ask));
      body.replaceChildren(facts([
        ['State', mark(member.condition, condition(state, member))],
        ['Roles', member.roles.join(', ')],
        ['Access', member.access],
        ['Labels', labels(member).join(', ')],
        ['Joined', time(member.issued)],
        ['Peer ID', h('code', {}, member.peer)],
      ]), h('ul', { class: 'soft' }, ...lines.map((line) => h('li', {}, line))));
    }),
  };
  return [summary, listing<Running>(state, {
    id: 'member-components', title: 'Components', order: 50, needs: NEEDS,
    rows: () => found().flatMap((member) => member.running),
    key: (row) => row.component,
    data: (row) => ({ ...row }),
    empty: 'The node reports no components.',
    columns: [
      { head: 'Component', text: (row) => row.component },
      { head: 'Version', kind: 'short', text: (row) => row.version },
      {
        head: 'State', text: (row) => row.state,
        show: (row) => mark(look(row.state), row.state.toLowerCase()),
      },
    ],
  })];
}
