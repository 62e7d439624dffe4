import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { parse } from 'yaml';
import { aScaffolder } from './__testUtils__/aScaffolder';

const FILE = '../../../examples/connected/templates/smoke-test.yaml';

const requests: unknown[] = [];
const portal = createBackendPlugin({
  pluginId: 'agent-workloads',
  register: reg =>
    reg.registerInit({
      deps: { http: coreServices.httpRouter },
      async init({ http }) {
        http.use(async (req, res) => {
          requests.push(await json(req));
          res.json({ name: 'smoke-test-1', problems: [], warnings: [] });
        });
      },
    }),
});

let scaffolder: Awaited<ReturnType<typeof aScaffolder>>;
beforeAll(async () => {
  scaffolder = await aScaffolder([], [portal]);
}, 60_000);
afterAll(() => scaffolder.stop());

it.each([
  [{ requests: 5 }, { requests: '5' }],
  [{}, {}],
])('launches the example with %j as text', async (values, expected) => {
  const { output } = await scaffolder.call('/dry-run', {
    template: parse(readFileSync(join(__dirname, FILE), 'utf8')),
    values: {
      component: 'component:default/orders-api',
      regions: ['eu', 'us'],
      verbose: false,
      ...values,
    },
    directoryContents: [],
  });
  expect(requests.pop()).toEqual({
    cluster: 'embedded',
    namespace: 'team-platform',
    pipeline: { name: 'smoke-test' },
    parameters: {
      service: 'orders-api',
      regions: '["eu","us"]',
      verbose: 'false',
      ...expected,
    },
    fallbackGateSeconds: expect.any(Number),
  });
  expect(output.links[0].url).toBe(
    '/agent-workloads/embedded/team-platform/smoke-test-1',
  );
});
