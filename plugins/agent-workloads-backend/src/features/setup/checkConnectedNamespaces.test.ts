import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { aTemplate, InMemoryClusterStore } from '../../testUtils';
import {
  aConnectedNamespace,
  READ_ONLY,
} from '../../testUtils/aConnectedNamespace';
import { createTestBackend } from '../../testUtils/createTestBackend';
import { createSetupCheck } from './createSetupCheck';
import { aServedSchema } from '../../testUtils/aServedSchema';

const name = 'visual-analysis-template';

/** The backend's account lacks the permissions that match `denied`. */
function aSetup(connection: Partial<Connection>, denied: RegExp) {
  const store = new InMemoryClusterStore();
  store.connections.set('demo', aConnectedNamespace(connection));
  store.put(aTemplate());
  const apiFetch = jest
    .fn()
    .mockImplementation(async (_method, _path, sent = {}) => ({
      status: 200,
      body: {
        ...aServedSchema(),
        status: {
          allowed: !denied.test(JSON.stringify(sent)),
          userInfo: { username: 'portal' },
        },
      },
    }));
  const { services } = createTestBackend({
    connection: { store, apiFetch },
    bucket: {
      list: jest.fn().mockRejectedValue(new Error('No such bucket')),
      read: jest.fn(),
    },
    settings: {
      approvalFloor: { approvers: ['group:default/approvers'] },
      unknownRequester: 'allow',
    },
  });
  jest
    .spyOn(services.policyHealth, 'read')
    .mockResolvedValue({ engine: 'built-in', healthy: true });
  jest.spyOn(services.members, 'expandToUsers').mockResolvedValue(
    new Map([
      ['group:default/platform', new Set(['user:default/petra'])],
      ['group:default/approvers', new Set(['user:default/adam'])],
    ]),
  );
  const check = async () =>
    (await createSetupCheck(services)({ includes: () => true })).sections[1]
      ?.lines ?? [];
  return { store, check, apiFetch };
}

it('asks for nothing that only an environment needs', async () => {
  const lines = await aSetup(
    {},
    /configmaps|secrets|networkpolicies|"delete","group":"argoproj|"default"/,
  ).check();
  expect(lines.filter(line => !line.healthy || line.warning)).toEqual([]);
  expect(lines).toContainEqual({
    what: 'The namespace demo is connected',
    healthy: true,
  });
});

it("fails for an owner that isn't in the catalog", async () => {
  const lines = await aSetup({ owner: 'group:default/typo' }, /none/).check();
  expect(lines.filter(({ healthy }) => !healthy)).toMatchObject([
    {
      what: 'demo: Owner',
      reason: expect.stringContaining(
        'group:default/typo is not in the catalog',
      ),
    },
  ]);
});

it('asks a read-only connection for no approvers or write access, and warns if it has that', async () => {
  const listFindings = async (denied: RegExp) =>
    (await aSetup(READ_ONLY, denied).check()).filter(
      line => !line.healthy || line.warning,
    );
  const writes = /"(create|update|patch|delete)","group":"argoproj/;
  expect(await listFindings(writes)).toEqual([]);
  expect(await listFindings(/"delete","group":"argoproj/)).toMatchObject([
    { warning: true, reason: expect.stringContaining('create, update, patch') },
  ]);
});

it("says that it couldn't check for write access if that review fails", async () => {
  const { check, apiFetch } = aSetup(READ_ONLY, /none/);
  const answer = apiFetch.getMockImplementation();
  apiFetch.mockImplementation(async (method, path, sent) =>
    /"patch","group":"argoproj/.test(JSON.stringify(sent))
      ? { status: 500 }
      : answer?.(method, path, sent),
  );
  expect((await check()).filter(line => !line.healthy)).toEqual([
    {
      what: 'demo: Write access',
      healthy: false,
      unchecked: true,
      reason:
        'Not checked: the cluster answered an access review with status 500',
    },
  ]);
});

it("names a role that can't read CronWorkflows only with showAllRuns", async () => {
  const listFindings = async (showAllRuns: boolean) => {
    const { store, check } = aSetup({ showAllRuns }, /cronworkflows/);
    store.cronWorkflows.unlisted.set('demo', {
      reason: 'Forbidden',
      message: 'forbidden',
    });
    return (await check()).filter(line => !line.healthy || line.warning);
  };
  expect(await listFindings(false)).toEqual([]);
  expect(await listFindings(true)).toMatchObject([
    {
      what: 'demo: Permissions',
      healthy: false,
      cure: expect.arrayContaining([
        expect.stringMatching(/^npx file:\S+ \.$/),
      ]),
    },
  ]);
});

