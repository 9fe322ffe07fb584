/** An error response of the node. */
export class Refusal extends Error {
  constructor(readonly status: number, message: string) {
    super(message);
  }
}

/** The node runs four commands for one token at once; one is left for the user's actions. */
const AT_ONCE = 3;
const TRIES = 4;

type Options = Record<string, string | boolean>;

/** Runs commands, each named `SCOPE/COMMAND`, through the node's HTTP API. */
export class Client {
  private free = AT_ONCE;
  private readonly waiting: (() => void)[] = [];

  /** @param root address of the API, with a slash at its end */
  constructor(readonly root: URL, private readonly token: string) {}

  /** Runs a read-only command, and returns its JSON text. */
  async get(path: string, words: string[] = [], options: Options = {}): Promise<string> {
    const query = new URLSearchParams([...words.map((word) => ['word', word]),
      ...Object.entries(options).map(([name, value]) => [name, String(value)])]).toString();
    await this.slot();
    try {
      return await this.send(query ? `${path}?${query}` : path, {});
    } finally {
      this.release();
    }
  }

  /** Runs any other command. It may take long, so it does not occupy a slot. */
  async post(path: string, words: string[], options: Options = {}): Promise<unknown> {
    const body = JSON.stringify({ words, options });
    return JSON.parse(await this.send(path, {
      method: 'POST', body, headers: { 'Content-Type': 'application/json' },
    }));
  }

  /** Runs a command whose method is not known. */
  async run(path: string, words: string[], options: Options): Promise<unknown> {
    try {
      return JSON.parse(await this.get(path, words, options));
    } catch (error) {
      if (error instanceof Refusal && error.status === 405) {
        return this.post(path, words, options);
      }
      throw error;
    }
  }

  /** Opens a stream. */
  open(path: string, headers: Record<string, string>, signal: AbortSignal): Promise<Response> {
    return fetch(new URL(path, this.root), { headers: { ...this.authorization(), ...headers }, signal });
  }

  private async send(path: string, request: RequestInit): Promise<string> {
    for (let tries = 1; ; tries++) {
      const response = await fetch(new URL(path, this.root), {
        ...request, headers: { ...this.authorization(), ...request.headers },
      });
      const text = await response.text();
      // A failed check, as of `node health`, still returns rows.
      if (response.ok || (response.status === 422 && text.startsWith('['))) {
        return text;
      }
      if (response.status !== 429 || tries === TRIES) {
        throw new Refusal(response.status, reason(text, response.status));
      }
      await new Promise((done) => setTimeout(done, 1000 * Number(response.headers.get('Retry-After') ?? 1)));
    }
  }

  private authorization(): Record<string, string> {
    return { Authorization: `Bearer ${this.token}` };
  }

  private async slot(): Promise<void> {
    if (this.free > 0) {
      this.free--;
    } else {
      await new Promise<void>((go) => this.waiting.push(go));
    }
  }

  private release(): void {
    const next = this.waiting.shift();
    if (next) {
      next();
    } else {
      this.free++;
    }
  }
}

function reason(text: string, status: number): string {
  try {
    const answer: unknown = JSON.parse(text);
    if (typeof answer === 'object' && answer !== null && 'error' in answer) {
      return String(answer.error);
    }
  } catch {
    // A proxy may respond with something other than JSON.
  }
  return `The node returned HTTP status ${status}.`;
}
