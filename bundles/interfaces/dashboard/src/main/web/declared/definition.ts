import type { ViewRow } from '../api/answers.ts';

/** The format of `OSGI-INF/dashboard.json`, which docs/dashboard-views.md describes. */
export interface SectionDefinition {
  id: string; title: string; page?: string; order?: number; half?: boolean; hideEmpty?: boolean; parts: Part[];
  actions?: ActionDefinition[];
}

export type Part = FactsPart | TablePart | UsagePart | LogPart | GraphPart | DagPart | ChartPart;
export interface FactsPart { show: 'facts'; source: SourceDefinition; fields: Field[] }
export interface TablePart {
  show: 'table'; source: SourceDefinition; fields: Field[]; title?: string; empty?: string; limit?: number;
  actions?: ActionDefinition[];
}
export interface UsagePart {
  show: 'usage'; source: SourceDefinition; name: string; cpu: string; memory: string; limit?: string; empty?: string;
}
export interface LogPart { show: 'log'; command: string[]; options?: Record<string, string> }
export interface GraphPart { show: 'graph'; source: SourceDefinition; name: string; links: string; group?: string }
export interface DagPart {
  show: 'dag'; source: SourceDefinition; id: string; parents: string; label: string; detail?: string; link?: string;
  warn?: Test; limit?: number; empty?: string;
}
export interface ChartPart {
  show: 'chart'; source: SourceDefinition; title: string; label?: string; unit?: string; min?: number; max?: number;
  empty?: string; input?: { name: string; label: string; hint?: string };
}

export interface Polled { command?: string[]; options?: Record<string, string>; rows?: string }
export interface SourceDefinition extends Polled {
  status?: string; seconds?: number; optional?: boolean; each?: Polled & { field: string };
}

const TYPES = ['text', 'word', 'code', 'id', 'number', 'bytes', 'time', 'seconds', 'ratio', 'quota'] as const;

export interface Field {
  label: string; field: string; type?: typeof TYPES[number]; of?: string; link?: string; minor?: boolean;
  warn?: Test; alert?: string;
}
export interface Test { field: string; is?: string; not?: string }

export interface ActionDefinition {
  label: string; title: string; command: string[]; options?: Record<string, string>; confirm?: string; dryRun?: Test;
  inputs?: { name: string; label: string; value?: string; hint?: string; required?: boolean }[];
}

type Check = (value: unknown, at: string) => void;

function expect(what: string, holds: (value: unknown) => boolean): Check {
  return (value, at) => {
    if (!holds(value)) {
      throw new Error(`${at}: expected ${what}`);
    }
  };
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isName = (value: unknown): boolean => typeof value === 'string' && /^[a-z][a-z0-9-]*$/.test(value);
const text = expect('a string', (value) => typeof value === 'string');
const flag = expect('true or false', (value) => typeof value === 'boolean');
const number = expect('a number', (value) => typeof value === 'number');
const positive = expect('a number of at least 1', (value) => typeof value === 'number' && value >= 1);
const name = expect('lowercase letters, digits and hyphens', isName);
const oneOf = (...all: readonly unknown[]): Check => expect(all.join(' or '), (value) => all.includes(value));
const options = expect('an object of strings',
  (value) => isObject(value) && Object.values(value).every((one) => typeof one === 'string'));
// Scope and name are literal, so that no value can select another command.
const command = expect('a list of scope, command and arguments', (value) =>
  Array.isArray(value) && isName(value[0]) && isName(value[1]) && value.every((word) => typeof word === 'string'));

function list(item: Check): Check {
  return (value, at) => {
    expect('a list', Array.isArray)(value, at);
    (value as unknown[]).forEach((one, i) => item(one, `${at}[${i}]`));
  };
}

function object(required: Record<string, Check>, optional: Record<string, Check> = {}): Check {
  const known = { ...required, ...optional };
  return (value, at) => {
    expect('an object', isObject)(value, at);
    const given = value as Record<string, unknown>;
    Object.entries(known).filter(([key]) => key in required || key in given)
      .forEach(([key, check]) => check(given[key], `${at}.${key}`));
    const unknown = Object.keys(given).find((key) => !Object.hasOwn(known, key));
    if (unknown !== undefined) {
      throw new Error(`${at}: unknown key "${unknown}"`);
    }
  };
}

const test = object({ field: text }, { is: text, not: text });
const fields = list(object({ label: text, field: text },
  { type: oneOf(...TYPES), of: text, link: name, minor: flag, warn: test, alert: text }));
const actions = list(object({ label: text, title: text, command }, {
  options, confirm: text, dryRun: test,
  inputs: list(object({ name, label: text }, { value: text, hint: text, required: flag })),
}));
const polled = object({ command }, {
  options, rows: text, seconds: positive, optional: flag,
  each: object({ command, field: text }, { options, rows: text }),
});
const source: Check = (value, at) =>
  (isObject(value) && 'status' in value ? object({ status: text }) : polled)(value, at);
const PARTS: Record<string, Check> = {
  facts: object({ show: text, source, fields }),
  table: object({ show: text, source, fields }, { title: text, empty: text, limit: positive, actions }),
  usage: object({ show: text, source, name: text, cpu: text, memory: text }, { limit: text, empty: text }),
  log: object({ show: text, command }, { options }),
  graph: object({ show: text, source, name: text, links: text }, { group: text }),
  dag: object({ show: text, source, id: text, parents: text, label: text },
    { detail: text, link: name, warn: test, limit: positive, empty: text }),
  chart: object({ show: text, source: polled, title: text }, {
    label: text, unit: text, min: number, max: number, empty: text,
    input: object({ name, label: text }, { hint: text }),
  }),
};
const part: Check = (value, at) => {
  const show = isObject(value) ? value.show : undefined;
  oneOf(...Object.keys(PARTS))(show, `${at}.show`);
  PARTS[show as string]?.(value, at);
};
const view = object({
  format: oneOf(1),
  sections: list(object({ id: name, title: text, parts: list(part) },
    { page: name, order: positive, half: flag, hideEmpty: flag, actions })),
});

/** Reads one definition. Throws an error that names the first invalid place. */
export function parse(json: string): SectionDefinition[] {
  const value: unknown = JSON.parse(json.replace(/^\uFEFF/, ''));
  view(value, '$');
  return (value as { sections: SectionDefinition[] }).sections;
}

/** The sections of all valid views, and a message for each invalid one. */
export function collect(rows: ViewRow[], reserved: string[]): { sections: SectionDefinition[]; problems: string[] } {
  const sections: SectionDefinition[] = [];
  const problems: string[] = [];
  for (const row of rows) {
    try {
      if (row.problem) {
        throw new Error(row.problem);
      }
      const own = parse(row.definition);
      const ids = [...reserved, ...[...sections, ...own].map((section) => section.id)];
      const twice = ids.find((id, i) => ids.indexOf(id) !== i);
      if (twice) {
        throw new Error(`the section ID "${twice}" is already in use`);
      }
      sections.push(...own);
    } catch (error) {
      problems.push(`The dashboard view of ${row.bundle} is invalid: ${(error as Error).message}`);
    }
  }
  return { sections, problems };
}
