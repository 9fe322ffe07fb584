import type { State } from '../api/state.ts';
import type { Member } from '../model/members.ts';
import { mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { listing } from '../view/panel.ts';
import { brief, some, time } from '../view/words.ts';

/** The same members as in the graph, for who searches, sorts or reads by ear. */
export function members(state: State, all: () => Member[], choose: (peer: string) => void): Section {
  return listing<Member>(state, {
    id: 'members',
    title: 'Members',
    needs: ['network/members', 'network/nodes', 'network/status'],
    rows: all,
    key: (row) => row.peer,
    isShown: () => all().length > 0,
    empty: '',
    choose: (row) => choose(row.peer),
    columns: [
      { head: 'Name', text: (row) => row.name },
      {
        head: 'State', text: (row) => condition(state, row),
        show: (row) => mark(row.condition, condition(state, row)),
      },
      { head: 'Roles', text: (row) => row.roles.join(', ') },
      { head: 'Labels', minor: true, text: (row) => [...row.labels].map((label) => label.join('=')).join(', ') },
      { head: 'Runs', text: (row) => some(runs(row), 4), whole: (row) => runs(row).join(', ') },
      { head: 'Access', kind: 'short', minor: true, text: (row) => row.access },
      { head: 'Member since', kind: 'short', minor: true, text: (row) => time(row.issued), whole: (row) => row.issued },
      { head: 'Peer', minor: true, kind: 'code', text: (row) => brief(row.peer), whole: (row) => row.peer },
    ],
  });
}

function runs(member: Member): string[] {
  return member.running.map((one) =>
    [one.component, one.version, one.state !== 'ACTIVE' && one.state.toLowerCase()].filter(Boolean).join(' '));
}

/** What is wrong with a member, and since when if that was seen. */
export function condition(state: State, member: Member): string {
  const since = state.turned.get(member.peer);
  return member.condition === 'bad' && since ? `${member.why} since ${time(since)}` : member.why || 'heard';
}