it('gives only the command for the finalizer in a namespace that is being deleted', async () => {
  const { store, check } = aSetup({}, /demo/);
  store.terminatingNamespaces.add('demo');
  store.workloads.unlisted.set('demo', { reason: 'Forbidden', message: '' });
  expect((await check()).filter(line => !line.healthy)).toMatchObject([
    { what: 'demo: Deletion', cure: [expect.stringContaining('finalizers')] },
  ]);
});

it('names each mistake in a connection', async () => {
  const { store, check } = aSetup(
    {
      approvers: ['group:default/team'],
      unknownRequester: 'twoApprovers',
      artifacts: { bucket: 'team', prefix: '' },
      templates: [
        { name: 'gone', parameters: [] },
        { name, parameters: ['agent_image', 'typo'] },
      ],
    },
    /"patch","group":"argoproj/,
  );
  store.network.labels = { [LABELS.environment]: 'true' };
  const findings = (await check())
    .filter(({ what }) => what.includes('demo'))
    .map(
      ({ healthy, what, reason }) =>
        `${healthy ? 'warning' : 'error'} ${what}: ${reason}`,
    );
  expect(findings).toEqual(
    [
      /^error .*lets the provisioner read its Secrets/,
      /^error .*can't patch workflows/,
      /^error .*start outside Backstage: The gate needs 2 approvals/,
      /^warning .*requirements exclude group:default\/team/,
      /^error .*No such bucket/,
      /^error .*gone: There is no such WorkflowTemplate/,
      /^error .*needs a value for job_id/,
      /^error .*no parameter typo/,
      /^warning .*agent_image reaches an image/,
    ].map(pattern => expect.stringMatching(pattern)),
  );
});

it('says how to enable retries where people can launch', async () => {
  const listNotes = async (
    templates: Connection['templates'],
    hasRole: boolean,
  ) => {
    const { store, check } = aSetup({ templates }, /^$/);
    store.hasRetryRole = hasRole;
    return (await check()).filter(({ what }) => what.includes('Retries'));
  };
  const listed = [{ name, parameters: ['*'] }];
  expect(await listNotes(listed, false)).toMatchObject([
    {
      healthy: true,
      note: true,
      cure: [
        "kubectl -n demo create rolebinding agent-workloads-portal-retry --clusterrole=agent-workloads-portal-retry --user='portal'",
      ],
    },
  ]);
  expect(await listNotes(listed, true)).toEqual([]);
  expect(await listNotes([], false)).toEqual([]);
});

describe('with operators', () => {
  const operators = ['group:default/platform'];

  it('says how to enable retries, even without templates', async () => {
    const { store, check } = aSetup({ operators, templates: [] }, /^$/);
    store.hasRetryRole = false;
    expect(await check()).toContainEqual(
      expect.objectContaining({
        what: "demo: Retries aren't enabled",
        cure: [expect.stringContaining('agent-workloads-portal-retry')],
      }),
    );
  });

  const listFailures = async (...setup: Parameters<typeof aSetup>) =>
    (await aSetup(...setup).check()).filter(({ healthy }) => !healthy);

  it("names those that the catalog doesn't have", async () => {
    const withTypo = [...operators, 'group:default/typo'];
    expect(await listFailures({ operators: withTypo }, /^$/)).toMatchObject([
      {
        what: 'demo: Operators',
        reason: expect.stringMatching(/^group:default\/typo is not in the/),
      },
    ]);
  });

  it('names an older role, which is enough without them', async () => {
    const denied = /"cronworkflows","subresource":"finalizers"/;
    expect(await listFailures({}, denied)).toEqual([]);
    expect(await listFailures({ operators }, denied)).toMatchObject([
      {
        reason: expect.stringContaining('cronworkflows.argoproj.io/finalizers'),
        cure: expect.arrayContaining([
          expect.stringMatching(/^npx file:\S+ \.$/),
        ]),
      },
    ]);
  });
});

it("notes the start gates that hold a Workflow's lock", async () => {
  const { store, check } = aSetup(
    {
      templates: [{ name: '*', parameters: ['*'] }],
      approvalRules: [
        {
          name: 'start',
          beforeStart: true,
          match: { template: [name, 'gated'], parameters: {} },
          approvers: [],
          requiredApprovals: 1,
        },
      ],
    },
    /^$/,
  );
  for (const locked of ['gated', 'free']) {
    const template = aTemplate({ metadata: { name: locked } });
    const synchronization = { mutexes: [{ name: 'orders' }] };
    store.put({ ...template, spec: { ...template.spec, synchronization } });
  }
  const lines = await check();
  expect(lines.filter(({ what }) => what.includes('start gate'))).toMatchObject(
    [
      {
        what: 'demo: The start gate of gated blocks other runs',
        note: true,
        reason: expect.stringContaining('expires after an hour'),
      },
    ],
  );
});
