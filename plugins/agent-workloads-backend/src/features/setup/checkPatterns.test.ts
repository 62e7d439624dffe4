import {
  ANNOTATIONS,
  ARCHIVE_FINALIZER,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PatternStatus } from '../../core/kube/patterns/PatternStatus';
import { InMemoryClusterStore } from '../../testUtils';
import {
  aConnectedNamespace,
  READ_ONLY,
} from '../../testUtils/aConnectedNamespace';
import { createTestBackend } from '../../testUtils/createTestBackend';
import { createSetupCheck } from './createSetupCheck';
import { aServedSchema } from '../../testUtils/aServedSchema';

const aNamespace = (name: string, metadata: object = {}) => ({
  metadata: {
    name,
    namespace: '',
    uid: name,
    resourceVersion: '1',
    creationTimestamp: '2026-11-23T12:00:00Z',
    ...metadata,
  },
});
const names = (count: number) =>
  Array.from({ length: count }, (_, index) => `jobs-${index}`);

async function check(
  connected: string[],
  {
    unbound = [],
    hasRoles = true,
    ...status
  }: Partial<PatternStatus> & { unbound?: string[]; hasRoles?: boolean } = {},
  hidden?: string,
  entry = {},
) {
  const store = new InMemoryClusterStore();
  store.namespaces = [];
  store.hasRetryRole = hasRoles;
  store.patterns.push({
    ...aConnectedNamespace({ ...entry, namespace: 'jobs-*' }),
    label: { key: LABELS.connected, value: 'true' },
    excludedNamespaces: [],
  });
  for (const namespace of connected)
    store.connect(
      aConnectedNamespace({ ...entry, namespace, pattern: 'jobs-*' }),
    );
  for (const name of unbound) {
    store.connect(aConnectedNamespace({ namespace: name, pattern: 'jobs-*' }));
    store.workloads.unlisted.set(name, { reason: 'Unbound', message: '' });
  }
  for (const { metadata } of status.namespaces ?? [])
    if (metadata.deletionTimestamp)
      store.terminatingNamespaces.add(metadata.name);
  store.patternStatus = {
    namespaces: connected.map(name => aNamespace(name)),
    environments: [],
    ...status,
  };
  const apiFetch = jest
    .fn()
    .mockImplementation(async (_method, _path, sent) => {
      const allowed =
        hasRoles ||
        sent?.spec?.resourceAttributes?.resource !== 'cronworkflows';
      return {
        status: 200,
        body: {
          ...aServedSchema(),
          status: { allowed, userInfo: { username: 'portal' } },
        },
      };
    });
  const { services } = createTestBackend({ connection: { store, apiFetch } });
  jest
    .spyOn(services.policyHealth, 'read')
    .mockResolvedValue({ engine: 'built-in', healthy: true });
  jest
    .spyOn(services.members, 'expandToUsers')
    .mockResolvedValue(
      new Map([['group:default/platform', new Set(['user:default/petra'])]]),
    );
  const report = await createSetupCheck(services)({
    includes: ({ namespace }) => namespace !== hidden,
  });
  const lines = report.sections[1]?.lines ?? [];
  return {
    calls: apiFetch.mock.calls.length,
    lines,
    find: (what: string) => lines.find(line => line.what === what),
  };
}

it('makes the same calls and lines for many namespaces as for a few', async () => {
  const [few, many] = await Promise.all([check(names(25)), check(names(500))]);
  expect(many.calls).toBe(few.calls);
  expect(many.lines).toHaveLength(few.lines.length);
  expect(many.find('The pattern jobs-* connects 500 namespaces')?.healthy).toBe(
    true,
  );
  expect(many.find('jobs-*: Older namespaces')?.reason).toContain(
    'the newest 20',
  );
  expect(
    many.find('jobs-0 and 19 more of jobs-*: Approvers')?.reason,
  ).toContain('group:default/approvers is not in the catalog');
});

it('names what operators lack, only if the pattern has some', async () => {
  const listLines = async (entry: object) => {
    const { lines } = await check(
      names(2),
      { hasRoles: false },
      undefined,
      entry,
    );
    return lines
      .map(({ what }) => what)
      .filter(what => /Operators|Retries|Permissions/.test(what));
  };
  expect(await listLines({})).toEqual([]);
  expect(await listLines({ operators: ['group:default/typo'] })).toEqual([
    'jobs-0: Permissions',
    'jobs-0, jobs-1: Operators',
    "jobs-0: Retries aren't enabled",
    "jobs-1: Retries aren't enabled",
  ]);
});

it('names leftover write access under a read-only pattern, with the same calls for many namespaces', async () => {
  const checkReadOnly = (count: number) =>
    check(names(count), {}, undefined, READ_ONLY);
  const [few, many] = await Promise.all([
    checkReadOnly(25),
    checkReadOnly(500),
  ]);
  expect(many.calls).toBe(few.calls);
  expect(many.find('jobs-0: The backend still has write access')).toMatchObject(
    {
      warning: true,
      cure: [expect.stringContaining('kubectl -n jobs-0 delete rolebinding')],
    },
  );
  expect(many.find('jobs-*: Older namespaces')?.reason).toContain(
    'write access',
  );
});

it('names each namespace that needs attention', async () => {
  const { find } = await check(['jobs-unbound', 'jobs-user'], {
    unbound: ['jobs-unbound', 'jobs-deleted'],
    environments: ['jobs-agents'],
    namespaces: [
      aNamespace('jobs-user', {
        annotations: { [ANNOTATIONS.owner]: 'user:default/ada' },
      }),
      {
        ...aNamespace('jobs-deleted', {
          deletionTimestamp: '2026-11-23T13:00:00Z',
        }),
        status: {
          conditions: [
            {
              type: 'NamespaceFinalizersRemaining',
              status: 'True',
              message: `${ARCHIVE_FINALIZER} in 2 resource instances`,
            },
          ],
        },
      },
    ],
  });
  expect(find('jobs-unbound: RoleBinding')?.cure?.[0]).toContain(
    '-n jobs-unbound create rolebinding',
  );
  expect(find('jobs-agents: Environment')?.reason).toContain(
    'nothing launches',
  );
  expect(find('jobs-user: Owner')?.reason).toContain(
    'group:default/platform owns it',
  );
  expect(find('jobs-deleted: Deletion')?.cure?.[0]).toContain(
    '-n jobs-deleted',
  );
  expect(find('jobs-deleted: RoleBinding')).toBeUndefined();
});

it('counts those that have no line', async () => {
  const { find } = await check([], { unbound: names(150) });
  expect(find('Other namespaces: RoleBinding')?.reason).toMatch(/and 40 more$/);
});

it('names the role only after a refusal', async () => {
  const what = 'The backend can watch the namespaces of its patterns';
  const refused = await check([], {
    problem: { reason: 'Forbidden', message: 'namespaces is forbidden' },
  });
  expect(refused.find(what)).toMatchObject({
    healthy: false,
    cure: [expect.stringContaining('connected-patterns.yaml')],
  });
  const slow = await check([], {
    problem: { reason: 'WatchFailed', message: 'Too slow' },
  });
  expect(slow.find(what)).toEqual({
    what,
    healthy: false,
    reason: expect.stringMatching(/^Too slow(?!.*Role)/),
  });
});

it("names no namespace to somebody who can't see them all", async () => {
  const status = {
    environments: ['jobs-x'],
    namespaces: [aNamespace('jobs-x')],
  };
  const { lines } = await check([], status, 'jobs-x');
  expect(lines).toEqual([{ what: 'Everything', healthy: false }]);
});
