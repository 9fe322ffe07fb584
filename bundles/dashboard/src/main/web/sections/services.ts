import type { Ask } from '../actions/dialog.ts';
import { deploy, scale, undeploy } from '../actions/containers.ts';
import type { MachineRow, ServiceRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import { replication } from '../model/replication.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { button, listing } from '../view/panel.ts';
import { bytes, some } from '../view/words.ts';
import { meter } from './components.ts';

interface Service extends ServiceRow { machine: MachineRow | undefined; replication: string }

/** Containers and virtual machines: where they serve, and how far the copy of each machine is behind. */
export function services(state: State, ask: Ask): Section {
  return listing<Service>(state, {
    id: 'services',
    title: 'Containers and machines',
    needs: ['container/services', 'vm/list', 'ram/status', 'network/nodes'],
    rows: () => state.rows('container/services').map((row) => {
      const machine = state.rows('vm/list').find((one) => one.machine === row.service);
      const standing = machine ? replication(machine, state.rows('ram/status'), state.rows('network/nodes')) : '';
      return { ...row, machine, replication: standing };
    }),
    key: (row) => row.service,
    empty: 'Nothing is deployed yet. Deploy an image, and the network chooses where it runs.',
    tools: [button('Deploy…', 'Run an image on nodes that the network chooses', () => ask(deploy()))],
    columns: [
      { head: 'Service', text: (row) => row.service },
      {
        head: 'Kind', minor: true, text: (row) => row.machine
          ? `machine, ${bytes(row.machine.memory)}, ${row.machine.processors} processors` : 'container',
      },
      {
        head: 'Serving', text: (row) => row.replicas, order: (row) => share(row),
        show: (row) => h('span', { class: 'share' },
          meter(share(row), 1, share(row) < 1 ? 'warn' : 'well'), row.replicas.replace('/', ' of ')),
      },
      { head: 'On', text: (row) => some(row.nodes, 6), whole: (row) => row.nodes.join(', ') },
      { head: 'Address', kind: 'code', text: (row) => row.ports.map((port) => `${row.address}:${port}`).join(', ') },
      { head: 'Image', minor: true, kind: 'code', text: (row) => `${row.image} (${row.revision})` },
      {
        head: 'Replication', text: (row) => row.replication,
        show: (row) => row.replication
          ? mark(row.replication.startsWith('protected') ? 'well' : 'warn', row.replication) : h('span'),
      },
      {
        head: '', text: () => '', version: (row) => row.replicas, show: (row) => h('span', { class: 'actions' },
          button('Scale…', 'Say how many replicas there should be', () => ask(scale(row)), 'quiet'),
          button('End', 'End it on all nodes', () => ask(undeploy(row)), 'quiet')),
      },
    ],
  });
}

function share(row: ServiceRow): number {
  const [serving = 0, wanted = 0] = row.replicas.split('/').map(Number);
  return wanted > 0 ? serving / wanted : 1;
}
