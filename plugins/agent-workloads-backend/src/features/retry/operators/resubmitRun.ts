import type {
  RequestResult,
  RunAgainPreview,
  RunAgainRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import type { ReadContext } from '../../../core/api/artifacts/readArtifacts';
import { findRerunRefusal } from '../../../core/api/control/describeOutsideRun';
import type { Workflow } from '../../../core/domain/argo/types';
import { listQuorumApprovers } from '../../../core/domain/gate/requirements';
import { buildResubmittedWorkflow } from '../../../core/domain/workload/repairs/buildNewWorkflow';
import { listStopWarnings } from './listStopWarnings';
import { findNewerRuns, inheritFromRun, type OutsideRun } from './OutsideRun';
import {
  createRepairWorkflow,
  findEarlierResult,
  withRequestName,
} from './writeRepair';
import type { RetryServices } from '../services';

export async function previewResubmission(
  context: ReadContext<RetryServices>,
  run: OutsideRun,
): Promise<RunAgainPreview> {
  const failed = await run.readWorkflow();
  if (!failed) return { approverProblems: [] };
  const inherited = await inheritFromRun(context, run, failed);
  const authors = [run.by, ...inherited.authors];
  // Only the gates that the failed run has reached have known terms.
  const checks = await context.approverValidator.check(
    (run.status.gates ?? []).map(({ terms }) => ({
      ...terms,
      approvers: listQuorumApprovers(terms),
      authors,
    })),
  );
  const warnings = listStopWarnings(run.store, failed);
  return {
    ...(warnings.length > 0 && { warnings }),
    approverProblems: [...new Set(checks.flatMap(({ problems }) => problems))],
    steps: describeSteps(failed),
    ...(await findNewerRuns(context, run, failed)),
  };
}

/** Creates a new Workflow with the spec of a failed one, as `argo resubmit` does. Without a key, each attempt runs again only once. */
export async function resubmitRun(
  context: ReadContext<RetryServices>,
  run: OutsideRun,
  { attempt, changes }: RunAgainRequest,
  idempotencyKey: string | undefined,
): Promise<RequestResult> {
  const { by, record } = run;
  if (changes)
    throw new ConflictError(
      'An outside run can only run again with the same values. Launch a new run to change them',
    );
  const failed = await run.readWorkflow();
  const workflow =
    failed &&
    withRequestName(buildResubmittedWorkflow(failed), [
      failed.metadata.uid,
      ...(idempotencyKey ? [by, idempotencyKey] : [`${attempt}`]),
    ]);
  const earlier = workflow && (await findEarlierResult(context, run, workflow));
  if (earlier) return earlier;
  const refusal = findRerunRefusal(run, run, failed, 'RunAgain');
  if (refusal || !failed || !workflow) throw refusal;
  if (attempt !== record.attempt)
    throw new ConflictError(
      'The run has been retried since you loaded it. Reload the page',
    );
  const inherited = await inheritFromRun(context, run, failed);
  const repair = { operation: 'RunAgain' as const, by, ...inherited };
  return createRepairWorkflow(context, run, { workflow, repair });
}

function describeSteps({ spec, status }: Workflow): RunAgainPreview['steps'] {
  if (spec.workflowTemplateRef) return 'CurrentTemplate';
  const references = Object.keys(status?.storedTemplates ?? {});
  return references.some(key => /^(namespaced|cluster)\/[^/]/.test(key))
    ? 'OwnWithReferences'
    : 'Own';
}
