import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ViewRow } from '../../main/web/api/answers.ts';

/** The compiled file is in `bundles/interfaces/dashboard/target/web/test/web`. */
const CHECKOUT = fileURLToPath(new URL('../../../../../../..', import.meta.url));
const FILE = 'src/main/resources/OSGI-INF/dashboard.json';

/** The views of the checkout's modules, as `dashboard views` lists them. */
export function bundledViews(module = ''): ViewRow[] {
  const file = join(CHECKOUT, module, FILE);
  const own = existsSync(file) ? [{ bundle: module, definition: readFileSync(file, 'utf8'), problem: '' }] : [];
  return [...own, ...readdirSync(join(CHECKOUT, module), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !/^(\..*|src|target|node_modules)$/.test(entry.name))
    .flatMap((entry) => bundledViews(join(module, entry.name)))];
}

/** The example of the manual's page for authors. */
export function documentedView(): string {
  return /```json\n(.*?)```/s.exec(readFileSync(join(CHECKOUT, 'docs/dashboard-views.md'), 'utf8'))?.[1] ?? '';
}
