import type { Client } from './client.ts';
import { Refusal } from './client.ts';

/** A change that the node reports. */
export interface NodeEvent { id: string; kind: string; data: Record<string, unknown> }

/** Reads server-sent events, in whatever pieces they come (HTML, 9.2.6, as far as the node uses it). */
export class EventReader {
  private rest = '';
  private lines = new Map<string, string>();
  /** The ID from which to resume after a disconnect. */
  last = '';

  read(piece: string): NodeEvent[] {
    const events: NodeEvent[] = [];
    const lines = (this.rest + piece).split('\n');
    this.rest = lines.pop() ?? '';
    for (const line of lines) {
      if (line !== '') {
        const colon = line.indexOf(': ');
        this.lines.set(line.slice(0, colon), line.slice(colon + 2));
        continue;
      }
      const [id, kind, data] = ['id', 'event', 'data'].map((name) => this.lines.get(name) ?? '');
      this.lines.clear();
      this.last = id || this.last;
      if (kind && data) {
        events.push({ id: this.last, kind, data: JSON.parse(data) as Record<string, unknown> });
      }
    }
    return events;
  }
}

/** Longer than the interval of the node's keepalives. */
const TIMEOUT = 25_000;
const PAUSE = 2_000;

/** Follows the node's events, starting with those that it retains, and reconnects. */
export async function follow(
  client: Client, receive: (events: NodeEvent[]) => void, connected: (live: boolean, why: string) => void,
): Promise<never> {
  const reader = new EventReader();
  // No id of this node, so it sends all that it has.
  reader.last = '0-0';
  for (;;) {
    try {
      await stream(client, reader, receive, () => connected(true, ''));
      connected(false, 'The node closed the connection.');
    } catch (problem) {
      connected(false, problem instanceof Refusal ? problem.message : 'The node does not respond.');
    }
    await new Promise((done) => setTimeout(done, PAUSE));
  }
}

async function stream(
  client: Client, reader: EventReader, receive: (events: NodeEvent[]) => void, live: () => void,
): Promise<void> {
  const timeout = new AbortController();
  let timer = setTimeout(() => timeout.abort(), TIMEOUT);
  try {
    const response = await client.open('events', { 'Last-Event-ID': reader.last }, timeout.signal);
    if (!response.ok || !response.body) {
      throw new Refusal(response.status, `The node refused the event stream (${response.status}).`);
    }
    const pieces = response.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) {
      clearTimeout(timer);
      timer = setTimeout(() => timeout.abort(), TIMEOUT);
      live();
      const events = reader.read(piece.value);
      if (events.length > 0) {
        receive(events);
      }
    }
  } finally {
    clearTimeout(timer);
  }
}
