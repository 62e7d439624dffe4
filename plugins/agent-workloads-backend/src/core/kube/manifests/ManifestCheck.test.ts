import { mockServices } from '@backstage/backend-test-utils';
import { FakeClock } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import {
  aServedSchema,
  SCHEMA_PATH,
  withoutDoubt,
} from '../../../testUtils/aServedSchema';
import type { ApiServerFetch } from '../ApiServerFetch';
import { ManifestCheck } from './ManifestCheck';
import { formatPermission, type Permission } from './permissions';
import { PORTAL_RIGHTS } from './rights.generated';

const WRITE = { method: 'POST', path: '/agentworkloads' } as const;
const role = (name: keyof typeof PORTAL_RIGHTS, without = /^$/) =>
  PORTAL_RIGHTS[name].map(formatPermission).filter(each => !without.test(each));

/** `roles` has the permissions in each watched namespace. */
function aCheck(
  roles: Record<string, string[]> = { demo: role('environment') },
  settings: Record<string, Partial<Connection>> = {},
) {
  const cluster = {
    roles,
    schema: aServedSchema(),
    kinds: ['AgentWorkload', 'AgentWorkloadSchedule'],
    /** Answers the requests with these paths. */
    failure: undefined as [RegExp, number] | undefined,
  };
  const apiFetch: ApiServerFetch = async (_method, path, body) => {
    if (cluster.failure?.[0].test(path)) return { status: cluster.failure[1] };
    if (path === SCHEMA_PATH) return { status: 200, body: cluster.schema };
    const resources = cluster.kinds.map(kind => ({ kind }));
    if (!body) return { status: 200, body: { resources } };
    const asked: Permission & { namespace: string } =
      Object(body).spec.resourceAttributes;
    const allowed = roles[asked.namespace]?.includes(formatPermission(asked));
    return { status: 200, body: { status: { allowed } } };
  };
  const clock = new FakeClock('2026-11-23T12:00:00Z');
  const logger = mockServices.logger.mock();
  const check = new ManifestCheck({ cluster: 'prod', apiFetch, clock, logger });
  const onRecovered = jest.fn();
  const start = () =>
    check.start({
      listNamespaces: () => Object.keys(roles),
      connections: new Map(
        Object.entries(settings).map(([namespace, each]) => [
          namespace,
          aConnectedNamespace({ namespace, ...each }),
        ]),
      ),
      onRecovered,
    });
  const wait = async (ms: number) => {
    await clock.advance(ms);
    await new Promise(setImmediate);
  };
  return { cluster, check, start, wait, onRecovered, logger };
}

