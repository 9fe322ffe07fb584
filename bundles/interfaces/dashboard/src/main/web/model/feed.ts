import type { NodeEvent } from '../api/events.ts';
import type { Condition } from './members.ts';

/** An event as a sentence. */
export interface FeedEntry {
  id: string; time: string; kind: string; text: string; cause: string; condition: Condition;
}

const CHANGES: Record<string, [string, Condition]> = {
  LOADED: ['was loaded', 'well'],
  UNLOADED: ['was unloaded', 'idle'],
  UPDATED: ['was updated', 'well'],
  ROLLED_BACK: ['was rolled back', 'warn'],
  FAILED: ['failed', 'bad'],
  QUARANTINED: ['is quarantined', 'bad'],
};

export function entry({ id, kind, data }: NodeEvent): FeedEntry {
  const text = (name: string): string => String(data[name] ?? '');
  const event = { id, time: text('time'), kind, cause: '' };
  switch (kind) {
    case 'component': {
      const [change, condition] = CHANGES[text('change')] ?? [text('change').toLowerCase(), 'idle'];
      const cause = [text('cause'), text('detail')].filter(Boolean).join(': ');
      return { ...event, text: `${text('component')} ${text('version')} ${change}`, cause, condition };
    }
    case 'member':
      return data.alive === true
        ? { ...event, text: `${text('name')} is reachable`, condition: 'well' }
        : { ...event, text: `${text('name')} is unreachable`, condition: 'bad' };
    case 'directive':
      return {
        ...event, text: `Directive for ${text('component')} ${text('change') === 'given' ? 'set' : 'removed'}`,
        condition: 'busy',
      };
    case 'roll-out':
      return {
        ...event, text: `Rollout of ${text('component')}: ${text('course') || 'finished'}`,
        condition: text('course') ? 'busy' : 'well',
      };
    case 'health': {
      const problems = Array.isArray(data.problems)
        ? data.problems.map((one: { problem?: string }) => one.problem ?? '') : [];
      return {
        ...event, text: data.well === true ? 'This node is healthy' : 'This node is unhealthy',
        cause: problems.join('; '),
        condition: data.well === true ? 'well' : 'warn',
      };
    }
    default:
      return { ...event, text: JSON.stringify(data), condition: 'idle' };
  }
}
