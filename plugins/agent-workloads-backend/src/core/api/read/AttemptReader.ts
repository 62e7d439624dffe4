import {
  isFinalPhase,
  runPrefix,
  type AttemptSummary,
  type AttemptView,
  type NodeView,
  type StopRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../../domain/argo/types';
import { planSteps } from '../../domain/pipeline/plannedSteps';
import { findBlockedMessage } from '../../domain/workload/blockedStep';
import { withStartProblems } from '../../domain/workload/stepCause';
import { readWorkflow } from '../../domain/run/readWorkflow';
import {
  getArchivedRequestKey,
  getRequestKey,
  type RequestKey,
} from '../../domain/run/requestKey';
import type { RunArtifact } from '../../domain/run/RunArtifact';
import { getConnection } from '../../kube/namespaces/getConnection';
import { REQUEST_BUCKET } from '../../storage/runFiles/RequestFiles';
import { getArchivedParameters } from '../../storage/history/records';
import { computeStanding } from '../../domain/workload/standing';
import { buildStepGraph } from '../../domain/run/buildStepGraph';
import { listStepFailures } from '../../domain/run/listStepFailures';
import { createWorkloadSeals } from '../../domain/workload/seals/WorkloadSeals';
import type {
  AttemptKey,
  AttemptRecord,
  History,
} from '../../storage/history/History';
import { toAttemptOutline } from '../../storage/history/listAttemptOutlines';
import type { WorkloadResource } from '../permissions/resource';
import type { Sealer } from '../../domain/workload/seals/Sealer';
import type { LiveWorkload } from './LiveWorkloads';
import {
  toArchivedResource,
  toGateSnapshots,
  type GateSnapshot,
} from './WorkloadSnapshot';
import { hasPipelineChanged } from '../../domain/run/pipelineEdits';
import {
  previewNextSteps,
  type PreviewRequest,
} from '../../domain/run/suspend/previewNextSteps';
import type { NextSteps } from '../../domain/run/suspend/decideNextSteps';
import type { AttemptValues } from '../../domain/workload/attemptValues';
import {
  createTemplateLookup,
  findEnvironment,
  findWorkloadTemplate,
} from '../../kube/templates';
import { listPassedGates } from '../../domain/run/start/listPassedGates';
import { getRunScope } from '../../domain/run/scope';
import { withArchivedGates } from '../../domain/gate/gateWindow';
import { listTemplateParameters } from '../../domain/pipeline/connected/templateParameters';
import type { RunParameter } from '../../domain/run/runParameters';
import type { RunOutputs } from '../../domain/run/readRunOutputs';
import type { Submission } from '../../domain/run/readSubmission';
import type { RunTrace } from '../../domain/run/runTrace';
import { getRunBucket } from '../../domain/workload/getRunBucket';
import {
  describeConnectionChange,
  getArchivedKind,
  type RunKind,
} from '../../domain/run/runKind';
import { POD_NAME_FORMAT_ANNOTATION } from '../../domain/run/stepLog';
import {
  type ArtifactGC,
  readArtifactGC,
} from '../../domain/argo/readArtifactGC';
import { describeDeletionLoss } from '../../domain/run/describeDeletionLoss';
import { endUnfinished } from '../../domain/run/stoppedSteps';
import type { MessageSource } from '../../domain/workload/messageKinds';
import { findReplacedSteps } from './findReplacedSteps';
import { omitReplacedFiles } from './omitReplacedFiles';

/** The location of a run's files. Computed by the backend, never read from the run. */
export interface RunFolder {
  /** Undefined if neither an environment nor a connection names one. */
  bucket: string | undefined;
  /** All keys start with it. It ends with a slash, unless it is empty. */
  prefix: string;
  artifacts: RunArtifact[];
  /** Set if the backend stores the files itself. */
  request?: RequestKey;
  trace?: RunTrace;
  /** The run's page in Argo's UI. */
  argoUrl?: string;
}

/** One attempt with its graph. `kind` and `files` are set once there is a run. */
export interface AttemptSnapshot {
  resource: WorkloadResource;
  workloadUid: string;
  kind?: RunKind;
  /** Set if the run started outside Backstage. */
  external?: { name: string; creator?: string };
  /** What an outside run adds to its template. Undefined if that wasn't recorded. */
  submission?: Submission;
  /** Who chose what it runs, and so can't approve it. */
  authors?: readonly string[];
  view: AttemptView;
  /** Has the kind of the view's message. */
  status?: MessageSource;
  /** How Argo names its pods. The archive doesn't have it. */
  podNameFormat?: string;
  files: RunFolder | undefined;
  /** What it runs with, unmasked. */
  values(): AttemptValues;
  /** Set while Argo has the Workflow of a connected run. The defaults that its template has today, unmasked. */
  listDefaults?(): RunParameter[];
  /** What it produced, unmasked. */
  outputs?: RunOutputs;
  /** Set if the attempt was retried. Argo's logs and files of these nodes are no longer its own. */
  replacedSteps?: AttemptRecord['replacedSteps'];
  /** Set while the attempt runs. */
  hasPipelineChanged?(): boolean;
  /** Set while Argo has the Workflow. The result has the run's values. */
  previewNextSteps?(request: PreviewRequest): NextSteps;
  /** Set while Argo has the Workflow. What waiting at a gate means for other runs, and for its files. */
  describeWait?(nodeId: string): { locks: string[]; artifactGC?: ArtifactGC };
  /** Set while Argo has the Workflow, and deleting the workload would delete that. */
  describeDeletionLoss?(): string[];
  /** Set while Argo has the Workflow. The IDs of the gates that a retry's start gate stands for. */
  listPassedGates?(nodeId: string): string[];
  /** Lazy, because few callers need the gates and verifying their seals is expensive. */
  gates(): GateSnapshot[];
  /** The workload's last stop with a valid seal. It can belong to another attempt. */
  stopRequest(): StopRequest | undefined;
}

/** Reads attempts: live while Argo has the Workflow, then from the archive. */
export class AttemptReader {
  readonly #history: History;
  readonly #sealer: Sealer;

  constructor(options: { history: History; sealer: Sealer }) {
    this.#history = options.history;
    this.#sealer = options.sealer;
  }

  /** Undefined if there was no such attempt. */
  async getLive(
    live: LiveWorkload,
    attempt: number,
  ): Promise<AttemptSnapshot | undefined> {
    const { clusterUid, uid: workloadUid, workflow } = live;
    const isCurrent = attempt === live.attempt;
    if (isCurrent && workflow) {
      // The archive has the reasons of blocked steps.
      const mayBeBlocked =
        live.status.phase === 'Failed' || findBlockedMessage(live.status);
      if (live.kind.enforcesLimits && !mayBeBlocked)
        return buildLiveAttempt(live, workflow, attempt);
      const record = await this.#history.get({
        clusterUid,
        workloadUid,
        attempt,
      });
      const snapshot = buildLiveAttempt(live, workflow, attempt, record);
      return { ...snapshot, gates: () => listAllGates(live, record) };
    }
    const key = { clusterUid, workloadUid };
    if (!isCurrent) return this.getEarlier(key, attempt);
    const record = await this.#history.get({ ...key, attempt });
    if (!record) return buildPlannedAttempt(live, attempt);
    // The end is archived before the status has it, so a restore has lost it.
    const isOutdated = !record.ended && isFinalPhase(live.status.phase);
    return this.fromRecord(
      isOutdated ? { ...record, hasLostDetails: true } : record,
    );
  }

  /** For an attempt that wasn't retried, such as a workload's last one. */
  fromRecord(record: AttemptRecord): AttemptSnapshot {
    return buildArchivedAttempt(
      { ...record, replacedSteps: undefined },
      this.#sealer,
    );
  }

  async getEarlier(
    { clusterUid, workloadUid }: Omit<AttemptKey, 'attempt'>,
    attempt: number,
  ): Promise<AttemptSnapshot | undefined> {
    const key = { clusterUid, workloadUid };
    const record = await this.#history.get({ ...key, attempt });
    if (!record) return undefined;
    const next = await this.#history.get({ ...key, attempt: attempt + 1 });
    const replacedSteps = findReplacedSteps(record, next);
    return buildArchivedAttempt({ ...record, replacedSteps }, this.#sealer);
  }
}

