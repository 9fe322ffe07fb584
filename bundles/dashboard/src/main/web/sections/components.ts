import { direct, isPlain, pause, resume, rollBack, undirect } from '../actions/network.ts';
import type { Action, Ask } from '../actions/dialog.ts';
import type { WaveRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import type { Directed } from '../model/components.ts';
import { directed } from '../model/components.ts';
import { groupBy } from '../model/groups.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { button, listing } from '../view/panel.ts';
import { some } from '../view/words.ts';

/** What should run in the network, beside what does. */
export function components(state: State, ask: Ask): Section {
  return listing<Directed>(state, {
    id: 'components',
    title: 'Components',
    needs: ['network/directives', 'network/status', 'network/waves', 'container/services'],
    // Deployments have a table of their own, where this node knows of them.
    rows: () => directed(state.rows('network/directives'), state.rows('network/status'))
      .filter((row) => !row.component.includes('/') || !state.get('container/services')),
    key: (row) => row.component,
    isShown: () => !state.problem('network/directives'),
    empty: 'Nothing is directed yet. What the network should run, its nodes load by themselves.',
    tools: [button('Direct…', 'Say what should run in the network', () => ask(direct()))],
    columns: [
      { head: 'Component', text: (row) => row.component },
      { head: 'Wanted', kind: 'short', text: (row) => `${row.wanted} on ${row.on}` },
      {
        head: 'Runs', kind: 'short',
        text: (row) => [...row.versions].map(([version, count]) => `${version} × ${count.toLocaleString()}`).join(', '),
      },
      {
        head: 'As wanted', text: (row) => `${row.right} of ${row.all}`, order: (row) => row.right / (row.all || 1),
        show: (row) => h('span', { class: 'share' }, meter(row.right, row.all, row.condition),
          `${row.right} of ${row.all}`),
      },
      {
        head: 'Differences', text: (row) => differences(row),
        whole: (row) => differences(row, Infinity),
        show: (row) => h('span', {}, mark(row.condition, differences(row) || 'none'),
          row.silent > 0 && h('span', { class: 'soft' }, `; ${row.silent.toLocaleString()} not heard`)),
      },
      {
        head: '', show: (row) => h('span', { class: 'actions' }, ...actions(state, ask, row)),
        text: () => '', version: (row) => JSON.stringify([row.directive.number, row.all, course(state, row)]),
      },
    ],
  });
}

function differences(row: Directed, most?: number): string {
  const reasons = groupBy(row.differences, (one) => one.difference);
  const all = [...reasons].map(([reason, rows]) => `${some(rows.map((one) => one.node), most)}: ${reason}`);
  return [row.problem, ...all].filter(Boolean).join('; ');
}

export function meter(part: number, all: number, look: string): HTMLElement {
  return h('progress', { class: look, max: Math.max(all, 1), value: part, 'aria-hidden': 'true' });
}

function wavesOf(state: State, row: Directed): WaveRow[] {
  return state.rows('network/waves').filter((wave) => wave.component === row.component);
}

/** How its roll-out goes, if there is one: what can be done depends on that. */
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
    [now === 'under way', 'Pause', 'Let no further node change its version', () => pause(row)],
    [now === 'paused', 'Resume', `Let the roll-out of ${row.component} go on`, () => resume(row)],
    [now !== 'none', 'Roll back', 'Back to the versions before', () => rollBack(row, wavesOf(state, row))],
    [isPlain(row.directive), 'Change…', `Direct ${row.component} anew`, () => direct(row.directive)],
    [true, 'Withdraw', 'Let nodes unload what nobody else needs', () => undirect(row)],
  ];
  return offers.filter(([possible]) => possible)
    .map(([, name, title, action]) => button(name, title, () => ask(action()), 'quiet'));
}
