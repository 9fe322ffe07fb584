import { Client } from './api/client.ts';
import { login } from './page/login.ts';
import { Page } from './page/page.ts';
import { forget, remember, remembered } from './page/token.ts';
import { theme } from './page/theme.ts';

const root = new URL('../api/v1/', location.href);

/** Opens the dashboard if the token is valid. */
async function open(token: string, keep: boolean): Promise<void> {
  const client = new Client(root, token);
  await client.get('node/status');
  remember(token, keep);
  new Page(client).start();
}

theme.restore();
const token = remembered();
if (token) {
  open(token, false).catch((problem: Error) => {
    forget();
    login(open, problem.message);
  });
} else {
  login(open);
}
