import type { Answers, Path } from './answers.ts';
import type { Client } from './client.ts';
import type { NodeEvent } from './events.ts';
import { Query } from './query.ts';

/** The polling interval of each command, and the events that trigger a request at once. */
const SCHEDULE: Record<Path, [seconds: number, ...events: string[]]> = {
  'network/nodes': [5, 'member', 'component', 'directive', 'roll-out'],
  'network/members': [30, 'member'],
  'network/status': [5, 'member', 'component', 'directive', 'roll-out'],
  'dashboard/views': [30, 'component'],
  'p2p/peers': [10, 'member'],
  'node/status': [15],
  'node/health': [15, 'health'],
  'network/directives': [15, 'directive', 'roll-out'],
  'network/waves': [5, 'directive', 'roll-out'],
  'network/roles': [30],
  'network/proposals': [15, 'directive'],
  'network/audit': [20, 'directive'],
};

export const MOST_EVENTS = 1000;

type Row<P extends Path> = Answers[P] extends (infer R)[] ? R : never;

/** The latest responses of the core's commands, and the node's events. */
export class State {
  private readonly queries = new Map<Path, Query>();
  /** When each member last became reachable or unreachable, by peer ID. */
  readonly turned = new Map<string, string>();
  readonly events: NodeEvent[] = [];
  /** Increases with each action and event, so that the views of components know when to refresh. */
  generation = 0;

  /**
   * @param changed called with the commands whose response changed, or with none after events
   * @param refused called when the token is no longer valid
   */
  constructor(
    client: Client, private readonly changed: (paths: Set<Path>) => void, private readonly refused: () => void,
  ) {
    for (const path of Object.keys(SCHEDULE) as Path[]) {
      this.queries.set(path, new Query(client, path, [], SCHEDULE[path][0]));
    }
  }

  get<P extends Path>(path: P): Answers[P] | undefined {
    return this.queries.get(path)?.value as Answers[P] | undefined;
  }

  /** The rows of a command; none while there is no response. */
  rows<P extends Path>(path: P): Row<P>[] {
    const value = this.get(path);
    return Array.isArray(value) ? value as Row<P>[] : [];
  }

  /** The node's error message for a command. */
  problem(path: Path): string {
    return this.queries.get(path)?.problem ?? '';
  }

  /** The same with the name of the command. */
  failure(path: Path): string {
    const problem = this.problem(path);
    return problem && `${path.replace('/', ' ')} failed: ${problem}`;
  }

  failures(): string[] {
    return [...this.queries.keys()].map((path) => this.failure(path)).filter(Boolean);
  }

  /** Sends the requests that are due, and waits for their responses. */
  async renew(now: number): Promise<void> {
    await Promise.all([...this.queries].map(async ([path, query]) => {
      if (await query.poll(now)) {
        this.changed(new Set([path]));
        if (query.status === 401) {
          this.refused();
        }
      }
    }));
  }

  /** Records events, and expires the responses that they affect. */
  receive(events: NodeEvent[]): void {
    this.generation++;
    for (const event of events) {
      if (event.kind === 'lost') {
        this.outdate();
        continue;
      }
      this.events.push(event);
      if (event.kind === 'member') {
        this.turned.set(String(event.data.peer), String(event.data.time));
      }
      this.queries.forEach((query, path) => SCHEDULE[path].includes(event.kind) && query.expire());
    }
    this.events.splice(0, this.events.length - MOST_EVENTS);
    this.changed(new Set());
  }

  /** Expires all responses, as after an action. */
  outdate(): void {
    this.generation++;
    this.queries.forEach((query) => query.expire());
  }
}