/** In a connected namespace, the status has only the last gates of a long loop. */
export function listAllGates(
  live: LiveWorkload,
  record: AttemptRecord | undefined,
): GateSnapshot[] {
  if (!record || getArchivedKind(record).enforcesLimits) return live.gates();
  const gates = withArchivedGates(live.status.gates, record.status.gates);
  return toGateSnapshots({ gates }, live.seals);
}

/** Newest first. Includes the current attempt even if it is not archived yet. */
export function listAttemptSummaries(
  archived: readonly AttemptSummary[],
  current: AttemptSummary,
): AttemptSummary[] {
  return [
    current,
    ...archived.filter(({ attempt }) => attempt !== current.attempt),
  ]
    .map(toAttemptSummary)
    .sort((a, b) => b.attempt - a.attempt);
}

function toAttemptSummary(summary: AttemptSummary): AttemptSummary {
  const { attempt, phase, state, standing, startedAt, finishedAt } = summary;
  return {
    attempt,
    phase,
    state,
    ...(standing && { standing }),
    ...(startedAt && { startedAt }),
    ...(finishedAt && { finishedAt }),
  };
}

function buildLiveAttempt(
  live: LiveWorkload,
  workflow: Workflow,
  attempt: number,
  record?: AttemptRecord,
): AttemptSnapshot {
  const { store, workload, kind } = live;
  const { namespace, name, uid } = workload.metadata;
  const { spec, status } = workload;
  const prefix = runPrefix(getRunScope(workload), workflow.metadata.uid);
  const template = findWorkloadTemplate(store, workload)?.spec;
  const request = getRequestKey({ name, workloadUid: uid, spec });
  const connection = getConnection(store, namespace);
  const environment = findEnvironment(store, namespace)?.data;
  const run = readWorkflow(workflow, {
    kind,
    template,
    prefix,
    request,
    connection,
    environment,
    attempt,
    gates: status?.gates,
    pauses: record?.pauses,
  });
  const bucket = getRunBucket({ kind, connection, environment });
  // Argo's own message names a failed step only by its node ID.
  const message = status?.phase === 'Failed' ? status.message : run.message;
  return {
    resource: live.resource,
    workloadUid: uid,
    kind,
    external: spec.orchestration.workflowRef,
    ...(!kind.isLaunched && { submission: run.readSubmission() }),
    authors: live.authors,
    status,
    view: {
      ...toAttemptSummary({
        attempt,
        ...computeStanding(status ?? {}),
        startedAt: run.startedAt,
        finishedAt: run.finishedAt,
      }),
      workflowName: run.name,
      workflowUid: run.uid,
      ...toMessageField(run.nodesProblem ?? message ?? status?.message),
      archived: false,
      nodes: withStartProblems(run.graph, record?.nodes, {
        includesPending: true,
      }),
      ...(isFinalPhase(status?.phase ?? 'Pending') &&
        toFailuresField(run.graph, run.endedBy)),
    },
    podNameFormat: workflow.metadata.annotations?.[POD_NAME_FORMAT_ANNOTATION],
    files: {
      bucket: run.request ? REQUEST_BUCKET : bucket,
      prefix,
      artifacts: run.artifacts,
      request: run.request,
      trace: run.trace,
    },
    values: () => ({ spec, parameters: run.listParameters() }),
    // Argo's stored copy of the template has the run's values in place of the defaults.
    ...(template &&
      kind.usesConnection &&
      workflow.spec.workflowTemplateRef && {
        listDefaults: () =>
          listTemplateParameters({ spec: template }).map(parameter => ({
            name: parameter.name,
            value: parameter.default,
          })),
      }),
    outputs: run.readOutputs(),
    ...(!run.ended &&
      !describeConnectionChange({ kind, connection }) && {
        hasPipelineChanged: () =>
          hasPipelineChanged(
            workflow,
            createTemplateLookup(store, namespace),
            connection,
          ),
      }),
    previewNextSteps: gate =>
      previewNextSteps(workflow, run.nodes, { ...gate, connection }),
    ...(kind.isLaunched && {
      describeDeletionLoss: () =>
        describeDeletionLoss(workflow, run.graph, {
          bucket,
          artifacts: run.artifacts,
        }),
    }),
    listPassedGates: nodeId => listPassedGates(run, nodeId),
    describeWait: nodeId => ({
      locks: run.locks.holding,
      artifactGC: readArtifactGC(workflow, run.nodes, nodeId),
    }),
    gates: () => live.gates(),
    stopRequest: () => live.stopRequest,
  };
}

