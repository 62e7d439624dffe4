import {
  agentWorkloadReadPermission,
  isFinalPhase,
  type Batch,
  type BatchPage,
  type BatchSummary,
  type BatchTarget,
  type PullRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { BackstageUserPrincipal } from '@backstage/backend-plugin-api';
import type { HttpCaller } from '../../core/api/rest/handlers';
import type { WorkloadSnapshot } from '../../core/api/read/WorkloadSnapshot';
import {
  toWorkloadSummary,
  truncateObjective,
} from '../../core/api/views/workloadViews';
import { mapLimited } from '../../core/storage/runFiles/mapLimited';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { BatchServices } from './services';
import { toPullRequestView, type WorkloadPullRequest } from '../pullRequests';
import { readVisibleBatch, type VisibleBatch } from './access';
import { describeDiffMismatch } from './describeDiffMismatch';
import { findRunRefusal } from './findRunRefusal';
import { isUnfinished } from './getRunState';
import type { BatchReader, TargetStatus } from './BatchReader';
import type { BatchRecord } from './BatchStore';
import type { TargetResult, TargetResults } from './TargetResults';

export type BatchContext = CallContext<BatchServices> & {
  reader: BatchReader;
  results: TargetResults;
};

export type UserContext = BatchContext & HttpCaller<BackstageUserPrincipal>;

const NO_RESULT: TargetResult = {};
const READ_CONCURRENCY = 8;
/** For all results together, so that the page still loads while S3 is unavailable. */
const RESULTS_TIMEOUT_MS = 5_000;

export async function listBatches(
  { reader, credentials, permissions }: UserContext,
  query: { cursor?: string; limit?: number; all?: boolean },
): Promise<BatchPage> {
  const allowed = query.all
    ? await permissions.authorize(credentials, {
        readable: agentWorkloadReadPermission,
      })
    : undefined;
  const page = await reader.store.list(
    credentials.principal.userEntityRef,
    query,
    allowed && (allowed.readable.getFilter() ?? { allOf: [] }),
  );
  return { ...page, items: page.items.map(toBatchSummary) };
}

export async function getBatch(
  context: BatchContext,
  id: string,
): Promise<Batch> {
  const { batch, caller, isCreator, targets } = await readVisibleBatch(
    context,
    id,
  );
  context.audience.add(caller);
  const mayReadResults = ({ resource }: Pick<WorkloadSnapshot, 'resource'>) =>
    caller.readable.includes(resource) && caller.results.includes(resource);
  const signal = AbortSignal.timeout(RESULTS_TIMEOUT_MS);
  return {
    ...toBatchSummary(batch),
    targetCount: targets.length,
    ...(targets.length < batch.targets.length && { isPartial: true }),
    launch: batch.launch,
    canControl: isCreator || targets.some(({ may }) => may.copy),
    targets: await mapLimited(targets, READ_CONCURRENCY, async status => {
      const { state, run, tracked, unapproved, may, error } = status;
      const { reported, ...target } = await toTarget(
        context,
        status,
        caller,
        signal,
      );
      const check =
        run && run.attempt === status.attempt && mayReadResults(run)
          ? await context.results.getCheck(
              { ...context, signal },
              run,
              caller.readable,
            )
          : NO_RESULT;
      const pullRequest =
        tracked && mayReadResults(tracked)
          ? getCurrentPullRequest(tracked, reported)
          : undefined;
      const linked = tracked ?? unapproved;
      const note =
        linked && mayReadResults(linked) && describeDiffMismatch(status);
      const shownError = (isCreator || may.run || may.stop) && error;
      return {
        ...target,
        failedCheck: check.failedCheck,
        message: joinMessages([
          target.message,
          note,
          check.message,
          shownError,
        ]),
        url: unapproved ? undefined : (target.url ?? pullRequest?.url),
        ...(unapproved && note && { hasUnapprovedDiff: true }),
        pullRequest,
        continuedIn: status.target.continuedIn,
        canRun:
          may.run &&
          !findRunRefusal(status) &&
          !context.reader.findSpecProblem(batch, status.target),
        canStop: may.stop && isUnfinished(state),
        canRemind: may.remind && state === 'Waiting',
      };
    }),
  };
}

/** The tracker learns of a push a little later. Until then, its state is that of the previous commit. */
function getCurrentPullRequest(
  { pullRequest, reportedAt }: WorkloadPullRequest,
  reported: TargetResult['reported'],
): PullRequest {
  if (
    !reported ||
    reported.reportedAt <= reportedAt ||
    pullRequest.state === 'merged'
  )
    return pullRequest;
  const { openedAt } =
    reported.url === pullRequest.url ? pullRequest : reported;
  return toPullRequestView({ ...reported, openedAt });
}

async function toTarget(
  context: BatchContext,
  { target: { entityRef, name }, run, state, message }: TargetStatus,
  caller: VisibleBatch['caller'],
  signal: AbortSignal,
): Promise<BatchTarget & Pick<TargetResult, 'reported'>> {
  if (!run) return { entityRef, state, message };
  if (!caller.readable.includes(run.resource)) {
    const denial = "You don't have permission to view this run";
    return { entityRef, state: 'Unknown', message: denial };
  }
  const isInProgress = ['Queued', 'Running', 'Waiting'].includes(state);
  const target = {
    entityRef,
    state,
    message,
    workload: name,
    ...(isInProgress && { workloadUid: run.uid }),
  };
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
    const {
      url,
      reported,
      message: done,
    } = mayReadResults && isFinalPhase(run.status.phase)
      ? await context.results.get(run, signal)
      : NO_RESULT;
    const outcome = url
      ? done
      : 'It had been approved, so a pull request may exist';
    return {
      ...target,
      message: joinMessages([message, outcome]),
      url,
      reported,
    };
  }
  const hasResult =
    (state === 'Done' || state === 'Failed') && run.status.argoWorkflow;
  if (!hasResult || !mayReadResults) return target;
  const result = await context.results.get(run, signal);
  const withResult = { ...target, message: result.message ?? message };
  if (result.hasFailed) return { ...withResult, state: 'Failed' };
  // A step's report of success must not hide why the run failed.
  return {
    ...(state === 'Done' ? withResult : target),
    url: result.url,
    reported: result.reported,
  };
}

/** Messages from steps may already end with a full stop. */
function joinMessages(
  messages: ReadonlyArray<string | false | undefined>,
): string | undefined {
  const parts = [...new Set(messages)].flatMap(message => message || []);
  return (
    parts
      .map((part, index) =>
        index === parts.length - 1 || /[.!?]$/.test(part) ? part : `${part}.`,
      )
      .join(' ') || undefined
  );
}

function toBatchSummary(batch: BatchRecord): BatchSummary {
  const { id, createdBy, createdAt, launch, targets } = batch;
  const objective = truncateObjective(launch.objective);
  return { id, objective, createdBy, createdAt, targetCount: targets.length };
}
