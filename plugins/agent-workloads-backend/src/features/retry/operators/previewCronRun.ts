import type { CronWorkflowRunPreview } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { WorkloadRef } from '../../../core/api/permissions/resource';
import {
  isCronEnabled,
  listCronTimes,
} from '../../../core/domain/argo/cronWorkflow';
import type { TemplateLookup } from '../../../core/domain/argo/templates/resolveTemplate';
import type { Workflow } from '../../../core/domain/argo/types';
import {
  describeUnknownCalls,
  listRunCalls,
} from '../../../core/domain/run/calls/listRunCalls';
import { toKubeTimestamp } from '../../../core/domain/time';
import { buildSubmittedWorkflow } from '../../../core/domain/workload/repairs/buildNewWorkflow';
import { createTemplateLookup } from '../../../core/kube/templates';
import type { RetryServices } from '../services';
import { listStopWarnings } from './listStopWarnings';
import { readCronWorkflow } from './runCronWorkflow';

/** As a variable, in an expression, or among the Workflow's annotations. */
const SCHEDULED_TIME = /scheduled-?time|workflow\.annotations\.json/i;

/** What to check before Run now or a backfill. */
export async function previewCronRun(
  context: CallContext<RetryServices>,
  ref: WorkloadRef,
): Promise<CronWorkflowRunPreview> {
  const { store, cron } = await readCronWorkflow(context, ref, 'read');
  const now = context.clock.now();
  const workflow = buildSubmittedWorkflow(cron, now);
  const { timezone, concurrencyPolicy: policy } = cron.spec ?? {};
  const [next] = listCronTimes(cron, { after: now, count: 1 }) ?? [];
  return {
    timeZone: timezone ? String(timezone) : undefined,
    concurrencyPolicy:
      policy === 'Forbid' || policy === 'Replace' ? policy : 'Allow',
    ...(isCronEnabled(cron)
      ? { nextRun: next && toKubeTimestamp(next) }
      : { isPaused: true }),
    usesScheduledTime: usesScheduledTime(
      workflow,
      createTemplateLookup(store, ref.namespace),
    ),
    warnings: listStopWarnings(store, workflow),
  };
}

/** Undefined if nothing that can be read mentions the time, and something can't be read. */
function usesScheduledTime(
  workflow: Workflow,
  lookup: TemplateLookup,
): boolean | undefined {
  const calls = listRunCalls(workflow, lookup);
  const templates = calls.references.map(({ name, clusterScope = false }) =>
    lookup(name, clusterScope),
  );
  const specs = [workflow, ...templates].map(each => each?.spec);
  if (SCHEDULED_TIME.test(JSON.stringify(specs))) return true;
  return describeUnknownCalls(calls) ? undefined : false;
}