function buildArchivedAttempt(
  record: AttemptRecord,
  sealer: Sealer,
): AttemptSnapshot {
  const { workflow, clusterUid, namespace, workloadUid: uid } = record;
  const request = getArchivedRequestKey(record);
  const seals = createWorkloadSeals(sealer, clusterUid, {
    metadata: { namespace, uid },
  });
  return {
    resource: toArchivedResource(record),
    workloadUid: record.workloadUid,
    kind: workflow && getArchivedKind(record),
    external: record.spec.orchestration.workflowRef,
    submission: record.submission,
    authors: record.authors,
    status: record.status,
    view: {
      ...toAttemptSummary(toAttemptOutline(record)),
      ...(workflow && {
        workflowName: workflow.name,
        workflowUid: workflow.uid,
      }),
      ...toMessageField(record.status.message),
      archived: true,
      ...(record.hasLostDetails && { detailsLost: true }),
      nodes: record.nodes
        .filter(node => !record.hasLostDetails || node.finishedAt)
        .map(node =>
          record.finishedAt ? endUnfinished(node, record.finishedAt) : node,
        ),
      ...(record.ended && toFailuresField(record.nodes, record.endedBy ?? [])),
    },
    files: workflow && {
      bucket: request ? REQUEST_BUCKET : record.bucket,
      request,
      prefix: runPrefix(record, workflow.uid),
      ...omitReplacedFiles(record),
    },
    replacedSteps: record.replacedSteps,
    values: () => ({
      spec: record.spec,
      parameters: getArchivedParameters(record),
    }),
    outputs: record.outputs,
    gates: () => toGateSnapshots(record.status, seals),
    stopRequest: () => seals.readRequests(record.status).stopRequest,
  };
}

