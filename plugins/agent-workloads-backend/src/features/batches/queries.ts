import { NotFoundError } from '@backstage/errors';
import {
  agentWorkloadArtifactReadPermission,
  isFinalPhase,
  type Batch,
  type BatchPage,
  type BatchSummary,
  type BatchTarget,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { BackstageUserPrincipal } from '@backstage/backend-plugin-api';
import {
  mapLimited,
  toWorkloadSummary,
  truncateObjective,
  VIEW_PERMISSIONS,
  type CallContext,
  type CallerWith,
  type HttpCaller,
} from '../../core';
import type { BatchReader, TargetStatus } from './BatchReader';
import type { BatchRecord } from './BatchStore';
import type { TargetResult, TargetResults } from './TargetResults';

export type BatchContext = CallContext & {
  reader: BatchReader;
  results: TargetResults;
};

export type UserContext = BatchContext & HttpCaller<BackstageUserPrincipal>;

const PERMISSIONS = {
  ...VIEW_PERMISSIONS,
  results: agentWorkloadArtifactReadPermission,
};
const NO_RESULT: TargetResult = {};
const READ_CONCURRENCY = 8;
/** For all results together, so that the page still loads while S3 is unavailable. */
const RESULTS_TIMEOUT_MS = 5_000;

export async function listBatches(
  { reader, credentials }: UserContext,
  query: { cursor?: string; limit?: number },
): Promise<BatchPage> {
  const page = await reader.store.list(
    credentials.principal.userEntityRef,
    query,
  );
  return { ...page, items: page.items.map(toBatchSummary) };
}

export async function getBatch(
  context: BatchContext,
  id: string,
): Promise<Batch> {
  const { credentials, audience, callers, reader } = context;
  const caller = await callers.resolve(credentials, PERMISSIONS);
  audience.add(caller);
  const batch = await reader.store.get(id);
  const isCreator = batch?.createdBy === caller.person?.userEntityRef;
  const visible = (batch ? await reader.readTargets(batch) : []).filter(
    ({ run }) => isCreator || (run && caller.readable.includes(run.resource)),
  );
  if (!batch || visible.length === 0)
    throw new NotFoundError(
      `There is no batch ${id}, or you don't have permission to view it`,
    );
  const signal = AbortSignal.timeout(RESULTS_TIMEOUT_MS);
  return {
    ...toBatchSummary(batch),
    targetCount: visible.length,
    launch: batch.launch,
    canControl: isCreator,
    targets: await mapLimited(visible, READ_CONCURRENCY, async status => ({
      ...(await toTarget(context, status, caller, signal)),
      ...(isCreator && status.error && { message: status.error }),
    })),
  };
}

async function toTarget(
  context: BatchContext,
  { target: { entityRef, name }, run, state, message }: TargetStatus,
  caller: CallerWith<keyof typeof PERMISSIONS>,
  signal: AbortSignal,
): Promise<BatchTarget> {
  if (!run) return { entityRef, state, message };
  if (!caller.readable.includes(run.resource)) {
    const denial = "You don't have permission to view this workload";
    return { entityRef, state: 'Unknown', message: denial };
  }
  const target = { entityRef, state, message, workload: name };
  if (state === 'Waiting') {
    const now = context.clock.now();
    const view = { caller, now, getTitle: () => undefined };
    const { gates = [] } = toWorkloadSummary(run, view);
    return {
      ...target,
      waitingFor: [...new Set(gates.flatMap(gate => gate.approvers ?? []))],
      canDecide: gates.some(({ waitingForMe }) => waitingForMe),
    };
  }
  const mayReadResults = caller.results.includes(run.resource);
  if (
    state === 'Stopped' &&
    run.status.gates?.some(gate => gate.state === 'Approved')
  ) {
    const { url, message: done } =
      mayReadResults && isFinalPhase(run.status.phase)
        ? await context.results.get(run, signal)
        : NO_RESULT;
    const outcome = url
      ? done
      : 'It had been approved, so a pull request may exist';
    return { ...target, message: `${message}. ${outcome}`, url };
  }
  const hasResult =
    (state === 'Done' || state === 'Failed') && run.status.argoWorkflow;
  if (!hasResult || !mayReadResults) return target;
  const result = await context.results.get(run, signal);
  const reported = { ...target, message: result.message ?? message };
  if (result.hasFailed) return { ...reported, state: 'Failed' };
  // A step's report of success must not hide why the run failed.
  return { ...(state === 'Done' ? reported : target), url: result.url };
}

function toBatchSummary(batch: BatchRecord): BatchSummary {
  const { id, createdBy, createdAt, launch, targets } = batch;
  const objective = truncateObjective(launch.objective);
  return { id, objective, createdBy, createdAt, targetCount: targets.length };
}
