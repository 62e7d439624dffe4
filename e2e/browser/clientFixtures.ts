import { mkdirSync } from 'node:fs';
import { test as base } from '@playwright/test';
import { Person, signIn } from '../Person';
import { aRequester, PORTAL } from './asking';
import { ClientProcess } from './ClientProcess';
import { FaultyProxy } from './FaultyProxy';

interface Fixtures {
  portal: string;
  /** An empty folder for this test. */
  folder: string;
  faultyProxy: FaultyProxy;
  token: string;
  approver: Person;
  /** Starts a client that asks as Rita, through the proxy. */
  start(
    program: string,
    args: string[],
    env?: NodeJS.ProcessEnv,
  ): ClientProcess;
}

export const test = base.extend<Fixtures>({
  portal: PORTAL,
  folder: async ({ portal: _ }, use, { outputDir }) => {
    mkdirSync(outputDir, { recursive: true });
    await use(outputDir);
  },
  faultyProxy: async ({ portal }, use) => {
    await aRequester();
    const faultyProxy = new FaultyProxy(portal);
    await faultyProxy.start();
    await use(faultyProxy);
    faultyProxy.stop();
  },
  token: async ({ portal }, use) =>
    use(await signIn(portal, 'user:default/rita')),
  approver: async ({ portal }, use) => use(await Person.signIn(portal, 'adam')),
  start: async ({ faultyProxy, token }, use) => {
    const clients: ClientProcess[] = [];
    await use((program, args, env) => {
      const client = new ClientProcess(program, args, {
        BACKSTAGE_URL: faultyProxy.url,
        BACKSTAGE_TOKEN: token,
        ...env,
      });
      clients.push(client);
      return client;
    });
    for (const client of clients) client.kill('SIGKILL');
  },
});
