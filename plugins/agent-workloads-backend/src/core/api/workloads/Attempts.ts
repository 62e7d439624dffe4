import {
  DEFAULT_PREFIX,
  ENVIRONMENT_CONFIGMAP,
  runPrefix,
  type AttemptSummary,
  type AttemptView,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow, WorkflowTemplate } from '../../domain/run/argo';
import { planSteps } from '../../domain/pipeline/plannedSteps';
import { withBlockedStep } from '../../domain/run/blockedStep';
import { readWorkflow } from '../../domain/run/readWorkflow';
import {
  archivedRequestOf,
  requestKeyOf,
  type RequestKey,
} from '../../domain/request/requestKey';
import { REQUEST_BUCKET } from '../../storage/runFiles/RequestFiles';
import { standingOf } from '../../domain/workload/standing';
import { stepGraph } from '../../domain/run/stepGraph';
import { sealsOf } from '../../domain/seals/WorkloadSeals';
import type {
  ArchivedArtifact,
  AttemptRecord,
  History,
} from '../../storage/history/History';
import type { WorkloadResource } from '../permissions/resource';
import type { Sealer } from '../../domain/seals/Sealer';
import type { LiveWorkload } from './LiveWorkloads';
import { archivedResourceOf, seenGates, type SeenGate } from './SeenWorkload';
import { templateOf } from '../../kube/templates';

/** The location of a run's files. Computed by the portal, never read from the run. */
export interface RunFolder {
  /** Undefined if the namespace is not an environment. */
  bucket: string | undefined;
  /** All keys start with it. It ends with a slash. */
  prefix: string;
  artifacts: ArchivedArtifact[];
  /** Set if the portal holds the files. */
  request?: RequestKey;
}

/** One attempt with its graph. `files` is set once there is a run. */
export interface SeenAttempt {
  resource: WorkloadResource;
  workloadUid: string;
  view: AttemptView;
  files: RunFolder | undefined;
  /** Few callers need them, so nobody checks their seals before. */
  gates(): SeenGate[];
}

/** Reads attempts: live while Argo has the Workflow, then from the archive. */
export class Attempts {
  readonly #history: History;
  readonly #sealer: Sealer;

  constructor(options: { history: History; sealer: Sealer }) {
    this.#history = options.history;
    this.#sealer = options.sealer;
  }

  /** Undefined if there was no such attempt. */
  async ofLive(
    live: LiveWorkload,
    attempt: number,
  ): Promise<SeenAttempt | undefined> {
    const { clusterUid, uid: workloadUid, workflow } = live;
    const isCurrent = attempt === live.attempt;
    if (isCurrent && workflow) {
      return liveAttempt(live, workflow, attempt);
    }
    const record = await this.#history.get({
      clusterUid,
      workloadUid,
      attempt,
    });
    if (record) {
      return archivedAttempt(record, this.#sealer);
    }
    return isCurrent ? plannedAttempt(live, attempt) : undefined;
  }

  async ofArchived(
    { clusterUid, workloadUid }: AttemptRecord,
    attempt: number,
  ): Promise<SeenAttempt | undefined> {
    const record = await this.#history.get({
      clusterUid,
      workloadUid,
      attempt,
    });
    return record && archivedAttempt(record, this.#sealer);
  }
}

/** Newest first. Includes the current attempt even if it is not archived yet. */
export function attemptSummaries(
  archived: readonly AttemptRecord[],
  current: AttemptSummary,
): AttemptSummary[] {
  return [
    summary(current),
    ...archived
      .filter(({ attempt }) => attempt !== current.attempt)
      .map(summaryOfRecord),
  ].sort((a, b) => b.attempt - a.attempt);
}

function summary(of: AttemptSummary): AttemptSummary {
  const { attempt, phase, state, standing, startedAt, finishedAt } = of;
  return {
    attempt,
    phase,
    state,
    ...(standing && { standing }),
    ...(startedAt && { startedAt }),
    ...(finishedAt && { finishedAt }),
  };
}

/** If somebody removes a run, Argo does not finish its steps. */
function withEnd(node: NodeView, { finishedAt }: AttemptRecord): NodeView {
  if (!finishedAt || !node.startedAt || node.finishedAt) return node;
  const isCut = node.type === 'Pod' && node.phase === 'Running';
  return { ...node, finishedAt, ...(isCut && { phase: 'Failed' }) };
}

function summaryOfRecord(record: AttemptRecord): AttemptSummary {
  const { status, phase } = record;
  return summary({ ...record, ...standingOf({ ...status, phase }) });
}

function liveAttempt(
  live: LiveWorkload,
  workflow: Workflow,
  attempt: number,
): SeenAttempt {
  const { store, workload } = live;
  const { namespace, name, uid } = workload.metadata;
  const { spec, status } = workload;
  const scope = {
    prefix: spec.targetPrefix ?? DEFAULT_PREFIX,
    namespace,
    workloadUid: uid,
    jobId: spec.jobId ?? name,
  };
  const prefix = runPrefix(scope, workflow.metadata.uid);
  const template = templateOf(store, workload)?.spec;
  const request = requestKeyOf({ name, workloadUid: uid, spec });
  const run = readWorkflow(workflow, { template, prefix, request });
  const environment = store.environments.get({
    namespace,
    name: ENVIRONMENT_CONFIGMAP,
  });
  return {
    resource: live.resource,
    workloadUid: uid,
    view: {
      ...summary({
        attempt,
        ...standingOf(status ?? {}),
        startedAt: run.startedAt,
        finishedAt: run.finishedAt,
      }),
      workflowName: run.name,
      workflowUid: run.uid,
      ...messageOf(run.nodesProblem ?? run.message ?? status?.message),
      archived: false,
      nodes: withBlockedStep(run.graph, status ?? {}),
    },
    files: {
      bucket: run.request ? REQUEST_BUCKET : environment?.data?.bucket,
      prefix,
      artifacts: run.artifacts,
      request: run.request,
    },
    gates: () => live.gates(),
  };
}

function archivedAttempt(record: AttemptRecord, sealer: Sealer): SeenAttempt {
  const { workflow, clusterUid, namespace, workloadUid: uid } = record;
  const request = archivedRequestOf(record);
  return {
    resource: archivedResourceOf(record),
    workloadUid: record.workloadUid,
    view: {
      ...summaryOfRecord(record),
      ...(workflow && {
        workflowName: workflow.name,
        workflowUid: workflow.uid,
      }),
      ...messageOf(record.status.message),
      archived: true,
      nodes: record.nodes.map(node => withEnd(node, record)),
    },
    files: workflow && {
      bucket: request ? REQUEST_BUCKET : record.bucket,
      request,
      prefix: runPrefix(record, workflow.uid),
      artifacts: record.artifacts,
    },
    gates: () =>
      seenGates(
        record.status,
        sealsOf(sealer, clusterUid, { metadata: { namespace, uid } }),
      ),
  };
}

/** Before there is a Workflow, shows the steps of the pipeline. */
function plannedAttempt(live: LiveWorkload, attempt: number): SeenAttempt {
  const { store, workload } = live;
  const template: WorkflowTemplate | undefined = templateOf(store, workload);
  return {
    resource: live.resource,
    workloadUid: live.uid,
    view: {
      attempt,
      ...standingOf(workload.status ?? {}),
      ...messageOf(workload.status?.message),
      archived: false,
      nodes: stepGraph({
        workflowName: undefined,
        nodes: {},
        plan: planSteps(template?.spec),
      }),
    },
    files: undefined,
    gates: () => live.gates(),
  };
}

function messageOf(message: string | undefined): { message?: string } {
  return message ? { message } : {};
}
