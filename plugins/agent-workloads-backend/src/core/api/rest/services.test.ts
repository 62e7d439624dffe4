import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { spec } from '../../../schema/openapi.generated';
import { aGate, aWorkload } from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const GATE = aGate();
const LAUNCH = {
  cluster: 'embedded',
  namespace: 'demo',
  objective: 'Compare prices',
  pipeline: { name: 'visual-analysis-template' },
};
const ARGO_NAMESPACE = { namespace: 'jobs-a', title: 'A', owner: 'platform' };
const TIMING = { schedule: '@daily' };
const MANIFESTS = { manifests: [{ apiVersion: 'v1', kind: 'ConfigMap' }] };

/** They change nothing, and CI uses them. */
const TRIALS = [
  'lintPipeline',
  'tryPolicy',
  'previewEnvironmentNetwork',
  'previewPipelineChange',
];
/** A service may withdraw its own request. The tests of requests hold that it can withdraw no other. */
const OWN_REQUESTS = ['withdrawApproval'];
/** A valid body for each route that changes something. */
const BODIES: Record<string, object> = {
  confirmPolicy: { version: '1' },
  putPolicy: { text: '', tests: '', version: '1' },
  previewRule: { workflowUid: 'u', nodeId: 'n', actionId: 'a' },
  takeOffer: { workflowUid: 'u', nodeId: 'n', id: '1' },
  changeRule: { rule: 'small', change: 'remove' },
  retryRun: { attempt: 1 },
  planArgoNamespace: ARGO_NAMESPACE,
  createArgoNamespace: ARGO_NAMESPACE,
  planManifests: MANIFESTS,
  applyManifests: MANIFESTS,
  readManifestStatus: { objects: [] },
  deleteEnvironment: {},
  deletePipeline: {},
  createWorkload: LAUNCH,
  requestApproval: {
    title: 'Old logs',
    actions: [{ id: '1', title: 'Delete' }],
  },
  deleteWorkload: {},
  runAgain: { attempt: 1, specDigest: 'sha256:1' },
  stopRun: { attempt: 1, strategy: 'Stop' },
  decideGate: { decision: 'approve', evidenceDigest: GATE.evidenceDigest },
  dismissJobFailures: { times: ['2026-11-23T06:00:00Z'] },
  backfillCronWorkflow: { times: ['2026-11-23T06:00:00Z'] },
  setCronWorkflowSuspension: { suspend: true },
  createSchedule: { launch: LAUNCH, timing: TIMING },
  changeSchedule: { generation: 1, timing: TIMING },
  deleteSchedule: {},
  runSchedule: { generation: 1 },
  createBatch: { launch: LAUNCH, targets: ['component:default/shop'] },
  refreshPullRequests: { urls: ['https://git.example.com/a/b/pull/1'] },
  runBatchTargets: { targets: ['component:default/shop'] },
  revokeHeldApprovals: { allNotReceived: true },
  createEmergencyStop: { scope: {}, reason: 'Wrong amounts' },
};

const ROUTES = Object.entries(spec.paths)
  .flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, operation]) =>
      'operationId' in operation
        ? [{ id: operation.operationId, method, path }]
        : [],
    ),
  )
  .filter(({ method }) => method !== 'get')
  .filter(({ id }) => ![...TRIALS, ...OWN_REQUESTS].includes(id));

let api: Awaited<ReturnType<typeof startApi>>;
beforeAll(async () => {
  api = await startApi({});
  const status = { phase: 'Suspended' as const, attempt: 1, gates: [GATE] };
  api.store.put(aWorkload({ status }));
});
afterAll(() => api.stop());

it.each(ROUTES)(
  'lets no service decide or change anything with $id',
  async ({ id, method, path }) => {
    const place: Record<string, string> = {
      cluster: 'embedded',
      namespace: 'demo',
      name: 'competitors',
      nodeId: GATE.nodeId,
      kind: 'CronWorkflow',
      id: id === 'stopCronWorkflowBackfill' ? '1'.repeat(32) : '1',
      action: 'stop',
    };
    const url = path.replace(/\{(\w+)\}/g, (_, name) => place[name] ?? '');
    const { status } = await request(api.server)
      [method as 'post'](`/api/agent-workloads${url}`)
      .query(/^delete[WS]/.test(id) ? { uid: '1' } : {})
      .set('Authorization', mockCredentials.service.header())
      .set('Idempotency-Key', 'key-12345')
      .send(BODIES[id]);
    expect(status).toBe(403);
    expect(api.store.writes).toEqual([]);
  },
);
