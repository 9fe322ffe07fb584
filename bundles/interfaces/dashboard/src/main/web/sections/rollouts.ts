import type { WaveRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import { groupBy } from '../model/groups.ts';
import type { Condition } from '../model/members.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { panel } from '../view/panel.ts';

/** The colour and the label of each state of `network waves`. */
const STATES: Record<string, [Condition, string]> = {
  runs: ['well', 'updated'], changes: ['busy', 'updating'], waits: ['idle', 'waiting'], silent: ['warn', 'unreachable'],
  rejected: ['bad', 'rolled back'], halted: ['bad', 'halted'],
};
const look = (state: string): Condition => STATES[state]?.[0] ?? 'idle';
const label = (state: string): string => STATES[state]?.[1] ?? state;

/** Versions that change wave by wave: each member a square, in the order in which they change. */
export function rollouts(state: State): Section {
  const body = h('div', { class: 'rollouts' });
  const element = panel('rollouts', 'Rollouts', [], body);
  return {
    id: 'rollouts', title: 'Rollouts', order: 30, needs: ['network/waves', 'network/directives'], element,
    isShown: () => state.rows('network/waves').length > 0,
    draw: () => {
      const rows = state.rows('network/waves');
      body.replaceChildren(...[...groupBy(rows, (row) => row.component).values()].map((one) => rollout(state, one)));
    },
  };
}

/** More members than this are shown as shares of their wave. */
const SQUARES = 48;

function square(row: WaveRow): HTMLElement {
  return h('span', {
    class: `cell ${look(row.state)}`, role: 'img', 'aria-label': `${row.node} ${label(row.state)}`,
    title: `${row.node}: ${[label(row.state), row.detail].filter(Boolean).join(', ')}`,
  });
}

function shares(wave: WaveRow[]): HTMLElement {
  const states = [...groupBy(wave, (row) => row.state)];
  return h('span', { class: 'shares' }, ...states.map(([name, rows]) =>
    mark(look(name), `${rows.length.toLocaleString()} ${label(name)}`)));
}

function rollout(state: State, rows: WaveRow[]): HTMLElement {
  const { component, from, to, paused } = rows[0] as WaveRow;
  const done = rows.filter((row) => row.state === 'runs').length;
  const course = state.rows('network/directives').find((row) => row.component === component)?.['not followed'];
  const waves = [...groupBy(rows, (row) => String(row.wave)).values()];
  const overall = rows.some((row) => look(row.state) === 'bad') ? 'bad' : done === rows.length ? 'well' : 'busy';
  return h('article', {},
    h('h3', {}, component, ' ', h('span', { class: 'soft' }, `${from || 'previous'} → ${to}`)),
    paused ? mark('warn', 'paused')
      : mark(overall, `${done} of ${rows.length} members updated`),
    h('ol', { class: 'waves' }, ...waves.map((wave, i) => h('li', {},
      h('span', { class: 'soft' }, `Wave ${i + 1}`),
      waves.some((one) => one.length > SQUARES) ? shares(wave) : h('span', { class: 'cells' }, ...wave.map(square))))),
    course && h('p', { class: 'soft' }, course));
}
