import { anArchivedAttempt } from '../../core/wiring/__testUtils__/anArchivedAttempt';
import { InMemoryClusterStore } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { createTestBackend } from '../../testUtils/createTestBackend';

const OLD_OUTSIDE_RUN = {
  namespace: 'disconnected',
  createdAt: '2026-01-01T12:00:00Z',
  isOutside: true,
  isSynced: true,
};

it.each([
  ['prunes an old outside run of a disconnected namespace', {}, 0],
  ['keeps a recent one', { createdAt: '2026-11-01T12:00:00Z' }, 1],
  ['keeps one in a watched namespace', { namespace: 'demo' }, 1],
  ["keeps one in a pattern's namespace", { namespace: 'jobs-a' }, 1],
  ['keeps it while the cluster is unread', { isSynced: false }, 1],
  ['keeps a launched run', { isOutside: false }, 1],
])('%s', async (_, changes, kept) => {
  const { isOutside, isSynced, ...fields } = { ...OLD_OUTSIDE_RUN, ...changes };
  const store = new InMemoryClusterStore();
  store.patterns.push({
    ...aConnectedNamespace({ namespace: 'jobs-*' }),
    label: { key: 'connected' },
    excludedNamespaces: [],
  });
  store.workloads.synced = isSynced;
  const { services, extensions } = createTestBackend({ connection: { store } });
  const { spec, finishedAt: _end, ...attempt } = anArchivedAttempt(store);
  const workflowRef = isOutside ? { name: 'deploy', uid: 'uid-1' } : undefined;
  await services.history.upsert({
    ...attempt,
    ...fields,
    phase: 'Suspended',
    ended: false,
    spec: { ...spec, orchestration: { ...spec.orchestration, workflowRef } },
  });

  for (const prune of extensions.pruners) await prune(new Date('2026-06-01'));

  expect(await services.history.listAttempts(attempt)).toHaveLength(kept);
});
