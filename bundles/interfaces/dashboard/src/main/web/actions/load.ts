import { h } from '../view/dom.ts';
import { facts } from '../view/panel.ts';
import { bytes, count } from '../view/words.ts';
import type { Action } from './dialog.ts';

interface Plan {
  component: string; version: string; 'fetch bytes': number; install: string[]; 'would restart': string[];
  warnings: string[];
}

/** Loads a component on this node, which adds its views to the page. */
export function load(): Action {
  return {
    title: 'Load a component on this node', verb: 'Load',
    fields: [{ name: 'component', label: 'Component', must: true, hint: 'such as containers or ipfs' }],
    call: ({ component = '' }) => ({ path: 'component/load', words: [component], options: {} }),
    plan: async ({ component = '' }, client) => {
      const plan = JSON.parse(await client.get('component/plan', ['load', component])) as Plan;
      return [facts([
        ['Version', plan.version],
        ['Download', bytes(plan['fetch bytes'])],
        ['Installs', count(plan.install.length, 'bundle')],
        ['Restarts', plan['would restart'].join(', ') || 'nothing'],
      ]), ...plan.warnings.map((text) => h('p', { class: 'problem' }, text))];
    },
  };
}