/** Before there is a Workflow, shows the steps of the pipeline. After a run, they would look as if none had started. */
function buildPlannedAttempt(
  live: LiveWorkload,
  attempt: number,
): AttemptSnapshot {
  const { store, workload } = live;
  const template = findWorkloadTemplate(store, workload);
  const { argoWorkflow, phase } = workload.status ?? {};
  const hasRun = argoWorkflow !== undefined && isFinalPhase(phase);
  return {
    resource: live.resource,
    workloadUid: live.uid,
    status: workload.status,
    view: {
      attempt,
      ...computeStanding(workload.status ?? {}),
      ...toMessageField(workload.status?.message),
      archived: false,
      ...(hasRun && { detailsLost: true }),
      nodes: buildStepGraph({
        workflowName: undefined,
        nodes: {},
        plan: planSteps(hasRun ? undefined : template?.spec),
      }),
    },
    files: undefined,
    values: () => ({ spec: workload.spec }),
    gates: () => live.gates(),
    stopRequest: () => live.stopRequest,
  };
}

function toMessageField(message: string | undefined): { message?: string } {
  return message ? { message } : {};
}

function toFailuresField(
  steps: readonly NodeView[],
  endedBy: readonly string[],
): Pick<AttemptView, 'failures'> {
  const failures = listStepFailures(steps, endedBy);
  return failures.length > 0 ? { failures } : {};
}
