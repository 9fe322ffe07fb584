import type { Call } from '../actions/call.ts';
import { commandLine } from '../actions/call.ts';
import type { Client } from '../api/client.ts';
import { Refusal } from '../api/client.ts';
import { plain, rowsOf } from '../declared/values.ts';
import { h } from './dom.ts';
import { button } from './panel.ts';

const ENTRY = ['time', 'level', 'logger', 'component', 'thread', 'message', 'exception'];

/** The lines of a response: plain text, entries of `node log`, or the JSON lines of a program. */
export function logLines(response: unknown): string[] {
  return [response].flat().flatMap((entry) => {
    const row = rowsOf(entry)[0] ?? {};
    const keys = Object.keys(row).join();
    if (keys === ENTRY.join()) {
      const head = `${plain(row.time)} ${plain(row.level).toUpperCase()} ${plain(row.component ?? row.logger)}`;
      return [`${head}: ${plain(row.message)}${row.exception ? `\n${plain(row.exception)}` : ''}`];
    }
    const text = keys === 'text' ? plain(row.text) : plain(entry);
    // Terminal colours would appear as noise.
    return text.replace(/\u001b\[[\d;]*m/g, '').split(/\r?\n/).filter(Boolean);
  });
}

/** Loads a log once, and again on request. It does not poll, because the audit log records each request. */
export function logView(
  client: Client, call: Call,
): { element: HTMLElement; tools: Node[]; search(text: string): void } {
  const text = h('pre', { class: 'log', tabindex: 0, hidden: true });
  const note = h('p', { class: 'empty' }, 'Loading…');
  const refresh = button('Refresh', 'Load the latest lines', () => void load(), 'quiet');
  let lines: string[] = [];
  let filter = '';

  function draw(): void {
    text.textContent = lines.filter((line) => line.toLowerCase().includes(filter)).join('\n');
    text.hidden = lines.length === 0;
    text.scrollTop = text.scrollHeight;
  }

  async function load(): Promise<void> {
    refresh.disabled = true;
    try {
      lines = logLines(await client.run(call.path, call.words, call.options));
      note.textContent = lines.length === 0 ? 'The log is empty.' : '';
    } catch (error) {
      lines = [];
      note.replaceChildren(...(error instanceof Refusal && error.status === 403
        ? ['This log requires a token created with --operator. In a shell: ', h('code', {}, commandLine(call))]
        : [(error as Error).message]));
    }
    note.hidden = note.textContent === '';
    refresh.disabled = false;
    draw();
  }

  void load();
  return {
    element: h('div', {}, note, text), tools: [refresh],
    search: (wanted) => {
      filter = wanted.toLowerCase();
      draw();
    },
  };
}
