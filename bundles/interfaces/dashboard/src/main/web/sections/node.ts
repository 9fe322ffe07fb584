import type { HealthRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import { pageLink } from '../page/route.ts';
import { mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { facts, listing } from '../view/panel.ts';
import { bytes, duration } from '../view/words.ts';

/** The node that serves this page, and its own checks. */
export function node(state: State): Section {
  return listing<HealthRow>(state, {
    id: 'node',
    title: 'This node',
    order: 90,
    half: true,
    needs: ['node/status', 'node/health'],
    rows: () => [...state.rows('node/health')].sort((a, b) => Number(a.well) - Number(b.well)),
    key: (row) => `${row.check} ${row.problem}`,
    data: (row) => ({ ...row }),
    empty: '',
    above: () => {
      const status = state.get('node/status') ?? {};
      return [facts([
        ['Version', String(status.core ?? '')],
        ['Uptime', duration(Number(status['uptime seconds'] ?? 0))],
        ['Memory', bytes(Number(status['resident bytes'] ?? 0))],
        ['Connections', String(status.connections ?? '')],
        ['Details', pageLink('node', String(status.peer ?? ''), 'CPU, memory and log')],
        ['Phase', String(status.phase ?? '')],
      ])];
    },
    columns: [
      { head: 'Check', text: (row) => row.check },
      {
        head: 'Result', text: (row) => (row.well ? row.detail : row.problem),
        show: (row) => mark(row.well ? 'well' : 'warn', row.well ? row.detail : row.problem),
      },
      { head: 'Remedy', text: (row) => row.do },
    ],
  });
}
