import type { NodeRow } from '../api/answers.ts';
import type { Client } from '../api/client.ts';
import { Query } from '../api/query.ts';
import type { Polled, SourceDefinition } from './definition.ts';
import type { Row } from './values.ts';
import { callOf, plain, rowsOf, valueOf } from './values.ts';

export const SECONDS = 10;
/** Each value costs one request in each interval. */
const MOST_VALUES = 20;

/** The rows of a part: from a command, from one command for each value of another, or from the nodes' status lines. */
export class Source {
  private readonly outer: Query | undefined;
  /** By the value of `each`; a plain command has the empty key. */
  private queries = new Map<string, Query>();

  /** @param variables what the templates of the commands can refer to */
  constructor(
    private readonly client: Pick<Client, 'get'>, readonly definition: SourceDefinition,
    private readonly variables: Row, private readonly nodes: () => NodeRow[],
  ) {
    if (definition.each) {
      this.outer = this.query(definition.each, {});
    } else if (definition.command) {
      this.queries.set('', this.query(definition, {}));
    }
  }

  /** Sends the requests that are due. Returns whether a response changed. */
  async poll(now: number): Promise<boolean> {
    const listed = await this.outer?.poll(now) ?? false;
    if (listed) {
      this.queries = new Map(this.values().slice(0, MOST_VALUES).map((value) =>
        [value, this.queries.get(value) ?? this.query(this.definition, this.tag(value))]));
    }
    const changed = await Promise.all([...this.queries.values()].map((query) => query.poll(now)));
    return listed || changed.includes(true);
  }

  expire(): void {
    this.all().forEach((query) => query.expire());
  }

  isLoading(): boolean {
    return this.all().some((query) => query.value === undefined && !query.problem);
  }

  rows(): Row[] {
    if (this.definition.status === undefined) {
      return this.samples().map(({ row }) => row);
    }
    const start = `${this.definition.status}: `;
    return this.nodes().filter((node) => node.alive).flatMap((node) => node.status
      .filter((line) => line.startsWith(start)).map((line) => ({ node: node.node, status: line.slice(start.length) })));
  }

  /** The rows with the time of their arrival. */
  samples(): { row: Row; at: number }[] {
    return [...this.queries].flatMap(([value, query]) =>
      rowsOf(query.value, this.definition.rows).map((row) =>
        ({ row: { ...row, ...this.tag(value) }, at: query.at })));
  }

  /** Why rows are missing. */
  problems(): string[] {
    const values = this.values().length;
    return [...new Set(this.all().map((query) => query.problem).filter(Boolean)),
      ...(values > MOST_VALUES ? [`Only the first ${MOST_VALUES} of ${values} are shown.`] : [])];
  }

  private all(): Query[] {
    return [...(this.outer ? [this.outer] : []), ...this.queries.values()];
  }

  private values(): string[] {
    const { field = '', rows } = this.definition.each ?? {};
    return [...new Set(rowsOf(this.outer?.value, rows).map((row) => plain(valueOf(row, field))).filter(Boolean))];
  }

  private tag(value: string): Row {
    return this.definition.each ? { [this.definition.each.field]: value } : {};
  }

  private query(polled: Polled, more: Row): Query {
    const { path, words, options } = callOf(polled.command ?? [], polled.options, { ...this.variables, ...more });
    return new Query(this.client, path, words, this.definition.seconds ?? SECONDS, options);
  }
}
