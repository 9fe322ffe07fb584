/** The responses of the core's commands, as far as the page uses them. Their texts may come from any member. */
export interface Answers {
  'node/status': Record<string, unknown>;
  'node/health': HealthRow[];
  'network/members': MemberRow[];
  'network/nodes': NodeRow[];
  'network/status': StatusRow[];
  'network/directives': DirectiveRow[];
  'network/waves': WaveRow[];
  'network/roles': RoleRow[];
  'network/proposals': ProposalRow[];
  'network/audit': AuditRow[];
  'p2p/peers': PeerRow[];
  'dashboard/views': ViewRow[];
}

/** A read-only command, by its path below the root of the API. */
export type Path = keyof Answers;

export interface HealthRow { check: string; well: boolean; problem: string; do: string; detail: string }
export interface MemberRow {
  name: string; peer: string; access: string; roles: string[]; labels: string[]; issued: string; state: string;
}
export interface NodeRow {
  node: string; peer: string; alive: boolean; roles: string[]; maintenance: string | null;
  components: string[]; status: string[]; 'not understood': string[];
}
export interface StatusRow { component: string; wanted: string; node: string; runs: string; difference: string }
export interface DirectiveRow {
  component: string; versions: string; on: string; once: string; settings: string[]; roles: string[];
  labels: string[]; resources: unknown; priority: number | null; number: number | null; signed: string | null;
  'not followed': string;
}
export interface WaveRow {
  component: string; from: string; to: string; paused: boolean; wave: number; node: string; state: string;
  detail: string;
}
export interface RoleRow { role: string; components: string[]; members: string[]; 'not taken': string[] }
export interface ProposalRow { kind: string; key: string; number: number; signers: string[] }
export interface AuditRow {
  number: number; time: string; who: string; action: string; details: string; outcome: string;
}
export interface PeerRow { peer: string; address: string; direction: string; security: string; since: string }
export interface ViewRow { bundle: string; definition: string; problem: string }
