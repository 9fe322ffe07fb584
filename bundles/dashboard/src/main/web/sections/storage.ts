import type { ReplicaRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { facts, listing } from '../view/panel.ts';
import { brief, bytes, some } from '../view/words.ts';
import { meter } from './components.ts';

/** What the network keeps, and on how many nodes. */
export function storage(state: State): Section {
  return listing<ReplicaRow>(state, {
    id: 'storage',
    title: 'Storage',
    needs: ['ipfs/stat', 'ipfs/replicas'],
    rows: () => state.rows('ipfs/replicas'),
    key: (row) => row.cid,
    empty: 'The network keeps no files yet.',
    above: () => {
      const stat = state.get('ipfs/stat') ?? {};
      const [used, quota] = [Number(stat.bytes ?? 0), Number(stat.quota ?? 0)];
      const missing = Number(stat['replicas missing'] ?? 0);
      return [facts([
        ['On this node', h('span', { class: 'share' }, meter(used, quota, used > 0.9 * quota ? 'warn' : 'well'),
          `${bytes(used)} of ${bytes(quota)}`)],
        ['Pins', Number(stat.pins ?? 0).toLocaleString()],
        ['Kept by the network', stat.replicated === undefined ? '' : Number(stat.replicated).toLocaleString()],
        ['Replicas missing', stat.replicated === undefined ? ''
          : mark(missing > 0 ? 'warn' : 'well', missing.toLocaleString())],
      ])];
    },
    columns: [
      { head: 'File', text: (row) => row.name || row.cid },
      {
        head: 'Replicas', kind: 'short', text: (row) => `${row.kept} of ${row.wanted}`,
        order: (row) => row.kept / (row.wanted || 1),
        show: (row) => mark(row.kept < row.wanted ? 'warn' : 'well', `${row.kept} of ${row.wanted}`),
      },
      { head: 'On', text: (row) => some(row.nodes, 4), whole: (row) => row.nodes.join(', ') },
      {
        head: 'CID', kind: 'code', minor: true, text: (row) => row.cid,
        show: (row) => h('span', { title: row.cid }, brief(row.cid)),
      },
    ],
  });
}
