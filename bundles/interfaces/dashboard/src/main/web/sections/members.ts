import type { State } from '../api/state.ts';
import type { Member } from '../model/members.ts';
import { pageLink } from '../page/route.ts';
import { mark, names } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { listing } from '../view/panel.ts';
import { brief, time } from '../view/words.ts';

/** The same members as in the graph, for searching, sorting and screen readers. */
export function members(state: State, all: () => Member[], choose: (peer: string) => void): Section {
  return listing<Member>(state, {
    id: 'members',
    title: 'Members',
    order: 50,
    needs: ['network/members', 'network/nodes', 'network/status'],
    rows: all,
    key: (row) => row.peer,
    data: (row) => ({
      name: row.name, peer: row.peer, reachable: row.condition !== 'bad', status: row.why, roles: row.roles,
      labels: labels(row), components: runs(row), access: row.access, joined: row.issued,
    }),
    isShown: () => all().length > 0,
    empty: '',
    choose: (row) => choose(row.peer),
    columns: [
      { head: 'Name', text: (row) => row.name, show: (row) => pageLink('node', row.peer, row.name) },
      {
        head: 'State', text: (row) => condition(state, row),
        show: (row) => mark(row.condition, condition(state, row)),
      },
      { head: 'Roles', text: (row) => row.roles.join(', '), show: (row) => names(row.roles, Infinity) },
      {
        head: 'Labels', minor: true, text: (row) => labels(row).join(', '), show: (row) => names(labels(row), Infinity),
      },
      {
        head: 'Components', text: (row) => runs(row).join(', '), whole: (row) => runs(row).join(', '),
        show: (row) => names(runs(row), 4),
      },
      { head: 'Access', kind: 'short', minor: true, text: (row) => row.access },
      { head: 'Joined', kind: 'short', minor: true, text: (row) => time(row.issued), whole: (row) => row.issued },
      { head: 'Peer ID', minor: true, kind: 'code', text: (row) => brief(row.peer), whole: (row) => row.peer },
    ],
  });
}

export function labels(member: Member): string[] {
  return [...member.labels].map((label) => label.join('='));
}

function runs(member: Member): string[] {
  return member.running.map((one) =>
    [one.component, one.version, one.state !== 'ACTIVE' && one.state.toLowerCase()].filter(Boolean).join(' '));
}

/** What is wrong with a member, and since when if that was seen. */
export function condition(state: State, member: Member): string {
  const since = state.turned.get(member.peer);
  return member.condition === 'bad' && since ? `${member.why} since ${time(since)}` : member.why || 'healthy';
}
