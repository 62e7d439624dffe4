/**
 * Loads the packages that are installed in the working directory, as a backend does. Then prints the answers of the
 * server that it calls with `fetch`, or with each kubeconfig.
 */
import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';

const DISPATCHER = Symbol.for('undici.globalDispatcher.1');
const SCOPE = resolve('node_modules/@agent-workloads');
const KUBE = `${SCOPE}/backstage-plugin-agent-workloads-backend/dist/core/kube`;
const load = createRequire(resolve('backend.js'));

const { values } = parseArgs({
  options: {
    url: { type: 'string' },
    kubeconfig: { type: 'string', multiple: true },
    'own-dispatcher': { type: 'boolean' },
  },
});

if (values['own-dispatcher']) {
  // Makes Node.js create its default dispatcher.
  void new Headers();
  const agent = Reflect.get(globalThis, DISPATCHER);
  class HostDispatcher {
    dispatch = agent.dispatch.bind(agent);
  }
  Reflect.set(globalThis, DISPATCHER, new HostDispatcher());
}

for (const name of readdirSync(SCOPE)) {
  const { backstage } = load(`${SCOPE}/${name}/package.json`);
  if (backstage.role !== 'frontend-plugin') load(`@agent-workloads/${name}`);
}

async function printAnswers(): Promise<void> {
  const answers: unknown[] = [];
  if (values.url) answers.push(await (await fetch(values.url)).json());
  for (const path of values.kubeconfig ?? []) {
    const { KubeHttp } = load(`${KUBE}/KubeHttp.cjs.js`);
    const { loadKubeConfig } = load(`${KUBE}/loadKubeConfig.cjs.js`);
    const cluster = { name: 'test', access: { kind: 'kubeconfig', path } };
    const client = new KubeHttp(() => loadKubeConfig(cluster));
    answers.push(
      await client
        .request({ path: '/version' })
        .catch(({ cause }: { cause?: { code?: string } }) => cause?.code),
    );
  }
  const dispatcher = Reflect.get(globalThis, DISPATCHER)?.constructor.name;
  console.log(JSON.stringify({ answers, dispatcher }));
}

void printAnswers();
