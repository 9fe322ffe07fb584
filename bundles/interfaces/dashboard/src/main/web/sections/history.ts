import type { AuditRow } from '../api/answers.ts';
import type { State } from '../api/state.ts';
import { MOST_EVENTS } from '../api/state.ts';
import type { FeedEntry } from '../model/feed.ts';
import { entry } from '../model/feed.ts';
import { h, mark } from '../view/dom.ts';
import type { Section } from '../view/panel.ts';
import { listing } from '../view/panel.ts';
import { time } from '../view/words.ts';

/** What changed, as this node saw it. */
export function events(state: State): Section {
  return listing<FeedEntry>(state, {
    id: 'events',
    title: 'Events',
    order: 91,
    half: true,
    needs: [],
    rows: () => state.events.map(entry).reverse(),
    key: (row) => row.id,
    data: (row) => ({ time: row.time, kind: row.kind, event: row.text, cause: row.cause }),
    empty: 'No events since the http component was loaded.',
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
    title: 'Audit log',
    order: 92,
    half: true,
    needs: ['network/audit'],
    rows: () => [...state.rows('network/audit')].reverse(),
    isShown: () => !state.problem('network/audit'),
    key: (row) => String(row.number),
    data: (row) => ({ ...row }),
    empty: 'No entries.',
    columns: [
      { head: 'Time', kind: 'number', text: (row) => time(row.time), whole: (row) => row.time },
      { head: 'User', kind: 'short', text: (row) => row.who },
      { head: 'Action', text: (row) => `${row.action === 'command' ? '' : row.action} ${row.details}`.trim() },
      { head: 'Result', minor: true, text: (row) => row.outcome },
    ],
  });
}
