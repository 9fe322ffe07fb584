import type { MemberRow, NodeRow, StatusRow } from '../api/answers.ts';
import { groupBy } from './groups.ts';

/** A component that a member reports. */
export interface Running { component: string; version: string; state: string }

export type Condition = 'well' | 'busy' | 'warn' | 'bad' | 'idle';

/** One member: its certificate and its own report. */
export interface Member {
  peer: string;
  name: string;
  access: string;
  roles: string[];
  labels: Map<string, string>;
  issued: string;
  running: Running[];
  status: string[];
  condition: Condition;
  /** The problem or the change in progress; empty if the member is healthy. */
  why: string;
}

/** Whether a difference of `network status` is a change in progress. */
export const isPending = (difference: string): boolean => difference === 'on its way' || difference === 'pending';
/** This difference is shown once for the member, and not for each of its components. */
export const isUnreachable = (difference: string): boolean => /^the node is (not heard|unreachable)$/.test(difference);
/** A difference as the page shows it. */
export const reason = (difference: string): string => (isPending(difference) ? 'pending' : difference);

/** All members, the oldest first: so each keeps its place while others come. */
export function members(known: MemberRow[], nodes: NodeRow[], status: StatusRow[]): Member[] {
  const reports = new Map(nodes.map((node) => [node.peer, node]));
  const differences = groupBy(
    status.filter((row) => row.difference && !isUnreachable(row.difference)), (row) => row.node);
  return known
    .filter((member) => member.state !== 'revoked' && member.state !== 'excluded')
    .map((member) => joined(member, reports.get(member.peer), differences.get(member.name) ?? []))
    .sort((a, b) => a.issued.localeCompare(b.issued) || a.peer.localeCompare(b.peer));
}

function joined(known: MemberRow, report: NodeRow | undefined, differences: StatusRow[]): Member {
  const [condition, why] = judged(report, differences);
  return {
    peer: known.peer,
    name: known.name,
    access: known.access,
    roles: report?.roles ?? known.roles,
    labels: new Map(known.labels.map((label) => pair(label, '='))),
    issued: known.issued,
    running: (report?.components ?? []).map(running),
    status: report?.status ?? [],
    condition,
    why,
  };
}

function judged(report: NodeRow | undefined, differences: StatusRow[]): [Condition, string] {
  if (!report?.alive) {
    return ['bad', 'unreachable'];
  }
  if (report.maintenance) {
    return ['idle', 'in maintenance'];
  }
  const wrong = differences.find((row) => !isPending(row.difference)) ?? differences[0];
  if (wrong) {
    return [isPending(wrong.difference) ? 'busy' : 'warn', `${wrong.component}: ${reason(wrong.difference)}`];
  }
  const error = report['not understood'][0];
  return error ? ['warn', error] : ['well', ''];
}

function pair(text: string, sign: string): [string, string] {
  const at = text.indexOf(sign);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + sign.length)];
}

/** The colour of a component's state. */
export function look(state: string): Condition {
  return state === 'ACTIVE' ? 'well' : state === 'STARTING' ? 'busy' : 'warn';
}

/** `greeter 0.1.0`, or with a state behind it. */
export function running(text: string): Running {
  const [component = '', version = '', ...state] = text.split(' ');
  return { component, version, state: state.join(' ') || 'ACTIVE' };
}

/** The groups by which members can be shown: their roles, and each label that several have. */
export function groupings(all: Member[]): string[] {
  const counts = new Map<string, Set<string>>();
  for (const member of all) {
    for (const [label, value] of member.labels) {
      counts.set(label, (counts.get(label) ?? new Set()).add(value));
    }
  }
  const useful = [...counts].filter(([, values]) => values.size > 1 && values.size < all.length);
  return useful.map(([label]) => label).sort();
}

/** Members by a label; those without it last. */
export function grouped(all: Member[], label: string): Map<string, Member[]> {
  const groups = groupBy(all, (member) => label && (member.labels.get(label) ?? ''));
  return new Map([...groups].sort(([a], [b]) => Number(!a) - Number(!b) || a.localeCompare(b)));
}
