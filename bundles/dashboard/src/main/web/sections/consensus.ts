import type { ValidatorRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import { mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { facts, listing } from '../view/panel.ts';

/** How the validators decide: view, height, and who was silent. */
export function consensus(state: State): Section {
  return listing<ValidatorRow>(state, {
    id: 'consensus',
    title: 'Consensus',
    needs: ['bft/status', 'bft/validators'],
    rows: () => state.rows('bft/validators'),
    key: (row) => row.peer,
    empty: 'The charter names no validators.',
    above: () => {
      const status = state.get('bft/status') ?? {};
      const text = (name: string): string => (status[name] === undefined ? '' : String(status[name]));
      const silent = Array.isArray(status.silent) ? status.silent.map(String) : [];
      return [facts([
        ['Height', text('height')], ['View', text('view')], ['Leader', text('leader')],
        ['Not voting', status.silent === undefined ? ''
          : mark(silent.length > 0 ? 'warn' : 'well', silent.join(', ') || 'nobody')],
        ['Needed', status.needed === undefined ? '' : `${text('needed')} of ${text('validators')}`],
        ['Voted on', text('voted on')], ['This node', text('this node')],
        ['Problem', text('problem') && mark('warn', text('problem'))],
      ])];
    },
    columns: [
      { head: 'Validator', text: (row) => row.node },
      {
        head: 'State', text: (row) => row.state,
        show: (row) => mark(row.heard ? 'well' : 'bad', row.state),
      },
      { head: 'Score', kind: 'number', text: (row) => row.score.toFixed(2), order: (row) => row.score },
      { head: 'Agreed', kind: 'number', text: (row) => String(row.agreed), order: (row) => row.agreed },
      { head: 'Against', kind: 'number', text: (row) => String(row.against), order: (row) => row.against },
      { head: 'Absent', kind: 'number', text: (row) => String(row.absent), order: (row) => row.absent },
    ],
  });
}
