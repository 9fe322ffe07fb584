import type { Call } from '../actions/call.ts';
import type { Action, Values } from '../actions/dialog.ts';
import { placement, sentence } from '../actions/plans.ts';
import type { ActionDefinition } from './definition.ts';
import type { Row } from './values.ts';
import { callOf, fill, passes, plain, rowsOf } from './values.ts';

/** The dialog of a declared action. Its templates see the fields of the row, and then the inputs. */
export function action(definition: ActionDefinition, row: Row): Action {
  const call = (values: Values): Call => callOf(definition.command, definition.options, { ...row, ...values });
  const { dryRun, confirm = 'This runs the command below.' } = definition;
  return {
    title: fill(definition.title, row),
    verb: definition.label.replace(/…$/, ''),
    fields: (definition.inputs ?? []).map(({ name, label, value = '', hint, required }) =>
      ({ name, label, hint, value: fill(value, row), must: required })),
    call,
    plan: async (values, client) => {
      if (!dryRun) {
        return sentence(fill(confirm, { ...row, ...values }));
      }
      const { path, words, options } = call(values);
      return placement(rowsOf(await client.post(path, words, { ...options, 'dry-run': true }))
        .map((one) => ({ node: plain(one.node), chosen: passes(dryRun, one), why: plain(one.why) })));
    },
  };
}
