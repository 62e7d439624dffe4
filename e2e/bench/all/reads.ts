import type {
  AttemptView,
  GateDossier,
  WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listCopies } from './clusterObjects';
import { aPipelineForm, CRON, ENVIRONMENT, TEAM } from './dataSet';
import type { Bench } from './measure';
import { type Call, DEMO } from './Portal';
import { REFUNDS } from './runs';

export const POLICY = { text: '', tests: '' };
const COMPONENT = 'component:default/design-tokens';

/** The manifests of the first environment's objects, apart from those that only its template can fill. */
export function listManifests({ store }: Bench, namespace: string): object[] {
  return listCopies(store, ENVIRONMENT.namespace, namespace)
    .filter(({ kind }) => !/^(Secret|Job)$/.test(kind.kind))
    .map(({ object: { status: _, metadata, ...rest } }) => ({
      ...rest,
      metadata: { ...metadata, managedFields: undefined },
    }));
}

/** The requests that change nothing, by `operationId` and an optional variant, with the queries that the pages send. */
export async function listReads(bench: Bench): Promise<Record<string, Call>> {
  const { portal, data, store } = bench;
  const { approved, largeGate, repeated, long } = data;
  const inbox = { waitingForMe: true, sort: 'deadline', limit: 25 };
  const { items } = await portal.call<WorkloadPage>('listWorkloads', {
    as: 'adam',
    query: inbox,
  });
  const { nodes } = await portal.call<AttemptView>('getAttempt', {
    path: approved,
  });
  const step = { ...approved, nodeId: nodes.find(n => n.type === 'Pod')?.id };
  const { gate } = await portal.call<GateDossier>('getGate', {
    path: largeGate,
  });
  const refunds = { path: { name: 'refunds' } };
  const vouchers = { ...ENVIRONMENT, name: 'vouchers' };
  const manifests = listManifests(bench, 'team-planned');
  const schedule = { path: { name: data.schedule } };
  const cron = { path: CRON };
  const page = { query: { limit: 25 } };
  return {
    getHealth: {},
    listSigningKeys: {},
    listClusters: { query: { summary: true } },
    getSetup: {},
    listEnvironments: { query: { limit: 10 } },
    'listEnvironments, outdated': { query: { outdated: true, limit: 1 } },
    getEnvironment: { path: ENVIRONMENT },
    getEnvironmentTrial: { path: ENVIRONMENT },
    previewEnvironmentNetwork: { path: ENVIRONMENT, body: { values: {} } },
    planArgoNamespace: {
      body: { namespace: 'jobs-new', title: 'New', owner: 'platform' },
    },
    planManifests: { body: { manifests } },
    readManifestStatus: {
      body: {
        objects: listCopies(
          store,
          ENVIRONMENT.namespace,
          ENVIRONMENT.namespace,
        ).map(({ object: { apiVersion, kind, metadata } }) => ({
          apiVersion,
          kind,
          name: metadata.name,
          namespace: metadata.namespace,
        })),
      },
    },
    listPipelines: page,
    listPipelineActivity: {
      query: {
        pipelines: ['backup', 'deploy', 'report', 'hold', 'wide'].map(
          name => `embedded/${TEAM.namespace}/${name}`,
        ),
      },
    },
    getPipelineForm: { path: vouchers },
    previewPipelineChange: {
      path: vouchers,
      body: { answers: aPipelineForm('vouchers') },
    },
    listPipelineContainers: refunds,
    lintPipeline: {
      body: {
        namespace: ENVIRONMENT.namespace,
        manifest: listManifests(bench, ENVIRONMENT.namespace).at(-1),
      },
    },
    getPolicy: refunds,
    tryPolicy: { ...refunds, body: POLICY },
    getRules: refunds,
    listRuleSuggestions: refunds,
    listWorkloads: { as: 'rita', ...page },
    'listWorkloads, the inbox': { as: 'adam', query: inbox },
    'listWorkloads, History': {
      query: { archived: true, limit: 25, maxTotal: 1000 },
    },
    'listWorkloads, a search': {
      query: { archived: true, q: 'report', limit: 25, maxTotal: 1000 },
    },
    listWorkloadFilters: { query: { limit: 50 } },
    listEntityWorkloads: {
      query: { entityRef: `resource:default/embedded.${DEMO.namespace}` },
    },
    listGatePreviews: {
      as: 'adam',
      query: {
        workloads: items.map(
          ({ cluster, namespace, name }) => `${cluster}/${namespace}/${name}`,
        ),
        summary: true,
      },
    },
    listDecidedGates: {},
    getGateReport: {},
    getInsights: {},
    'createWorkload, a dry run': {
      as: 'rita',
      query: { dryRun: true },
      body: REFUNDS,
    },
    getWorkload: { path: approved },
    'getWorkload, many attempts': { path: repeated },
    getAttempt: { path: approved },
    'getAttempt, many steps': { path: { ...long, attempt: 1 } },
    listEvents: { path: approved },
    listArtifacts: { path: approved },
    readArtifact: { path: { ...step, artifact: 'proposal' } },
    readLog: { path: step },
    listResults: { path: approved },
    getProposal: { path: { ...largeGate, digest: gate.proposalDigest } },
    getGate: { as: 'adam', path: largeGate },
    getAttestation: { path: approved },
    previewRunAgain: { path: repeated },
    previewRetry: { path: repeated },
    getApproval: { as: 'rita', path: { id: largeGate.name } },
    getWorkloadApproval: { path: approved },
    listJobs: { query: { includeTemplates: true, limit: 25 } },
    getJob: cron,
    listJobTimes: cron,
    listCronWorkflows: page,
    getCronWorkflow: cron,
    previewCronWorkflowRun: cron,
    listCronWorkflowBackfills: cron,
    listSchedules: page,
    getSchedule: schedule,
    listPullRequests: { query: { target: COMPONENT } },
    listBatches: {},
    listEmergencyStops: {},
  };
}
