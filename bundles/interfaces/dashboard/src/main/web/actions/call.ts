/** A command as the API accepts it. */
export interface Call { path: string; words: string[]; options: Record<string, string | boolean> }

/** The same command for a shell on the node's host. */
export function commandLine(call: Call): string {
  const options = Object.entries(call.options)
    .flatMap(([name, value]) => (value === true ? [`--${name}`] : [`--${name}`, quoted(String(value))]));
  return ['mycelium', ...call.path.split('/'), ...call.words.filter(Boolean).map(quoted), ...options].join(' ');
}

function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** Only the options that have a value. */
export function given(options: Record<string, string | undefined>): Record<string, string> {
  return Object.fromEntries(Object.entries(options).filter((option): option is [string, string] => !!option[1]));
}