it.each<[string, (json: string) => string, string]>([
  ['lacks a field', withoutDoubt, 'AgentWorkload.status.gates.decisions.doubt'],
  [
    'allows only shorter texts',
    json =>
      json.replaceAll(
        /"comment":\{"maxLength":\d+/g,
        '"comment":{"maxLength":1',
      ),
    'decisions.comment',
  ],
  [
    'lacks a value',
    json => json.replace('"sendBack",', '').replace(',"sendBack"', ''),
    'decisions.decision',
  ],
])(
  'refuses writes if a CRD %s, and names the command',
  async (_, edit, gap) => {
    const { cluster, check, start } = aCheck();
    cluster.schema = aServedSchema(edit);
    await start();
    expect(check.problem).toContain('npx file:./agent-workloads-installer-');
    await expect(check.guard(WRITE)).rejects.toMatchObject({
      name: 'ServiceUnavailableError',
      message: expect.stringContaining(gap),
    });
  },
);

it('names a kind that the cluster lacks', async () => {
  const { cluster, check, start } = aCheck();
  delete cluster.schema.components.schemas.AgentWorkloadSchedule;
  cluster.kinds.pop();
  await start();
  expect(check.problem).toMatch(/They lack AgentWorkloadSchedule$/);
});

it('accepts newer CRDs', async () => {
  const { cluster, check, start } = aCheck();
  cluster.schema = aServedSchema(json =>
    json
      .replaceAll('"properties":{', '"properties":{"later":{},')
      .replaceAll('"enum":[', '"enum":["Later",')
      .replaceAll('"maxLength":', '"maxLength":9'),
  );
  await start();
  expect(await check.guard(WRITE)).toBe(WRITE);
});

it('lets stops pass, and has the API server refuse one that would lose a field', async () => {
  const { cluster, check, start } = aCheck();
  cluster.schema = aServedSchema(withoutDoubt);
  await start();
  for (const request of [
    { method: 'PATCH', path: '/workflows/a', isStop: true },
    { method: 'DELETE', path: '/workflows/a' },
    { method: 'PUT', path: '/namespaces/system/leases/a.emergency-stops' },
  ] as const)
    expect(await check.guard(request)).toBe(request);
  const status = { method: 'PUT', path: '/agentworkloads/a/status' } as const;
  expect(await check.guard({ ...status, isStop: true })).toMatchObject({
    query: { fieldValidation: 'Strict' },
  });
  await expect(check.guard(status)).rejects.toThrow('older than the backend');
});

it('leaves the derived fields that the CRD lacks out of a stop, but no sealed one', async () => {
  const { cluster, check, start } = aCheck();
  cluster.schema = aServedSchema(json =>
    json.replace(/"(messageKinds|stopRequest)":/g, '"old$1":'),
  );
  await start();
  const kept = { phase: 'Failed', stopRequest: { by: 'ada' } };
  const { body, query } = await check.guard({
    method: 'PUT',
    path: '/agentworkloads/a/status',
    body: { kind: 'AgentWorkload', status: { ...kept, messageKinds: [] } },
    isStop: true,
  });
  expect(body).toEqual({ kind: 'AgentWorkload', status: kept });
  expect(query).toEqual({ fieldValidation: 'Strict' });
});

it('recovers by itself, and notices older CRDs later', async () => {
  const { cluster, check, start, wait, onRecovered, logger } = aCheck();
  cluster.schema = aServedSchema(withoutDoubt);
  await start();
  await wait(10_000);
  expect(logger.error).toHaveBeenCalledTimes(1);
  cluster.schema = aServedSchema();
  await wait(10_000);
  expect(await check.guard(WRITE)).toBe(WRITE);
  expect(onRecovered).toHaveBeenCalledTimes(1);
  cluster.schema = aServedSchema(withoutDoubt);
  await wait(60_000);
  expect(check.problem).toContain('older than the backend');
});

it.each<[RegExp, number]>([
  [/openapi/, 403],
  [/openapi/, 404],
  [/./, 503],
  [/accessreviews/, 429],
])(
  'blocks only a cluster that was never known if %s answers %i',
  async (...failure) => {
    const { cluster, check, start, wait } = aCheck();
    cluster.failure = failure;
    await start();
    await expect(check.guard(WRITE)).rejects.toThrow("can't check the CRDs");
    cluster.failure = undefined;
    expect(await check.guard(WRITE)).toBe(WRITE);
    cluster.failure = failure;
    await wait(60_000);
    expect(await check.guard(WRITE)).toBe(WRITE);
  },
);

it('checks before a write that comes before the start', async () => {
  const { cluster, check } = aCheck();
  cluster.schema = aServedSchema(withoutDoubt);
  await expect(check.guard(WRITE)).rejects.toThrow('older than the backend');
});

const NO_CRON = /cronworkflows/;

it.each<[string, Record<string, string[]>, Partial<Connection>?]>([
  ['no namespace', {}],
  ['a cluster-wide role', { '': role('environment') }],
  ['a namespace without a RoleBinding', { a: [] }],
  [
    'one narrower role among others',
    { a: role('environment', /pods/), b: role('environment') },
  ],
  ['a connection', { a: role('connected') }, { showAllRuns: true }],
  ['a read-only connection', { a: role('readOnly') }, { readOnly: true }],
  ['a connection that was read-only', { a: role('readOnly') }, {}],
  [
    "a connection that has no operators, and can't suspend",
    { a: role('connected', /^patch\S* cronworkflows/) },
    { showAllRuns: true },
  ],
  ['unused CronWorkflows', { a: role('connected', NO_CRON) }, {}],
  [
    'a connection under install/cluster-wide',
    { a: role('environment') },
    { showAllRuns: true },
  ],
])('accepts the roles of %s', async (_, roles, connection = undefined) => {
  const { check, start } = aCheck(roles, connection && { a: connection });
  await start();
  expect(await check.guard(WRITE)).toBe(WRITE);
});

it('refuses writes until an older role is updated, also in a namespace that it finds later', async () => {
  const { cluster, check, start, wait } = aCheck(
    { demo: role('environment') },
    { team: { showAllRuns: true } },
  );
  await start();
  cluster.roles.team = role('connected', NO_CRON);
  check.onNamespaceChange('team');
  await wait(0);
  await expect(check.guard(WRITE)).rejects.toThrow(
    'They lack list cronworkflows.argoproj.io, watch cronworkflows.argoproj.io',
  );
  cluster.roles.team = role('connected');
  await wait(10_000);
  expect(await check.guard(WRITE)).toBe(WRITE);
});
