import type { HealthRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import { mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { facts, listing } from '../view/panel.ts';
import { bytes } from '../view/words.ts';

/** The node that serves this page, and its own checks. */
export function node(state: State): Section {
  return listing<HealthRow>(state, {
    id: 'node',
    title: 'This node',
    needs: ['node/status', 'node/health'],
    rows: () => [...state.rows('node/health')].sort((a, b) => Number(a.well) - Number(b.well)),
    key: (row) => `${row.check} ${row.problem}`,
    empty: '',
    above: () => {
      const status = state.get('node/status') ?? {};
      const hours = Number(status['uptime seconds'] ?? 0) / 3600;
      return [facts([
        ['Version', String(status.core ?? '')],
        ['Up', hours < 1 ? `${(hours * 60).toFixed(0)} min` : `${hours.toFixed(hours < 10 ? 1 : 0)} h`],
        ['Memory', bytes(Number(status['resident bytes'] ?? 0))],
        ['Connections', String(status.connections ?? '')],
        ['Phase', String(status.phase ?? '')],
      ])];
    },
    columns: [
      { head: 'Check', text: (row) => row.check },
      {
        head: 'Finding', text: (row) => (row.well ? row.detail : row.problem),
        show: (row) => mark(row.well ? 'well' : 'warn', row.well ? row.detail : row.problem),
      },
      { head: 'What to do', text: (row) => row.do },
    ],
  });
}
