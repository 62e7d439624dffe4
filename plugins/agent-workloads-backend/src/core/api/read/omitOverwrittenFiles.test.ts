import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { NODE_IDS } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import { startApi } from '../../wiring/__testUtils__/startApi';
import { OVERWRITTEN } from '../artifacts/describeUnreadArtifact';

let api: Awaited<ReturnType<typeof startApi>>;
afterEach(() => api.stop());

const get = (path: string, uid: string) =>
  request(api.server)
    .get(`/api/agent-workloads/workloads/embedded/demo/gone/attempts/1${path}`)
    .query({ uid })
    .set('Authorization', mockCredentials.user.header('user:default/ada'));

/** Archives a run whose Workflow is `gone-1`. Only the key of its summary has the Workflow's UID. */
function archive(uid: string, day: number) {
  const at = `2026-11-${day}T12:00:00Z`;
  const base = anArchivedAttempt(api.store);
  const keys = {
    sales: 'demo/gone-1/pod/sales.csv',
    summary: `demo/${uid}/summary.txt`,
    'main-logs': 'demo/gone-1/pod/main.log',
  };
  return api.history.upsert({
    ...base,
    workloadUid: uid,
    createdAt: at,
    startedAt: at,
    workflow: { name: 'gone-1', uid },
    nodes: base.nodes.map(node => ({ ...node, startedAt: at, finishedAt: at })),
    trace: { nodes: {}, steps: [], unreadArtifacts: [], isConnected: true },
    artifacts: Object.entries(keys).map(([artifact, key]) => ({
      nodeId: NODE_IDS.dom,
      step: 'dom',
      artifact,
      key,
      isPlain: true,
    })),
  });
}

it("doesn't show a later run's log and files as those of an earlier one", async () => {
  api = await startApi();
  const artifacts = { bucket: 'artifacts', prefix: 'demo/' };
  api.store.connections.set('demo', aConnectedNamespace({ artifacts }));
  await archive('october', 20);
  await archive('november', 21);
  const listOverwritten = async (uid: string) => {
    const { text, body } = await get('/artifacts', uid);
    expect(text).toContain('summary');
    return body.items
      .filter(({ problem }: { problem?: string }) => problem === OVERWRITTEN)
      .map(({ artifact }: { artifact: string }) => artifact);
  };
  expect(await listOverwritten('october')).toEqual(['sales']);
  expect(await listOverwritten('november')).toEqual([]);
  const log = await get(`/nodes/${NODE_IDS.dom}/log`, 'october').expect(404);
  expect(log.text).toContain('has overwritten it');
});
