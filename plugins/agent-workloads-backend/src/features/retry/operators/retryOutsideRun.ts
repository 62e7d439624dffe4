import type {
  RequestResult,
  RetryPreview,
  RetryRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import type { ReadContext } from '../../../core/api/artifacts/readArtifacts';
import {
  findRerunRefusal,
  GATE_HAS_OPENED,
} from '../../../core/api/control/describeOutsideRun';
import type { Workflow } from '../../../core/domain/argo/types';
import { readWorkflow } from '../../../core/domain/run/readWorkflow';
import { RUN_KINDS } from '../../../core/domain/run/runKind';
import { wasRetried } from '../../../core/domain/workload/externalRun';
import { createTemplateLookup } from '../../../core/kube/templates';
import { deleteEndedPods } from '../../../core/reconciler/deleteEndedPods';
import { retryOnConflict } from '../../../core/runtime/retryOnConflict';
import { buildResetWorkflow } from '../buildRetriedWorkflow';
import { findAttemptRefusal } from '../findAttemptRefusal';
import { findMissingRole } from '../findMissingRole';
import { keepFailedLogs } from '../keepFailedLogs';
import { listStepWarnings } from '../listRetryWarnings';
import { planReset, type ResetPlan } from '../planReset';
import { formatWait } from '../podCleanup';
import { listStopWarnings } from './listStopWarnings';
import { findNewerRuns, inheritFromRun, type OutsideRun } from './OutsideRun';
import { toRepairTarget, writeRepair } from './writeRepair';
import type { RetryServices } from '../services';

/** Argo still writes for a moment after a run has ended. */
const MAX_TRIES = 3;
const POD_WAIT = { tries: 10, ms: 500 };
const ALREADY_RETRIED =
  'No further attempt was started, because the run has already been retried';

type Plan = ResetPlan & { failed: Workflow };

export async function previewOutsideRetry(
  context: ReadContext<RetryServices>,
  run: OutsideRun,
): Promise<RetryPreview> {
  const { attempt } = run.record;
  const plan = await planOutsideRetry(context, run, attempt);
  if (plan instanceof Error || plan === 'settled') {
    const refusal = plan === 'settled' ? ALREADY_RETRIED : plan.message;
    return {
      attempt,
      refusal,
      failedSteps: [],
      laterSteps: [],
      exitHandlers: [],
    };
  }
  const warnings = [
    plan.warning ?? [],
    listStepWarnings(plan.failed, plan.reset),
    listStopWarnings(run.store, plan.failed),
  ].flat();
  return {
    attempt,
    ...plan.steps,
    ...(warnings.length > 0 && { warnings }),
    ...(await findNewerRuns(context, run, plan.failed)),
  };
}

/** Resets a failed outside run, as `argo retry` does. It writes no seal and no suspension, so the Workflow stays the team's own. */
export async function retryOutsideRun(
  context: ReadContext<RetryServices>,
  run: OutsideRun,
  { attempt }: RetryRequest,
): Promise<RequestResult> {
  const { by, record, resource } = run;
  let { replacedSteps } = record;
  return retryOnConflict<RequestResult>(MAX_TRIES, async () => {
    const plan = await planOutsideRetry(context, run, attempt);
    if (plan instanceof Error) throw plan;
    if (plan === 'settled')
      return async () => ({ changed: false, message: ALREADY_RETRIED });
    const inherited = await inheritFromRun(context, run, plan.failed);
    const workflow = buildResetWorkflow(plan.failed, plan);
    const repair = {
      operation: 'Retry' as const,
      by,
      ...inherited,
      retriedAt: plan.at,
    };
    return () =>
      writeRepair(context, run, { workflow, repair }, async () => {
        const ref = { ...resource, uid: record.workloadUid, attempt };
        replacedSteps ??= await keepFailedLogs(context, ref, plan.reset);
        await context.history.upsert({ ...record, replacedSteps });
        await removeReplacedPods(context, run, plan);
      });
  });
}

async function planOutsideRetry(
  context: ReadContext<RetryServices>,
  run: OutsideRun,
  attempt: number,
): Promise<Plan | Error | 'settled'> {
  const { store, connection, record, seals } = run;
  if (attempt > record.attempt)
    return new ConflictError(`There is no attempt ${attempt}`);
  const failed = await run.readWorkflow();
  if (
    attempt < record.attempt ||
    (failed && record.ended && wasRetried(failed, record.status))
  )
    return 'settled';
  const denial = findRerunRefusal(run, run, failed, 'Retry');
  if (denial || !failed) return denial ?? 'settled';
  const { namespace, pauses } = record;
  const kind = RUN_KINDS.external;
  const read = readWorkflow(failed, { kind, connection, pauses, prefix: '' });
  // A gate that nobody recorded, or that an earlier attempt passed, counts too.
  const records = await context.history.listAttemptBriefs(seals.scope);
  if (
    read.gates.length > 0 ||
    records.some(({ status }) => status.gates?.length)
  )
    return new ConflictError(GATE_HAS_OPENED);
  const now = context.clock.now();
  const lookup = createTemplateLookup(store, namespace);
  const plan =
    findAttemptRefusal(
      failed,
      record,
      seals.readRequests(record.status).stopRequest,
    ) ?? planReset(failed, { run: read, lookup, connection, now });
  if (typeof plan === 'string') return new ConflictError(plan);
  const waitMs = Date.parse(plan.killTime ?? '') - now.getTime();
  if (waitMs > 0)
    return new ConflictError(
      `The run can be retried in ${formatWait(
        waitMs,
      )}. Until then, Argo could kill a new pod in place of the one that it interrupted`,
    );
  const admission = await context.admit({
    operation: 'runAgain',
    target: toRepairTarget(run, failed),
  });
  const refusal =
    admission.result === 'allow'
      ? await findMissingRole(store, namespace)
      : admission.message;
  return refusal ? new ConflictError(refusal) : { ...plan, failed };
}

async function removeReplacedPods(
  { clock }: ReadContext<RetryServices>,
  { store }: OutsideRun,
  { failed, reset }: Plan,
): Promise<void> {
  for (let tries = 1; ; tries += 1) {
    const pod = await deleteEndedPods(store, failed.metadata, reset.nodes);
    if (!pod) return;
    if (!pod.hasEnded || tries === POD_WAIT.tries)
      throw new ConflictError(
        `The pod ${pod.name} of the failed attempt ${
          pod.hasEnded ? "hasn't been removed yet" : 'is still running'
        }. Try again when it is gone`,
      );
    await new Promise<void>(wake => clock.schedule(wake, POD_WAIT.ms));
  }
}
