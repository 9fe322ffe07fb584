import type { DirectiveRow, WaveRow } from '../api/answers.ts';
import type { Directed } from '../model/components.ts';
import type { Member } from '../model/members.ts';
import { count } from '../view/words.ts';
import type { Call } from './call.ts';
import { given } from './call.ts';
import type { Action, Values } from './dialog.ts';
import type { Candidate } from './plans.ts';
import { placement, sentence } from './plans.ts';

/** Creates a directive, or changes the given one. */
export function direct(now?: DirectiveRow): Action {
  const call = (values: Values): Call => ({
    path: 'network/direct',
    words: [values.versions ? `${values.component}@${values.versions}` : values.component ?? ''],
    options: given({
      on: values.on, roles: values.roles, labels: values.labels, from: values.from, set: now?.settings[0],
      ...(values.from ? { canaries: values.canaries, wave: values.wave, window: values.window } : {}),
    }),
  });
  return {
    title: now ? `Change ${now.component}` : 'Direct a component',
    verb: 'Direct',
    fields: [
      { name: 'component', label: 'Component', value: now?.component ?? '', must: true },
      {
        name: 'versions', label: 'Versions', value: now?.versions ?? '',
        hint: 'a version, or a range such as [1.2,2); empty for any',
      },
      { name: 'on', label: 'Run on', value: now?.on ?? 'all', hint: 'all, none, demand, or a number of members' },
      {
        name: 'roles', label: 'Roles', under: 'Placement', value: now?.roles.join(',') ?? '',
        hint: 'only members with one of these roles',
      },
      {
        name: 'labels', label: 'Labels', under: 'Placement', value: now?.labels.join(',') ?? '',
        hint: 'only members with these labels, such as site=north',
      },
      { name: 'from', label: 'From version', under: 'Rolling update', hint: 'the versions that run now' },
      {
        name: 'canaries', label: 'Canaries', under: 'Rolling update', value: '1',
        hint: 'members in the first wave',
      },
      {
        name: 'wave', label: 'Wave size', under: 'Rolling update', value: '25',
        hint: 'percent of the members in each later wave',
      },
      {
        name: 'window', label: 'Healthy time', under: 'Rolling update', value: '300',
        hint: 'seconds that a wave must stay healthy',
      },
    ],
    call,
    plan: async (values, client) => {
      const { path, words, options } = call(values);
      return placement(await client.post(path, words, { ...options, 'dry-run': true }) as Candidate[]);
    },
  };
}

/** Whether the form above covers the whole directive. Anything else would be lost. */
export function isPlain(now: DirectiveRow): boolean {
  return now.settings.length < 2 && !now.once && !now.resources && !now.priority && !now.component.includes('/');
}

function about(command: string, component: string): () => Call {
  return () => ({ path: `network/${command}`, words: [component], options: {} });
}

export function undirect(row: Directed): Action {
  return {
    title: `Remove ${row.component}`, verb: 'Remove', fields: [], call: about('undirect', row.component),
    plan: () => sentence(`The directive for ${row.component} is removed. ${
      count(row.all, 'member')} will unload it, unless it is still in use there.`),
  };
}

export function pause(row: Directed): Action {
  return {
    title: `Pause the rollout of ${row.component}`, verb: 'Pause', fields: [], call: about('pause', row.component),
    plan: () => sentence('No further member is updated. Updated members keep the new version.'),
  };
}

export function resume(row: Directed): Action {
  return {
    title: `Resume the rollout of ${row.component}`, verb: 'Resume', fields: [], call: about('resume', row.component),
    plan: () => sentence('The next wave starts when the previous one is healthy.'),
  };
}

export function rollBack(row: Directed, waves: WaveRow[]): Action {
  const changed = waves.filter((wave) => wave.state === 'runs').length;
  return {
    title: `Roll ${row.component} back`, verb: 'Roll back', fields: [], call: about('rollback', row.component),
    plan: () => sentence(`${count(changed, 'member')} on ${waves[0]?.to ?? row.wanted} will return to ${
      waves[0]?.from || 'the previous version'}, all at once.`),
  };
}

export function promote(member: Member, roles: string[]): Action {
  return {
    title: `Promote ${member.name}`, verb: 'Promote',
    fields: [{ name: 'role', label: 'Role', must: true, hint: roles.length > 0 ? `defined: ${roles.join(', ')}` : '' }],
    call: (values) => ({ path: 'network/promote', words: [member.name, values.role ?? ''], options: {} }),
    plan: (values) => sentence(`${member.name} gets the role ${values.role}, and loads its components.`),
  };
}

export function demote(member: Member): Action {
  return {
    title: `Demote ${member.name}`, verb: 'Demote',
    fields: [{ name: 'role', label: 'Role', choices: member.roles }],
    call: (values) => ({ path: 'network/demote', words: [member.name, values.role ?? ''], options: {} }),
    plan: (values) => sentence(
      `${member.name} loses the role ${values.role}, and unloads the components that only this role requires.`),
  };
}
