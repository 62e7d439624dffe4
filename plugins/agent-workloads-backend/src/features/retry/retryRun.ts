import { ConflictError } from '@backstage/errors';
import type {
  RequestResult,
  RetryPreview,
  RetryRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { assertAdmitted } from '../../core/admission/admission';
import type { ReadContext } from '../../core/api/artifacts/readArtifacts';
import { previewNewerRuns } from '../../core/api/gates/listNewerRuns';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import { authorizeRunAgain } from '../../core/api/control/runWorkloadAgain';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { listQuorumApprovers } from '../../core/domain/gate/requirements';
import { readSuspension } from '../../core/domain/run/start/suspension';
import { evaluateRetry } from '../../core/domain/workload/runAgain';
import { toStopTarget } from '../../core/domain/workload/storedStops';
import { retryOnConflict } from '../../core/runtime/retryOnConflict';
import { describeNewDefaults } from './describeNewDefaults';
import { keepFailedLogs } from './keepFailedLogs';
import { planRetry, type RetryPlan } from './planRetry';
import type { RetryServices } from './services';

/** The controller and Argo still write for a moment after a run has ended. */
const MAX_TRIES = 4;

type Answer = RetryPlan | { kind: 'settled' | 'refused'; message: string };

export async function previewRetry(
  context: ReadContext<RetryServices>,
  ref: WorkloadRef,
): Promise<RetryPreview> {
  const { by, read } = await authorizeRunAgain(context, ref);
  return retryOnConflict(MAX_TRIES, async () => async () => {
    const live = await read();
    const { attempt } = live;
    const answer = await checkRetry(context, live, { attempt, by });
    if ('kind' in answer)
      return {
        attempt,
        refusal: answer.message,
        failedSteps: [],
        laterSteps: [],
        exitHandlers: [],
      };
    const { steps, gateTerms, authors, lineage, record } = answer;
    const terms = gateTerms && {
      ...gateTerms,
      approvers: listQuorumApprovers(gateTerms),
    };
    const [{ problems = [] } = {}] = terms
      ? await context.approverValidator.check([{ ...terms, authors }])
      : [];
    const warnings = [
      ...(await describeNewDefaults(context, live, answer.records)),
      ...answer.warnings,
      ...answer.laterGateProblems
        .filter(problem => !problems.includes(problem))
        .map(problem => `A later gate may never be approved. ${problem}`),
    ];
    return {
      attempt,
      ...steps,
      ...(warnings.length > 0 && { warnings }),
      ...(terms && { approval: { terms, problems } }),
      ...(await previewNewerRuns(context, live, { ...record, lineage })),
    };
  });
}

/** One write resets the Workflow, so a crash leaves either the failed run or one retried run. The controller does the rest. */
export async function retryRun(
  context: ReadContext<RetryServices>,
  ref: WorkloadRef,
  { attempt }: RetryRequest,
): Promise<RequestResult> {
  const { by, read } = await authorizeRunAgain(context, ref);
  const result = await retryOnConflict(MAX_TRIES, async () => async () => {
    const live = await read();
    const answer = await checkRetry(context, live, { attempt, by });
    if ('kind' in answer) return answer;
    const target = toStopTarget(live.store.name, live.workload);
    const replacedSteps =
      answer.record.replacedSteps ??
      (await keepFailedLogs(
        context,
        { ...live.resource, attempt },
        answer.reset,
      ));
    await context.history.upsert({ ...answer.record, replacedSteps });
    await assertAdmitted(context.admit, { operation: 'runAgain', target });
    await live.store.replaceWorkflow(answer.workflow);
    return answer;
  });
  if (!('kind' in result))
    return {
      changed: true,
      message: result.gateTerms
        ? `Attempt ${attempt + 1} waits for approval at its start gate`
        : `Attempt ${attempt + 1} starts in a moment`,
    };
  if (result.kind === 'settled')
    return { changed: false, message: result.message };
  throw new ConflictError(result.message);
}

async function checkRetry(
  context: ReadContext<RetryServices>,
  live: LiveWorkload,
  { attempt, by }: { attempt: number; by: string },
): Promise<Answer> {
  const { store, status, seals } = live;
  const answer = evaluateRetry(live, attempt);
  if (answer.kind !== 'record') return answer;
  const recorded = status.argoWorkflow;
  const found =
    recorded &&
    (await store.readWorkflow({
      namespace: live.resource.namespace,
      name: recorded.name,
    }));
  const workflow = found?.metadata.uid === recorded?.uid ? found : undefined;
  const next =
    workflow &&
    readSuspension(workflow)?.attempt === answer.attempt &&
    seals.readStart(workflow, answer.attempt);
  // The cache doesn't have a simultaneous retry yet.
  if (next)
    return {
      kind: 'settled',
      message: `No further attempt was started: ${next.terms.requester} has already asked for attempt ${answer.attempt}`,
    };
  const admission = await context.admit({
    operation: 'runAgain',
    target: toStopTarget(store.name, live.workload),
  });
  if (admission.result !== 'allow')
    return { kind: 'refused', message: admission.message };
  const plan = await planRetry(context, live, workflow, by);
  return typeof plan === 'string' ? { kind: 'refused', message: plan } : plan;
}
