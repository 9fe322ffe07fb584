import type { State } from '../api/state.ts';
import { some, count } from '../view/words.ts';
import { directed } from './components.ts';
import { groupBy } from './groups.ts';
import type { Condition, Member } from './members.ts';

/** Something that an operator should know of, and where more of it stands. */
export interface Notice { condition: Condition; text: string; detail: string; section: string }

/** The gravest first. */
export function notices(state: State, members: Member[]): Notice[] {
  const all = [...ofMembers(state, members), ...ofComponents(state), ...ofServices(state),
    ...ofNode(state, members), ...ofFailures(state)];
  const order: Condition[] = ['bad', 'warn', 'busy', 'idle', 'well'];
  return all.sort((a, b) => order.indexOf(a.condition) - order.indexOf(b.condition));
}

function ofMembers(state: State, members: Member[]): Notice[] {
  const silent = members.filter((member) => member.condition === 'bad').map((member) => member.name);
  const all: Notice[] = [];
  if (silent.length > 0) {
    const text = silent.length === 1 ? `${silent[0]} is not heard` : `${count(silent.length, 'member')} are not heard`;
    all.push({ condition: 'bad', text, detail: silent.length > 1 ? some(silent) : '', section: 'members' });
  }
  const voters = state.get('bft/status')?.silent;
  if (Array.isArray(voters) && voters.length > 0) {
    const text = `${count(voters.length, 'validator')} not voting`;
    all.push({ condition: 'warn', text, detail: some(voters.map(String)), section: 'consensus' });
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
      const all = [...reasons].map(([reason, rows]): Notice => ({
        condition: reason === 'on its way' ? 'busy' : 'warn',
        text: `${one.component}: ${reason}`,
        detail: some(rows.map((row) => row.node)),
        section: 'components',
      }));
      return one.problem
        ? [...all, { condition: 'busy', text: `${one.component}: ${one.problem}`, detail: '', section: 'rollouts' }]
        : all;
    });
}

function ofServices(state: State): Notice[] {
  const all: Notice[] = state.rows('container/services')
    .filter((row) => Number(row.replicas.split('/')[0]) < Number(row.replicas.split('/')[1]))
    .map((row) => ({
      condition: 'warn', text: `${row.service} serves with ${row.replicas} replicas`, detail: '', section: 'services',
    }));
  const missing = Number(state.get('ipfs/stat')?.['replicas missing'] ?? 0);
  if (missing > 0) {
    all.push({
      condition: 'warn', text: `${count(missing, 'replica')} of stored files missing`, detail: '', section: 'storage',
    });
  }
  return all;
}

/** What the node finds wrong with itself; that members are silent was said. */
function ofNode(state: State, members: Member[]): Notice[] {
  const anySilent = members.some((member) => member.condition === 'bad');
  return state.rows('node/health')
    .filter((row) => !row.well && !(anySilent && row.check === 'network' && /^(silent|unreachable)/.test(row.problem)))
    .map((row) => ({ condition: 'warn', text: row.problem, detail: row.do, section: 'node' }));
}

/** What the page could not find out must not look like good news. */
function ofFailures(state: State): Notice[] {
  return state.failures().map((text) => ({ condition: 'warn', text, detail: '', section: 'node' }));
}
