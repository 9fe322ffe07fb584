import type { Answers, Path } from './answers.ts';
import type { Client } from './client.ts';
import { Refusal } from './client.ts';
import type { NodeEvent } from './events.ts';

/** How often each answer is asked for, and which events make it old at once. */
const SCHEDULE: Record<Path, [seconds: number, ...events: string[]]> = {
  'network/nodes': [5, 'member', 'component', 'directive', 'roll-out'],
  'network/members': [30, 'member'],
  'network/status': [5, 'member', 'component', 'directive', 'roll-out'],
  'p2p/peers': [10, 'member'],
  'node/status': [15],
  'node/health': [15, 'health'],
  'network/directives': [15, 'directive', 'roll-out'],
  'network/waves': [5, 'directive', 'roll-out'],
  'container/services': [5, 'member', 'directive'],
  'vm/list': [10, 'member', 'directive'],
  'ram/status': [3],
  'ipfs/stat': [15],
  'ipfs/replicas': [15],
  'bft/status': [3],
  'bft/validators': [10, 'member'],
  'spore/status': [10],
  'spore/members': [15],
  'spore/managers': [15],
  'network/roles': [30],
  'network/proposals': [15, 'directive'],
  'network/audit': [20, 'directive'],
};

/** A command that is not there is asked for again so seldom, unless a component came. */
const MISSING_SECONDS = 60;

const EXPECTED = /belongs to no network|has no validators/;

type Row<P extends Path> = Answers[P] extends (infer R)[] ? R : never;

interface Held { text: string; value?: unknown; missing: boolean; problem: string; due: number; asked: boolean }

/** The latest answers of the node. Who draws them is told which changed. */
export class State {
  private readonly held = new Map<Path, Held>();
  /** When members were heard or fell silent, by peer id. */
  readonly turned = new Map<string, string>();
  readonly events: NodeEvent[] = [];

  /** @param refused told when the token holds no more */
  constructor(
    private readonly client: Client, private readonly changed: (paths: Set<Path>) => void,
    private readonly refused: () => void,
  ) {
    for (const path of Object.keys(SCHEDULE) as Path[]) {
      this.held.set(path, { text: '', missing: false, problem: '', due: 0, asked: false });
    }
  }

  get<P extends Path>(path: P): Answers[P] | undefined {
    return this.held.get(path)?.value as Answers[P] | undefined;
  }

  /** Its rows; none while there is no answer. */
  rows<P extends Path>(path: P): Row<P>[] {
    const value = this.get(path);
    return Array.isArray(value) ? value as Row<P>[] : [];
  }

  /** Whether the component that brings this command is not loaded. */
  isMissing(path: Path): boolean {
    return this.held.get(path)?.missing ?? false;
  }

  /** Why there is no answer, in the node's words. */
  problem(path: Path): string {
    return this.held.get(path)?.problem ?? '';
  }

  /** The same as a sentence, unless the command is only not loaded, or needs a network that the node has not joined. */
  failure(path: Path): string {
    const problem = this.problem(path);
    return problem && !this.isMissing(path) && !EXPECTED.test(problem)
      ? `${path.replace('/', ' ')} failed: ${problem}`
      : '';
  }

  /** All of those. */
  failures(): string[] {
    return [...this.held.keys()].map((path) => this.failure(path)).filter(Boolean);
  }

  /** Asks for all that is old. Ends when all has been answered. */
  async renew(now: number): Promise<void> {
    const old = [...this.held].filter(([, held]) => !held.asked && held.due <= now);
    await Promise.all(old.map(([path, held]) => this.ask(path, held, now)));
  }

  private async ask(path: Path, held: Held, now: number): Promise<void> {
    held.asked = true;
    const before = `${held.missing} ${held.problem} ${held.text}`;
    try {
      const text = await this.client.get(path);
      if (text !== held.text) {
        held.value = JSON.parse(text);
      }
      Object.assign(held, { text, missing: false, problem: '' });
    } catch (problem) {
      // While the node does not answer, what it said last is shown.
      if (problem instanceof Refusal) {
        Object.assign(held, {
          text: '', value: undefined, missing: problem.status === 404, problem: problem.message,
        });
        if (problem.status === 401) {
          this.refused();
        }
      }
    } finally {
      held.asked = false;
      held.due = now + 1000 * (held.missing ? MISSING_SECONDS : SCHEDULE[path][0]);
    }
    if (before !== `${held.missing} ${held.problem} ${held.text}`) {
      this.changed(new Set([path]));
    }
  }

  /** All that these events make old is asked for at the next renewal. */
  tell(events: NodeEvent[]): void {
    for (const event of events) {
      if (event.kind === 'lost') {
        this.outdate();
        continue;
      }
      this.events.push(event);
      if (event.kind === 'member') {
        this.turned.set(String(event.data.peer), String(event.data.time));
      }
      for (const [path, held] of this.held) {
        if (SCHEDULE[path].includes(event.kind) || (held.missing && event.kind === 'component')) {
          held.due = 0;
        }
      }
    }
    this.events.splice(0, this.events.length - MOST_EVENTS);
    this.changed(new Set());
  }

  /** Something was done: all may be different. */
  outdate(): void {
    this.held.forEach((held) => (held.due = 0));
  }
}

export const MOST_EVENTS = 1000;
