import { createServer } from 'node:http';
import type { ServerResponse } from 'node:http';
import { readFile } from 'node:fs/promises';
import { extname, join, normalize } from 'node:path';
import { bundledViews } from './bundled.ts';

/** Serves the page and the API of a simulated network: `node simulation.js PAGE MEMBERS [PORT]`. */
const [, , page = '', members = '1000', port = '0'] = process.argv;
const COUNT = Number(members);
const SITES = ['amsterdam', 'frankfurt', 'lagos', 'lima', 'nairobi', 'osaka', 'oslo', 'sydney', 'toronto'];
const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz123456789';
const NOW = Date.now();
const ago = (seconds: number): string => new Date(NOW - seconds * 1000).toISOString();

/** The same number for the same words. */
function hash(...words: (string | number)[]): number {
  return [...words.join()].reduce((sum, letter) => Math.imul(sum ^ letter.charCodeAt(0), 16777619) >>> 0, 2166136261);
}

const peer = (i: number): string =>
  `12D3KooW${Array.from({ length: 44 }, (_, at) => LETTERS[hash(i, at, 'x') % LETTERS.length]).join('')}`;
const name = (i: number): string => `${SITES[hash(i) % SITES.length]}-${i + 1}`;
const silent = (i: number): boolean => i > 0 && hash(i, 'silent') % 160 === 0 || (COUNT === 5 && i === 3);
const all = Array.from({ length: COUNT }, (_, i) => ({
  i, name: name(i), peer: peer(i), alive: !silent(i),
  roles: [i % 25 === 0 ? 'sclerotium' : i % 5 === 0 ? 'rhizomorph' : 'hypha'],
}));
const linksOf = (i: number): number[] =>
  [1, 2, 3].map((k) => (k === 1 ? i + 1 : hash(i, k)) % COUNT).filter((to) => to !== i && !silent(to));
const directives = [['greeter', '', 'all'], ['http', '', '3'], ['ipfs', '[0.1,1)', 'all'], ['tuner', '1.3.0', 'all']];
const changed = Math.ceil(COUNT * 0.4);
const version = (component: string, i: number): string =>
  component === 'tuner' ? (i < changed ? '1.3.0' : '1.2.4') : '0.1.0';
const runs = (component: string, i: number): boolean => component !== 'http' || i < 3;

const ALONE = { 'dashboard/views': [], 'network/members': [], 'network/audit': [] };
const answers: Record<string, unknown> = COUNT === 0 ? ALONE : {
  'network/members': all.map((one) => ({
    name: one.name, peer: one.peer, access: one.i === 0 ? 'full' : 'standard', roles: one.roles,
    labels: [`site=${one.name.split('-')[0]}`], issued: ago(9e6 - one.i * 60), state: 'member', 'former keys': [],
  })),
  'network/nodes': all.map((one) => ({
    node: one.name, peer: one.peer, alive: one.alive, roles: one.roles,
    maintenance: hash(one.i, 'm') % 200 === 7 ? ago(-600) : null,
    components: directives.filter(([c]) => runs(c as string, one.i)).map(([c]) =>
      `${c} ${version(c as string, one.i)}`),
    status: [`connections: ${linksOf(one.i).map((to) => peer(to).slice(-6)).join(' ')}`,
      ...(one.i === 2 ? ['replicated guests: ledger-1f0c6a52 protected, at most 0.5 s behind'] : [])],
    'not understood': [],
  })),
  'network/status': directives.flatMap(([component = '', versions = '']) => all
    .filter((one) => runs(component, one.i))
    .map((one) => ({
      component, wanted: versions || 'any', node: one.name, runs: version(component, one.i),
      difference: !one.alive ? 'the node is not heard'
        : component === 'tuner' && one.i >= changed ? 'on its way'
          : component === 'ipfs' && hash(one.i, 'disk') % 150 === 3 ? 'the disk is full' : '',
    }))),
  'network/directives': directives.map(([component = '', versions = '', on = ''], number) => ({
    component, versions, on, once: '', settings: [], roles: [], labels: [], number, signed: ago(900), signers: [],
    'not followed': component === 'tuner' ? `waits for ${name(changed - 1)}` : '',
  })),
  'network/waves': all.map((one) => ({
    component: 'tuner', from: '1.2.4', to: '1.3.0', paused: false, wave: one.i < 1 ? 1
      : 2 + Math.floor(4 * one.i / COUNT),
    node: one.name, state: !one.alive ? 'silent' : one.i < changed - 2 ? 'runs' : one.i < changed ? 'changes' : 'waits',
    detail: '',
  })),
  'network/roles': [{ role: 'rhizomorph', components: ['ipfs'], 'taken by itself': null, members: [],
    'not taken': [] }],
  'network/proposals': [],
  'network/audit': [
    { number: 1, time: ago(90_000), who: 'operator', key: 'root', action: 'command',
      details: 'network:init --network-name meadow', outcome: 'done', hash: '' },
    { number: 2, time: ago(900), who: 'operator', key: 'root', action: 'command',
      details: 'network:direct tuner@1.3.0 --from 1.2.4', outcome: 'done', hash: '' },
  ],
  'p2p/peers': linksOf(0).map((to) => ({ peer: peer(to), address: '', direction: 'out', security: '/noise',
    since: ago(60) })),
  'container/services': [
    { service: 'shop', address: '10.96.4.17', ports: ['80'], replicas: '3/3', image: 'nginx:1.29', revision: 4,
      nodes: [0, 1, 2].map(name) },
    { service: 'stock', address: '10.96.9.2', ports: ['5432'], replicas: '1/2', image: 'postgres:18', revision: 2,
      nodes: [name(1)], problem: 'no node has 8 GiB of free memory' },
    { service: 'ledger', address: '10.96.7.7', ports: ['8443'], replicas: '1/1', image: 'ledger.qcow2', revision: 1,
      nodes: [name(2)] },
  ],
  'vm/list': [{ machine: 'ledger', address: '10.96.7.7', memory: 2 ** 31, processors: 2, image: 'ledger.qcow2',
    node: name(2), backup: name(1), status: 'running' }],
  'ram/status': [],
  'ipfs/stat': { blocks: 4096, bytes: 6.1e9, quota: 1e10, free: 3.9e9, pins: 12, replicated: 3, 'replicas missing': 1 },
  'ipfs/replicas': [
    { cid: 'bafybeigdyrzt5sfp7udm7hu76uh7y26nf3efuylqabf3oclgtqy55fbzdi', name: 'backup 2026-12-23', kept: 3,
      wanted: 3, nodes: [0, 1, 2].map(name) },
    { cid: 'bafybeihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku', name: 'plans', kept: 2, wanted: 3,
      nodes: [0, 2].map(name) },
  ],
  'bft/status': {
    problem: '', epoch: '9f1c2ab0413e', 'this node': 'votes', validators: 4, needed: 3, silent: COUNT === 5
      ? [name(3)] : [],
    view: 18_244, leader: name(1), height: 18_231, 'voted on': 0, fences: 2,
  },
  'bft/validators': [0, 1, 2, 3].filter((i) => i < COUNT).map((i) => ({
    node: name(i), peer: peer(i), state: silent(i) ? 'is unreachable' : 'votes',
    heard: !silent(i), score: silent(i) ? 0.82 : 0.99, agreed: 412, against: 1,
      absent: silent(i) ? 31 : 0,
  })),
  'spore/status': [
    { spore: 'primary', authority: 3, state: `led by ${name(0)}, term 4`, 'age seconds': 0 },
    { spore: 'latent', authority: 1, state: `${COUNT * 3} records`, 'age seconds': 2 },
  ],
  'spore/members': [0, 1, 2].filter((i) => i < COUNT).map((i) => ({ node: name(i), peer: peer(i), role: i === 0
    ? 'leads' : 'votes' })),
  'trust/list': all.slice(0, 4).map((one) => ({ who: one.name, score: 0.9731, lowerBound: 0.81, evidence: 412 })),
  'dashboard/views': bundledViews(),
  'spore/managers': [{ manager: 'membership', node: name(0), says: '' }],
};
Object.assign(answers, {
  'node/status': {
    core: '0.1.0', 'uptime seconds': 93_600, connections: 3, network: COUNT === 0 ? null : 'meadow', peer: peer(0),
    phase: 'monitoring: this node decides by itself', 'resident bytes': 119e6,
  },
  'node/health': [{ check: 'database', well: true, problem: '', do: '', detail: 'h2 answers' }],
});

