import type { State } from '../api/state.ts';
import { some, count } from '../view/words.ts';
import { directed } from './components.ts';
import { groupBy } from './groups.ts';
import type { Condition, Member } from './members.ts';
import { isPending, reason } from './members.ts';

/** Something that an operator should know of, and where more of it stands. */
export interface Notice { condition: Condition; text: string; detail: string; section: string }

/** The most severe first. `added` are the notices of the components' views. */
export function notices(state: State, members: Member[], added: Notice[]): Notice[] {
  const all = [...ofMembers(state, members), ...ofComponents(state), ...added,
    ...ofNode(state, members), ...ofFailures(state)];
  const order: Condition[] = ['bad', 'warn', 'busy', 'idle', 'well'];
  return all.sort((a, b) => order.indexOf(a.condition) - order.indexOf(b.condition));
}

function ofMembers(state: State, members: Member[]): Notice[] {
  const down = members.filter((member) => member.condition === 'bad').map((member) => member.name);
  const all: Notice[] = [];
  if (down.length > 0) {
    const text = down.length === 1 ? `${down[0]} is unreachable` : `${count(down.length, 'member')} are unreachable`;
    all.push({ condition: 'bad', text, detail: down.length > 1 ? some(down) : '', section: 'members' });
  }
  const waiting = state.rows('network/proposals');
  if (waiting.length > 0) {
    const detail = some(waiting.map((row) => `${row.kind} ${row.key}`));
    all.push({
      condition: 'busy', text: `${count(waiting.length, 'proposal')} to sign`, detail, section: 'components',
    });
  }
  return all;
}

function ofComponents(state: State): Notice[] {
  return directed(state.rows('network/directives'), state.rows('network/status'))
    .flatMap((one) => {
      const reasons = groupBy(one.differences, (row) => row.difference);
      const all = [...reasons].map(([difference, rows]): Notice => ({
        condition: isPending(difference) ? 'busy' : 'warn',
        text: `${one.component}: ${reason(difference)}`,
        detail: some(rows.map((row) => row.node)),
        section: 'components',
      }));
      return one.problem
        ? [...all, { condition: 'busy', text: `${one.component}: ${one.problem}`, detail: '', section: 'rollouts' }]
        : all;
    });
}

/** The node's failed health checks. Unreachable members already have a notice. */
function ofNode(state: State, members: Member[]): Notice[] {
  const anyDown = members.some((member) => member.condition === 'bad');
  return state.rows('node/health')
    .filter((row) => !row.well && !(anyDown && row.check === 'network' && /silent|unreachable/.test(row.problem)))
    .map((row) => ({ condition: 'warn', text: row.problem, detail: row.do, section: 'node' }));
}

/** A failed request must not look like a healthy network. */
function ofFailures(state: State): Notice[] {
  return state.failures().map((text) => ({ condition: 'warn', text, detail: '', section: 'node' }));
}
