import { direct, isPlain, pause, resume, rollBack, undirect } from '../actions/network.ts';
import type { Action, Ask } from '../actions/dialog.ts';
import type { WaveRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import type { Directed } from '../model/components.ts';
import { directed } from '../model/components.ts';
import { groupBy } from '../model/groups.ts';
import { reason } from '../model/members.ts';
import { h, mark, meter } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { button, listing } from '../view/panel.ts';
import { count, some } from '../view/words.ts';

/** The desired and the actual state of each directed component. */
export function components(state: State, ask: Ask): Section {
  return listing<Directed>(state, {
    id: 'components',
    title: 'Components',
    order: 20,
    needs: ['network/directives', 'network/status', 'network/waves'],
    rows: () => directed(state.rows('network/directives'), state.rows('network/status')),
    key: (row) => row.component,
    data: (row) => ({
      component: row.component, desired: row.wanted, on: row.on, running: [...row.versions.keys()], ready: row.right,
      reachable: row.all, unreachable: row.unreachable, problem: differences(row, Infinity),
    }),
    isShown: () => !state.problem('network/directives'),
    empty: 'No directives yet. Direct a component, and the selected nodes load it.',
    tools: [button('Direct…', 'Schedule a component on the network', () => ask(direct()))],
    columns: [
      { head: 'Component', text: (row) => row.component },
      { head: 'Desired', kind: 'short', text: (row) => desired(row) },
      {
        head: 'Running', kind: 'short',
        text: (row) => [...row.versions].map(([version, nodes]) => `${version} × ${nodes.toLocaleString()}`)
          .join(', '),
      },
      {
        head: 'Ready', text: (row) => `${row.right} of ${row.all}`, order: (row) => row.right / (row.all || 1),
        show: (row) => h('span', { class: 'share' }, meter(row.right, row.all, row.condition),
          `${row.right} of ${row.all}`),
      },
      {
        head: 'Status', text: (row) => differences(row),
        whole: (row) => differences(row, Infinity),
        version: (row) => `${row.condition} ${row.unreachable} ${differences(row)}`,
        show: (row) => h('span', {}, mark(row.condition, differences(row) || 'healthy'),
          row.unreachable > 0 && h('span', { class: 'soft' }, `; ${row.unreachable.toLocaleString()} unreachable`)),
      },
      {
        head: '', show: (row) => h('span', { class: 'actions' }, ...actions(state, ask, row)),
        text: () => '', version: (row) => JSON.stringify([row.directive.number, row.all, course(state, row)]),
      },
    ],
  });
}

function desired(row: Directed): string {
  const places: Record<string, string> = { all: 'all nodes', none: 'no node', demand: 'demand' };
  return `${row.wanted === 'any' ? 'any version' : row.wanted} on ${places[row.on] ?? count(Number(row.on), 'node')}`;
}

function differences(row: Directed, most?: number): string {
  const reasons = groupBy(row.differences, (one) => reason(one.difference));
  const all = [...reasons].map(([why, rows]) => `${some(rows.map((one) => one.node), most)}: ${why}`);
  return [row.problem, ...all].filter(Boolean).join('; ');
}

function wavesOf(state: State, row: Directed): WaveRow[] {
  return state.rows('network/waves').filter((wave) => wave.component === row.component);
}

/** The state of its rollout, which decides the actions. */
function course(state: State, row: Directed): 'none' | 'paused' | 'over' | 'under way' {
  const waves = wavesOf(state, row);
  if (waves.length === 0) {
    return 'none';
  }
  return waves.every((wave) => wave.state === 'runs') ? 'over' : waves[0]?.paused ? 'paused' : 'under way';
}

function actions(state: State, ask: Ask, row: Directed): Node[] {
  const now = course(state, row);
  const offers: [boolean, string, string, () => Action][] = [
    [now === 'under way', 'Pause', 'Pause the rollout', () => pause(row)],
    [now === 'paused', 'Resume', 'Resume the rollout', () => resume(row)],
    [now !== 'none', 'Roll back', 'Return to the previous version', () => rollBack(row, wavesOf(state, row))],
    [isPlain(row.directive), 'Change…', 'Change the directive', () => direct(row.directive)],
    [true, 'Remove', 'Remove the directive', () => undirect(row)],
  ];
  return offers.filter(([possible]) => possible)
    .map(([, name, title, action]) => button(name, title, () => ask(action()), 'quiet'));
}