/** The responses that depend on the arguments or on the time. */
function computed(path: string, words: string[]): unknown {
  const seconds = (Date.now() - NOW) / 1000;
  const cpu = 0.2 * seconds + 0.3 * Math.sin(seconds / 2);
  const usage = [{ container: 'shop-1f0c6a52', memory: 41e6, 'memory limit': 2 ** 28, 'processor seconds': cpu }];
  const status = { 'cpu seconds': cpu, 'heap used bytes': 21e6, 'heap limit bytes': 2 ** 30 };
  switch (path) {
    case 'network/stats': return words.length > 1 ? usage : computed('node/status', []);
    case 'node/status': return { ...answers[path] as object, ...status };
    case 'container/logs': case 'network/logs': case 'node/log': return { text: 'started\nlistening on port 80\n' };
    case 'container/services': return words.length === 0 ? answers[path] : [0, 1, 2].map((i) =>
      ({ replica: `shop-${i}`, node: name(i), address: `10.97.${i}.2`, serving: 'yes', revision: 4, problem: '' }));
    default: return answers[path];
  }
}

const TYPES: Record<string, string> = { '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml' };

/** As strict as that of the node. */
const POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
  + "require-trusted-types-for 'script'; trusted-types 'none'";

async function file(path: string, response: ServerResponse): Promise<void> {
  const found = path === '' ? 'index.html' : normalize(path);
  response.setHeader('Content-Type', TYPES[extname(found)] ?? 'text/html');
  response.setHeader('Content-Security-Policy', POLICY);
  response.end(await readFile(join(page, found)));
}

createServer((request, response) => {
  const { pathname: path, searchParams } = new URL(request.url ?? '', 'http://local');
  if (path.startsWith('/dashboard/')) {
    file(path.slice('/dashboard/'.length), response).catch(() => response.writeHead(404).end());
  } else if (path === '/api/v1/events') {
    response.writeHead(200, { 'Content-Type': 'text/event-stream' });
    const died = all.filter((one) => !one.alive).map((one) =>
      `id: s-${one.i}\nevent: member\ndata: ${
        JSON.stringify({ time: ago(12), peer: one.peer, name: one.name, alive: false })}\n\n`);
    response.write(died.join('') || 'id: s-0\n\n');
  } else {
    const answer = computed(path.slice('/api/v1/'.length), searchParams.getAll('word'));
    const missing = COUNT === 0 && path.includes('/network/') ? 422 : 404;
    response.writeHead(answer ? 200 : missing, { 'Content-Type': 'application/json' });
    response.end(JSON.stringify(answer ?? { error: 'This node belongs to no network.' }));
  }
}).listen(Number(port), '127.0.0.1', function (this: { address(): unknown }) {
  console.log((this.address() as { port: number }).port);
});
