import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import type { RegisterCollatorParameters } from '@backstage/plugin-search-backend-node';
import { searchIndexRegistryExtensionPoint } from '@backstage/plugin-search-backend-node/alpha';
import {
  agentWorkloadReadPermission,
  PLUGIN_ID,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import express from 'express';
import searchModuleAgentWorkloads from './index';
import { WorkloadCollatorFactory } from './WorkloadCollatorFactory';

const workload = (name: string, owner?: string, uid = name) => ({
  uid,
  cluster: 'main',
  namespace: 'team-a',
  name,
  owner,
  objective: `Cafe\u0301 ${name}`,
  phase: 'Running',
  state: 'Running',
  pipeline: { name: 'visual-analysis-template', kind: 'WorkflowTemplate' },
});

/** A fake backend with two pages of workloads. With `state.fails` the second page fails. */
function aBackend(asked: string[], state: { fails: boolean }) {
  return createBackendPlugin({
    pluginId: PLUGIN_ID,
    register: reg =>
      reg.registerInit({
        deps: {
          httpAuth: coreServices.httpAuth,
          router: coreServices.httpRouter,
        },
        async init({ httpAuth, router }) {
          const app = express();
          app.get('/workloads', async (req, res) => {
            const { principal } = await httpAuth.credentials(req, {
              allow: ['service'],
            });
            const { archived, cursor } = req.query;
            asked.push(`${principal.subject} ${req.url}`);
            if (archived) {
              const namesake = workload('first', undefined, 'old');
              const items = [namesake, workload('first')];
              res.json({ items: items.map(one => ({ ...one, archived })) });
            } else if (cursor && state.fails) {
              res.status(503).json({ error: { message: 'no clusters' } });
            } else if (cursor) {
              res.json({ items: [workload('second')] });
            } else {
              const owner = 'group:default/market-research';
              res.json({
                items: [workload('first', owner)],
                nextCursor: 'n+1',
              });
            }
          });
          router.use(app);
        },
      }),
  });
}

async function open(sections: object = { agentWorkloads: {} }) {
  const asked: string[] = [];
  const state = { fails: false };
  const collators: RegisterCollatorParameters[] = [];
  const backend = await startTestBackend({
    extensionPoints: [
      [
        searchIndexRegistryExtensionPoint,
        {
          addCollator: (collator: RegisterCollatorParameters) =>
            collators.push(collator),
          addDecorator: () => {},
        },
      ],
    ],
    features: [
      searchModuleAgentWorkloads,
      aBackend(asked, state),
      mockServices.rootConfig.factory({
        data: {
          ...sections,
          search: {
            collators: {
              agentWorkloads: {
                schedule: {
                  frequency: { minutes: 1 },
                  timeout: { minutes: 1 },
                },
              },
            },
          },
        },
      }),
    ],
  });
  const [collator] = collators;
  if (!collator) {
    await backend.stop();
    throw new Error('nothing was registered');
  }
  return { backend, asked, state, factory: collator.factory };
}

it('gives search every live workload and the newest of the archive, each with what guards it', async () => {
  const { backend, asked, factory } = await open();
  expect(factory.type).toBe('agent-workload');
  expect(factory.visibilityPermission).toBe(agentWorkloadReadPermission);
  expect(await (await factory.getCollator()).toArray()).toEqual([
    {
      title: 'first',
      text: 'Caf\u00e9 first',
      location: '/agent-workloads/main/team-a/first',
      authorization: { resourceRef: 'main/team-a/first' },
      cluster: 'main',
      namespace: 'team-a',
      name: 'first',
      state: 'Running',
      pipeline: 'visual-analysis-template',
      owner: 'group:default/market-research',
    },
    expect.objectContaining({ title: 'second', owner: '' }),
    expect.objectContaining({
      title: 'first',
      location: '/agent-workloads/main/team-a/first?uid=old',
      authorization: { resourceRef: 'main/team-a/first/old' },
    }),
  ]);
  expect(asked).toEqual([
    'plugin:search /workloads?sort=name&limit=100',
    'plugin:search /workloads?sort=name&cursor=n%2B1&limit=100',
    'plugin:search /workloads?sort=-created&archived=true&gateless=false&limit=100',
  ]);
  await backend.stop();
});

it('replaces the previous index even if no run is public', async () => {
  const factory = new WorkloadCollatorFactory({
    api: { listWorkloads: jest.fn().mockResolvedValue({ items: [] }) },
    auth: mockServices.auth(),
  });
  expect(await (await factory.getCollator()).toArray()).toEqual([
    { title: 'Runs', text: 'Runs', location: '/agent-workloads' },
  ]);
});

it('collects nothing where Agent Workloads is not configured', async () => {
  await expect(open({})).rejects.toThrow('nothing was registered');
});

it('fails as a whole when a page fails, so that the index before stays', async () => {
  const { backend, factory, state } = await open();
  state.fails = true;
  const documents = (await factory.getCollator()).toArray();
  await expect(documents).rejects.toThrow('no clusters');
  await backend.stop();
});

it('indexes the newest 10,000 removed workloads, and reads older pages once an hour', async () => {
  const archive = Array.from({ length: 11_000 }, (_, n) => workload(`w${n}`));
  const live = archive.slice(0, 300);
  let archivePages = 0;
  const listWorkloads = jest.fn();
  listWorkloads.mockImplementation(async ({ archived, cursor = 0, limit }) => {
    if (archived) archivePages += 1;
    const all = archived ? archive : live;
    const end = Number(cursor) + limit;
    return {
      items: all.slice(Number(cursor), end).map(one => ({ ...one, archived })),
      nextCursor: end < all.length ? `${end}` : undefined,
    };
  });
  const factory = new WorkloadCollatorFactory({
    api: { listWorkloads },
    auth: mockServices.auth(),
  });
  async function index() {
    archivePages = 0;
    const documents = await (await factory.getCollator()).toArray();
    return documents.map(({ location }) => location.split('/').at(-1));
  }
  expect(await index()).toHaveLength(10_300);
  expect(archivePages).toBe(103);

  live.pop();
  archive.unshift(workload('new'));
  const second = await index();
  expect(new Set(second).size).toBe(10_299);
  expect(second.slice(299, 301)).toEqual(['new?uid=new', 'w299?uid=w299']);
  expect(archivePages).toBe(2);

  archive.length = 500;
  const later = Date.now() + 3_600_000;
  const now = jest.spyOn(Date, 'now').mockReturnValue(later);
  expect(await index().finally(() => now.mockRestore())).toHaveLength(500);
});
