import type { DirectiveRow, StatusRow } from '../api/answers.ts';
import { groupBy } from './groups.ts';
import type { Condition } from './members.ts';
import { isPending, isUnreachable } from './members.ts';

/** The desired and the actual state of a component. */
export interface Directed {
  component: string;
  wanted: string;
  /** On how many: `all`, `demand`, `none` or a number. */
  on: string;
  /** Members that are reachable and run what they should. */
  right: number;
  /** Members that are reachable and should run it, or do. */
  all: number;
  /** Members that should run it, and are unreachable. */
  unreachable: number;
  /** How many members run each version. */
  versions: Map<string, number>;
  differences: StatusRow[];
  problem: string;
  condition: Condition;
  directive: DirectiveRow;
}

export function directed(directives: DirectiveRow[], status: StatusRow[]): Directed[] {
  const rows = groupBy(status, (row) => row.component);
  return directives.map((directive) => {
    const concerned = rows.get(directive.component) ?? [];
    const own = concerned.filter((row) => !isUnreachable(row.difference));
    const differences = own.filter((row) => row.difference !== '');
    const versions = new Map<string, number>();
    own.filter((row) => row.runs).forEach((row) => versions.set(row.runs, (versions.get(row.runs) ?? 0) + 1));
    // Not a number for `all` and `demand`.
    const unplaced = Number(directive.on) - own.filter((row) => row.wanted !== 'no').length;
    return {
      component: directive.component,
      wanted: concerned.find((row) => row.wanted !== 'no')?.wanted ?? (directive.versions || 'any'),
      on: directive.on,
      right: own.length - differences.length,
      all: own.length,
      unreachable: concerned.length - own.length,
      versions,
      differences,
      problem: directive['not followed'] || (unplaced > 0 ? `${unplaced} of ${directive.on} cannot be placed` : ''),
      condition: unplaced > 0 ? 'warn' : condition(differences, directive['not followed']),
      directive,
    };
  });
}

function condition(differences: StatusRow[], problem: string): Condition {
  if (differences.some((row) => !isPending(row.difference))) {
    return 'warn';
  }
  return differences.length > 0 || problem ? 'busy' : 'well';
}
