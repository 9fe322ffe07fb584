import type { Client } from './client.ts';
import { Refusal } from './client.ts';

/** The latest response of one read-only command. */
export class Query {
  value: unknown;
  /** The node's error message, if the last request failed. */
  problem = '';
  /** The HTTP status of that error. */
  status = 0;
  /** When the value arrived, in milliseconds of `performance.now()`. */
  at = 0;
  private text = '';
  private due = 0;
  private running = false;

  constructor(
    private readonly client: Pick<Client, 'get'>, readonly path: string, private readonly words: string[],
    private readonly seconds: number, private readonly options: Record<string, string | boolean> = {},
  ) {}

  /** Makes the next poll send a request. */
  expire(): void {
    this.due = 0;
  }

  /** Sends a request if one is due. Returns whether the response changed. */
  async poll(now: number): Promise<boolean> {
    if (this.running || now < this.due) {
      return false;
    }
    this.running = true;
    this.due = now + 1000 * this.seconds;
    const [text, problem] = [this.text, this.problem];
    try {
      const response = await this.client.get(this.path, this.words, this.options);
      const value: unknown = response === text ? this.value : JSON.parse(response);
      Object.assign(this, { text: response, value, problem: '', status: 0, at: performance.now() });
    } catch (error) {
      // Without a connection the last response stays, and the header shows that the page is offline.
      if (error instanceof Refusal) {
        Object.assign(this, { text: '', value: undefined, problem: error.message, status: error.status });
      }
    } finally {
      this.running = false;
    }
    return text !== this.text || problem !== this.problem;
  }
}
