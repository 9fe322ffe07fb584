/** `1 member`, `4 members`. */
export function count(number: number, one: string, many = `${one}s`): string {
  return `${number.toLocaleString()} ${number === 1 ? one : many}`;
}

/** Some of many, by name: `attic, cellar and 3 more`. */
export function some(names: string[], most = 3): string {
  const rest = names.length - most;
  return rest > 0 ? `${names.slice(0, most).join(', ')} and ${rest.toLocaleString()} more` : names.join(', ');
}

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

export function bytes(number: number): string {
  const unit = Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, number)) / 10));
  const value = number / 1024 ** unit;
  return `${value.toFixed(unit > 0 && value < 10 ? 1 : 0)} ${UNITS[unit]}`;
}

/** A time of today without its date. */
export function time(text: string, now = new Date()): string {
  const at = new Date(text);
  if (Number.isNaN(at.getTime())) {
    return text;
  }
  const clock = at.toLocaleTimeString('en-GB');
  return at.toDateString() === now.toDateString() ? clock : `${at.toLocaleDateString('sv-SE')} ${clock}`;
}

/** Seconds in the largest unit that keeps them readable. */
export function duration(seconds: number): string {
  const [size, unit] = ([[86_400, 'd'], [3600, 'h'], [60, 'min']] as const)
    .find(([one]) => seconds >= 2 * one) ?? [1, 's'];
  return `${Math.round(seconds / size)} ${unit}`;
}

/** The end of a peer ID or CID, which is enough to distinguish two. */
export function brief(peer: string): string {
  return peer.length > 12 ? `…${peer.slice(-8)}` : peer;
}
