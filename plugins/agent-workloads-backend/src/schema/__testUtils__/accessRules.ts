import {
  aBackfill,
  PAST_TIME,
} from '../../features/backfills/__testUtils__/aBackfill';
import { BackfillStore } from '../../features/backfills/BackfillStore';
import { aCronWorkflow } from '../../features/jobs/__testUtils__/aCronWorkflow';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import type { CallerKind } from './callers';
import {
  ADA,
  aPipeline,
  BATCH,
  GRACE,
  LINUS,
  PAST_GATE,
  PIPELINE,
  readExample,
  REQUEST,
  TIMING,
  type BusyPortal,
} from './startBusyPortal';
import type { Call } from './startPortal';

type Request = Call | ((portal: BusyPortal) => Call | Promise<Call>);
type Needs = [string, ...string[]];

/** Who may call an operation, and a request that succeeds for them. Permissions are named without `agentworkload.`. */
export type AccessRule = {
  callers: readonly CallerKind[];
  request?: Request;
  /** Default: Ada, who requested everything. */
  user?: string;
  /** A caller who is refused gets 200, as if there were nothing. */
  isList?: true;
  /** Permissions that work in place of those in `needs`. */
  alternatives?: string[];
  /** Permissions without which the answer leaves something out. */
  reveals?: string[];
} & (
  | { /** Each is necessary, and together they are enough. */ needs: Needs }
  | { /** Why no permission is needed. */ isPublic: string }
  | {
      /** It acts on Ada's own objects, and no permission lets others do so. */ isOwnerOnly: true;
    }
);

const IN_PERSON = ['a user'] as const;
const USERS = [
  ...IN_PERSON,
  'an OAuth client of a user',
  'a service acting for a user',
] as const;
const AUTHENTICATED = [
  ...USERS,
  'a service',
  'a service in approvals.services',
] as const;

const allow =
  (callers: readonly CallerKind[]) =>
  (needs: Needs, request?: Request, user?: string): AccessRule => ({
    callers,
    needs,
    request,
    user,
  });
const anyone = allow(AUTHENTICATED);
const users = allow(USERS);
const inPerson = allow(IN_PERSON);
const list = (needs: Needs, request?: Request): AccessRule => ({
  callers: AUTHENTICATED,
  needs,
  request,
  isList: true,
});

const pipeline = { path: { name: PIPELINE } };
const ruleDraft = { ...pipeline, body: { ...PAST_GATE, actionId: 'a' } };
const manifests = {
  body: {
    manifests: [
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { namespace: 'demo', name: 'notes' },
      },
    ],
  },
};
const argoNamespace = ({ store }: BusyPortal): Call => {
  const connection = aConnectedNamespace({
    namespace: 'jobs-a',
    pattern: 'jobs-*',
  });
  store.patterns.push({
    ...connection,
    namespace: 'jobs-*',
    label: { key: 'connected' },
    excludedNamespaces: [],
  });
  store.network.missing.add('jobs-a');
  // No watch connects it here.
  store.connections.set('jobs-a', connection);
  store.namespaces = [...new Set([...store.namespaces, 'jobs-a'])];
  return { body: { namespace: 'jobs-a', title: 'A', owner: 'platform' } };
};
const cronWorkflow = ({ store }: BusyPortal): Call => {
  const path = { namespace: 'jobs-b', name: 'backup' };
  store.connections.set(
    path.namespace,
    aConnectedNamespace({
      namespace: path.namespace,
      showAllRuns: true,
      operators: [ADA],
    }),
  );
  const conditions = [{ type: 'SpecError', status: 'True', message: 'Bad' }];
  store.put(aCronWorkflow(path, {}, { conditions }));
  return { path };
};
/** Stores a backfill of the CronWorkflow `backup`, and returns its ID. It has ended, so that another can start. */
export async function addBackfill(
  { backend, store }: BusyPortal,
  namespace: string,
): Promise<string> {
  const backfill = aBackfill(namespace);
  const ended = { ...backfill, finishedAt: backfill.createdAt };
  await new BackfillStore(backend.services.db).create(store.clusterUid, ended);
  return backfill.id;
}
const cronJob = (portal: BusyPortal): Call => ({
  path: { ...cronWorkflow(portal).path, kind: 'CronWorkflow' },
});
const schedule = { path: { name: 'nightly' } };
const run =
  (name: string, parts: Call = {}) =>
  ({ findRun }: BusyPortal): Call => ({
    ...parts,
    path: { ...findRun(name).path, ...parts.path },
  });
