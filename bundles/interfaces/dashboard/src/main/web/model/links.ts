import type { PeerRow } from '../api/answers.ts';
import type { Link } from '../graph/graph.ts';
import type { Member } from './members.ts';

export const LINE = 'connections: ';

/**
 * The connections between members: this node's peers, and the peer ID suffixes that the other members report.
 * An unreachable member has no links.
 */
export function links(members: Member[], peers: PeerRow[], self: string): Link[] {
  const living = members.filter((member) => member.condition !== 'bad');
  const byEnd = new Map(living.map((member) => [member.peer.slice(-END), member.peer]));
  const found = new Map<string, Link>();
  const add = (from: string, end: string): void => {
    const to = byEnd.get(end);
    if (to && to !== from && byEnd.has(from.slice(-END))) {
      const link: Link = from < to ? [from, to] : [to, from];
      found.set(link.join(), link);
    }
  };
  peers.forEach((peer) => add(self, peer.peer.slice(-END)));
  living.forEach((member) => member.status
    .filter((line) => line.startsWith(LINE))
    .forEach((line) => line.slice(LINE.length).split(' ').forEach((end) => add(member.peer, end))));
  return [...found.values()];
}

/** The length of the reported suffixes. */
const END = 6;
