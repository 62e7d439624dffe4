import {
  createServiceFactory,
  type BackendFeature,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import type { JsonObject } from '@backstage/types';
import knex from 'knex';
import request from 'supertest';
import agentWorkloadsPlugin from './index';
import { until } from './testUtils/until';

const KEY = 'a key for tests, long enough to be one';

/** Starts the whole plugin. No cluster listens at the configured address. */
function start(overrides: object = {}, features: BackendFeature[] = []) {
  return startWith(
    {
      agentWorkloads: {
        clusters: [
          { name: 'gone', url: 'http://127.0.0.1:1', serviceAccountToken: 'x' },
        ],
        namespaces: ['demo'],
        integrity: { key: KEY },
        ...overrides,
      },
    },
    features,
  );
}

function startWith(config: JsonObject, features: BackendFeature[] = []) {
  return startTestBackend({
    features: [
      agentWorkloadsPlugin,
      ...features,
      mockServices.rootConfig.factory({
        data: {
          ...config,
          backend: {
            database: { client: 'better-sqlite3', connection: ':memory:' },
          },
        },
      }),
      createServiceFactory({
        service: signalsServiceRef,
        deps: {},
        factory: () => ({ publish: async () => {} }),
      }),
    ],
  });
}

describe('the plugin', () => {
  it('lets Backstage start without its section in the config, and says what to add', async () => {
    const backend = await startWith({});
    const { status, body } = await request(backend.server).get(
      '/api/agent-workloads/workloads',
    );
    expect(status).toBe(503);
    expect(body.error.message).toContain('"agentWorkloads"');
    await backend.stop();
  });

  it('tells a probe without credentials that it is off, but not why', async () => {
    const backend = await start({ integrity: { key: 'short' } });
    const { status, body } = await request(backend.server)
      .get('/api/agent-workloads/health')
      .set('Authorization', mockCredentials.none.header());
    expect([status, body]).toEqual([503, { healthy: false }]);
    await backend.stop();
  });

  it('lets Backstage start on MySQL, and names the supported databases', async () => {
    const database = mockServices.database.factory({
      knex: knex({ client: 'mysql2' }),
    });
    const backend = await start({}, [
      database,
      mockServices.scheduler.mock().factory,
    ]);
    const { status, body } = await request(backend.server).get(
      '/api/agent-workloads/workloads',
    );
    expect(status).toBe(503);
    expect(body.error.message).toContain(
      'MySQL is not supported. Use PostgreSQL, or SQLite',
    );
    await backend.stop();
  });

  it('starts though its cluster does not answer, and says so', async () => {
    const backend = await start();
    const { server } = backend;
    const clusters = await request(server).get('/api/agent-workloads/clusters');
    expect(clusters.body.items).toMatchObject([
      {
        name: 'gone',
        namespaces: ['demo'],
        healthy: false,
        message: expect.any(String),
      },
    ]);
    expect(clusters.body.policy.engine).toBe('built-in');
    const list = await request(server).get('/api/agent-workloads/workloads');
    expect([list.status, list.body.items]).toEqual([200, []]);
    const archive = await request(server).get(
      '/api/agent-workloads/workloads?archived=true',
    );
    expect([archive.status, archive.body.items]).toEqual([200, []]);
    // A probe has no credentials.
    const health = await request(server)
      .get('/api/agent-workloads/health')
      .set('Authorization', mockCredentials.none.header());
    expect([health.status, health.body]).toEqual([503, { healthy: false }]);
    const launch = await request(server)
      .post('/api/agent-workloads/workloads')
      .send({
        cluster: 'gone',
        namespace: 'demo',
        objective: 'x',
        pipeline: { name: 'y' },
      });
    expect(launch.status).toBe(503);
    const workload = await request(server).get(
      '/api/agent-workloads/workloads/gone/demo/x',
    );
    expect(workload.status).toBe(503);
    expect(workload.body.error.message).toContain('cluster "gone"');
    await backend.stop();
  });

  it('says, until namespaces were found by their label, that lists may lack everything', async () => {
    const backend = await start({
      namespaces: [],
      namespaceSelector: 'agent-workloads.io/environment=true',
    });
    const { body } = await request(backend.server).get(
      '/api/agent-workloads/environments',
    );
    expect(body).toEqual({
      items: [],
      mayCreate: false,
      createRefusal: expect.stringContaining('agentWorkloads.administrators'),
      incomplete: [{ cluster: 'gone', message: expect.any(String) }],
    });
    await backend.stop();
  });

  it('starts though its OPA server does not answer, and says so', async () => {
    const backend = await start({
      policy: { engine: 'opa', opa: { url: 'http://127.0.0.1:1' } },
    });
    const { body } = await request(backend.server).get(
      '/api/agent-workloads/clusters',
    );
    expect(body.policy).toEqual({
      engine: 'opa',
      healthy: false,
      message: expect.stringContaining('agentWorkloads.policy.opa'),
    });
    await backend.stop();
  });

  it('registers its permissions and rules', async () => {
    const backend = await start();
    const { server } = backend;
    const { body } = await request(server).get(
      '/api/agent-workloads/.well-known/backstage/permissions/metadata',
    );
    const names = (items: Array<{ name: string }>) =>
      items.map(({ name }) => name).sort();
    expect(names(body.permissions)).toEqual([
      'agentworkload.artifact.read',
      'agentworkload.create',
      'agentworkload.delete',
      'agentworkload.emergency-stop',
      'agentworkload.environment.delete',
      'agentworkload.environment.read',
      'agentworkload.gate.decide',
      'agentworkload.log.read',
      'agentworkload.manifest.apply',
      'agentworkload.pipeline.apply',
      'agentworkload.pipeline.govern',
      'agentworkload.read',
      'agentworkload.rerun',
      'agentworkload.schedule',
      'agentworkload.stop',
    ]);
    // IN_NAMESPACE exists for workloads and for namespaces.
    expect(names(body.rules)).toEqual([
      'IN_CLUSTER',
      'IN_NAMESPACE',
      'IN_NAMESPACE',
      'IS_ENVIRONMENT_OWNER',
      'IS_OWNER',
      'IS_REQUESTER',
    ]);
    await backend.stop();
  });

  it.each([
    [{ clusters: [] }, 'agentWorkloads.clusters'],
    [{ integrity: { key: 'short' } }, 'agentWorkloads.integrity.key'],
    [{ integrity: { keyFile: '/no/such/key' } }, '/no/such/key'],
    [{ policy: { engine: 'guess' } }, 'agentWorkloads.policy.engine'],
  ])('turns off only itself with %j', async (overrides, where) => {
    const backend = await start(overrides);
    const { status, body } = await request(backend.server).get(
      '/api/agent-workloads/workloads',
    );
    expect([status, body.error.message]).toEqual([
      503,
      expect.stringContaining(where),
    ]);
    await backend.stop();
  });

  it('works with its other clusters while it can’t read the kubeconfig of one', async () => {
    const backend = await start({
      clusters: [
        { name: 'gone', url: 'https://127.0.0.1:1', serviceAccountToken: 'x' },
        { name: 'new', kubeconfig: '/no/such/kubeconfig' },
      ],
    });
    const clusters = () =>
      request(backend.server).get('/api/agent-workloads/clusters');
    await until(async () => {
      const { body } = await clusters();
      return body.items.every(({ message }: { message?: string }) => message);
    });
    expect((await clusters()).body.items).toMatchObject([
      { message: expect.stringContaining('does not answer') },
      { message: expect.stringContaining('/no/such/kubeconfig') },
    ]);
    await backend.stop();
  });
});