const byId =
  (kind: keyof BusyPortal['ids'], path?: Call['path']) =>
  ({ ids }: BusyPortal): Call => ({ path: { id: ids[kind], ...path } });
const withVersion =
  (body: object) =>
  async ({ call }: BusyPortal): Promise<Call> => {
    const { version } = await call('getPolicy', pipeline);
    return { ...pipeline, body: { ...body, version } };
  };

/** By the `operationId` in openapi.yaml. */
export const ACCESS_RULES: Record<string, AccessRule> = {
  getHealth: {
    callers: [...AUTHENTICATED, 'no credentials'],
    isPublic: 'Probes call it, and it says only yes or no',
  },
  listSigningKeys: { callers: AUTHENTICATED, isPublic: 'The keys are public' },
  getSetup: list(['environment.read']),
  listClusters: list(['environment.read']),

  listEnvironments: list(['environment.read']),
  getEnvironment: anyone(['environment.read']),
  deleteEnvironment: users(['environment.delete']),
  prepareEnvironment: users(['manifest.apply']),
  previewEnvironmentNetwork: anyone(['environment.read'], {
    body: { values: {} },
  }),
  getEnvironmentTrial: anyone(['environment.read']),
  startEnvironmentTrial: users(['environment.read', 'manifest.apply']),
  planArgoNamespace: users(['environment.read'], argoNamespace),
  createArgoNamespace: users(['manifest.apply'], argoNamespace),
  planManifests: users(['manifest.apply'], manifests),
  applyManifests: users(['manifest.apply'], manifests),
  readManifestStatus: users(['manifest.apply'], {
    body: { objects: [{ apiVersion: 'v1', kind: 'Namespace', name: 'demo' }] },
  }),

  listPipelines: list(['environment.read']),
  listEntityWorkloads: {
    ...list(['read'], {
      query: {
        entityRef: 'resource:default/demo',
        cluster: 'embedded',
        namespace: 'demo',
      },
    }),
    // It tells whether there are pipelines, but shows no runs.
    alternatives: ['environment.read'],
  },
  listPipelineActivity: list(['read'], {
    query: { pipelines: `embedded/demo/${PIPELINE}` },
  }),
  getPipelineForm: users(['pipeline.apply'], pipeline),
  previewPipelineChange: {
    ...users(['pipeline.apply'], { ...pipeline, body: { answers: {} } }),
    reveals: ['read'],
  },
  listPipelineContainers: {
    ...anyone(['environment.read'], pipeline),
    reveals: ['pipeline.apply'],
  },
  deletePipeline: inPerson(['pipeline.govern'], {
    ...pipeline,
    query: { dryRun: 'true' },
  }),
  lintPipeline: anyone(['pipeline.apply'], {
    body: { namespace: 'demo', manifest: aPipeline(PIPELINE) },
  }),
  getPolicy: users(['environment.read'], pipeline),
  putPolicy: inPerson(
    ['environment.read', 'pipeline.govern'],
    withVersion({ text: '', tests: '' }),
  ),
  confirmPolicy: inPerson(
    ['environment.read', 'pipeline.govern'],
    withVersion({}),
  ),
  tryPolicy: anyone(['environment.read', 'pipeline.govern'], {
    ...pipeline,
    body: { text: '', tests: '' },
  }),
  getRules: anyone(['environment.read'], pipeline),
  changeRule: inPerson(
    ['environment.read', 'pipeline.govern'],
    async portal => {
      const text = readExample('policies/amount-limit.rego');
      await portal.call(
        'putPolicy',
        await withVersion({ text, tests: '' })(portal),
      );
      return { ...pipeline, body: { rule: 'small-amounts', change: 'keep' } };
    },
  ),
  listRuleSuggestions: {
    ...users(['environment.read'], pipeline, LINUS),
    reveals: ['read'],
  },
  getOffer: {
    ...users(['environment.read'], { ...pipeline, query: PAST_GATE }, LINUS),
    reveals: ['read'],
  },
  // Whoever decided the gate may preview and ask for a rule without the last two permissions.
  previewRule: users(
    ['environment.read', 'read', 'pipeline.govern'],
    ruleDraft,
    LINUS,
  ),
  takeOffer: inPerson(
    ['environment.read', 'read', 'pipeline.govern'],
    async ({ call }) => {
      const { id } = await call('previewRule', ruleDraft);
      return { ...pipeline, body: { ...ruleDraft.body, id } };
    },
    LINUS,
  ),

  listWorkloads: list(['read']),
  listWorkloadFilters: list(['read']),
  listDecidedGates: list(['read']),
  listGatePreviews: {
    ...list(['read'], ({ findRun }) => ({
      query: { workloads: `embedded/demo/${findRun('waiting').path.name}` },
    })),
    reveals: ['artifact.read'],
  },
  getGateReport: list(['environment.read', 'read']),
  getInsights: list(['read']),
  createWorkload: users(['create'], ({ launch }) => ({ body: launch('new') })),
  getWorkload: anyone(['read'], run('waiting')),
  getAttempt: anyone(['read'], run('waiting')),
  listEvents: anyone(['read'], run('waiting')),
  deleteWorkload: users(['read', 'delete'], ({ findRun }) => {
    const { path, uid } = findRun('ended');
    return { path, query: { uid } };
  }),
  runAgain: users(['read', 'rerun'], async ({ call }) => {
    const path = { name: 'ended' };
    const { controls } = await call('getWorkload', { path });
    return { path, body: { attempt: 1, specDigest: controls.specDigest } };
  }),
  previewRunAgain: users(['read', 'rerun'], { path: { name: 'ended' } }),
  previewRetry: users(['read', 'rerun'], { path: { name: 'ended' } }),
  // An environment has no retries, so this asks for an attempt that has already been requested.
  retryRun: users(['read', 'rerun'], async ({ call }) => {
    const path = { name: 'ended' };
    const { specDigest } = (await call('getWorkload', { path })).controls;
    await call('runAgain', { path, body: { attempt: 1, specDigest } });
    return { path, body: { attempt: 1 } };
  }),
  stopRun: users(
    ['read', 'stop'],
    run('waiting', { body: { attempt: 1, strategy: 'Stop' } }),
  ),
  listArtifacts: anyone(['read', 'artifact.read'], run('waiting')),
  readArtifact: anyone(
    ['read', 'artifact.read'],
    run('waiting', {
      path: { nodeId: 'waiting-1-propose', artifact: 'proposal' },
    }),
  ),
  listResults: anyone(['read', 'artifact.read'], run('approved')),
  getProposal: anyone(['read', 'artifact.read'], ({ findRun }) => {
    const { path, gate } = findRun('waiting');
    return { path: { ...path, digest: gate.proposalDigest ?? '' } };
  }),
  readLog: anyone(
    ['read', 'log.read'],
    run('waiting', { path: { nodeId: 'waiting-1-work' } }),
  ),

  getGate: anyone(['read', 'artifact.read'], run('waiting')),
  getAttestation: anyone(['read', 'artifact.read'], run('approved')),
  decideGate: inPerson(
    ['read', 'artifact.read', 'gate.decide'],
    ({ findRun }) => {
      const { path, gate } = findRun('waiting');
      return {
        path,
        body: { decision: 'approve', evidenceDigest: gate.evidenceDigest },
      };
    },
    GRACE,
  ),
  continueActions: inPerson(['read', 'gate.decide'], run('approved'), GRACE),
  remindApprovers: users(['read'], run('waiting')),

  requestApproval: allow([...USERS, 'a service in approvals.services'])(
    ['create'],
    { body: REQUEST },
  ),
  getApproval: anyone(['read', 'artifact.read'], byId('approval')),
  // The requester, which can be a service, needs no permission to stop.
  withdrawApproval: users(
    ['read', 'artifact.read', 'stop'],
    byId('approval'),
    LINUS,
  ),
  getWorkloadApproval: anyone(['read', 'artifact.read'], run('approved')),

  listJobs: list(['read'], cronWorkflow),
  getJob: {
    ...anyone(['read'], cronJob),
    reveals: ['artifact.read'],
  },
  listJobTimes: anyone(['read'], cronJob),
  dismissJobFailures: users(['read', 'create'], portal => ({
    ...cronJob(portal),
    body: { times: ['2026-11-23T06:00:00Z'] },
  })),
  listCronWorkflows: list(['read'], cronWorkflow),
  getCronWorkflow: {
    ...anyone(['read'], cronWorkflow),
    reveals: ['artifact.read'],
  },
  runCronWorkflow: users(['read', 'create'], cronWorkflow),
  previewCronWorkflowRun: anyone(['read'], cronWorkflow),
  listCronWorkflowBackfills: anyone(['read'], cronWorkflow),
  backfillCronWorkflow: users(['read', 'create'], portal => ({
    ...cronWorkflow(portal),
    body: { times: [PAST_TIME] },
  })),
  stopCronWorkflowBackfill: users(['read'], async portal => ({
    path: {
      ...cronWorkflow(portal).path,
      id: await addBackfill(portal, 'jobs-b'),
    },
  })),
  setCronWorkflowSuspension: users(['read', 'create'], portal => ({
    ...cronWorkflow(portal),
    body: { suspend: true },
  })),
  listSchedules: list(['read']),
  getSchedule: anyone(['read'], schedule),
  createSchedule: users(['schedule', 'create'], ({ launch }) => ({
    body: { launch: launch('weekly'), timing: TIMING },
  })),
  changeSchedule: users(['read', 'schedule', 'create'], {
    ...schedule,
    body: { generation: 1, timing: { schedule: '0 7 * * *' } },
  }),
  deleteSchedule: users(['read', 'schedule'], ({ ids }) => ({
    ...schedule,
    query: { uid: ids.schedule },
  })),
  runSchedule: users(['read', 'create'], {
    ...schedule,
    body: { generation: 1 },
  }),

  listBatches: { callers: USERS, isOwnerOnly: true, isList: true },
  // Its creator needs no permission to see its targets' names.
  getBatch: anyone(['read'], byId('batch'), LINUS),
  createBatch: users(['create'], { body: BATCH }),
  controlBatch: users(
    ['read', 'stop'],
    byId('batch', { action: 'stop' }),
    LINUS,
  ),
  runBatchTargets: users(
    ['read', 'rerun'],
    portal => ({ ...byId('batch')(portal), body: { targets: BATCH.targets } }),
    LINUS,
  ),
  remindBatchApprovers: users(['read', 'rerun'], byId('batch'), LINUS),
  refreshPullRequests: users(['read', 'artifact.read'], {
    body: { urls: ['https://git.example.com/acme/shop/pulls/1'] },
  }),
  listPullRequests: list(['read', 'artifact.read'], {
    query: { target: 'shop' },
  }),

  listEmergencyStops: {
    ...list(['environment.read']),
    alternatives: ['read', 'emergency-stop'],
  },
  listStoppedWorkloads: {
    ...anyone(['environment.read'], byId('stop')),
    alternatives: ['read', 'emergency-stop'],
    reveals: ['read'],
  },
  listHeldApprovals: {
    ...anyone(['environment.read'], byId('stop')),
    alternatives: ['read', 'emergency-stop'],
  },
  revokeHeldApprovals: users(['emergency-stop'], ({ ids }) => ({
    path: { id: ids.stop },
    body: { allNotReceived: true },
  })),
  createEmergencyStop: users(['emergency-stop'], {
    body: {
      scope: { cluster: 'embedded', namespace: 'demo' },
      reason: 'A drill',
    },
  }),
  releaseEmergencyStop: inPerson(['emergency-stop'], byId('stop')),
};
