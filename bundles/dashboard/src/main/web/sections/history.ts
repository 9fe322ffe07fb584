import type { AuditRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import { MOST_EVENTS } from '../api/state.ts';
import type { Told } from '../model/feed.ts';
import { told } from '../model/feed.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { listing } from '../view/panel.ts';
import { time } from '../view/words.ts';

/** What changed, as this node saw it. */
export function events(state: State): Section {
  return listing<Told>(state, {
    id: 'events',
    title: 'Events',
    needs: [],
    rows: () => state.events.map(told).reverse(),
    key: (row) => row.id,
    empty: 'Nothing has changed since the http component was loaded.',
    above: () => (state.events.length < MOST_EVENTS
      ? []
      : [h('p', { class: 'soft' }, `Only the latest ${MOST_EVENTS.toLocaleString()} events are kept.`)]),
    columns: [
      { head: 'Time', kind: 'number', text: (row) => time(row.time), whole: (row) => row.time },
      { head: 'Event', text: (row) => row.text, show: (row) => mark(row.condition, row.text) },
      { head: 'Cause', text: (row) => row.cause },
    ],
  });
}

/** What was done to the network from this node, and by whom. */
export function audit(state: State): Section {
  return listing<AuditRow>(state, {
    id: 'audit',
    title: 'Audit',
    needs: ['network/audit'],
    rows: () => [...state.rows('network/audit')].reverse(),
    isShown: () => !state.problem('network/audit'),
    key: (row) => String(row.number),
    empty: 'Nothing was done to a network from this node.',
    columns: [
      { head: 'Time', kind: 'number', text: (row) => time(row.time), whole: (row) => row.time },
      { head: 'Who', kind: 'short', text: (row) => row.who },
      { head: 'What', text: (row) => `${row.action === 'command' ? '' : row.action} ${row.details}`.trim() },
      { head: 'Outcome', minor: true, text: (row) => row.outcome },
    ],
  });
}
