import { isDeepStrictEqual } from 'node:util';
import { RunQueue } from '../../RunQueue';
import { KINDS, type Logger, type ObjectStore } from '../../store';
import { isFinished } from '../core/lifecycle';
import type { Workflow } from '../model';
import { CRON_LABEL, type CronWorkflow } from './CronWorkflow';
import { planCronWorkflow, type CronPlan } from './planCronWorkflow';

/** Starts the runs of CronWorkflows. Returns the function that stops it. */
export function startCronController(
  store: ObjectStore,
  logger?: Logger,
): () => Promise<void> {
  /** By UID. It starts empty, so that a restart starts no run. */
  const checkedAt = new Map<string | undefined, Date>();
  const queue = new RunQueue(async ref => {
    const cron = store.get(KINDS.CronWorkflow, ref) as CronWorkflow | undefined;
    if (!cron || cron.metadata.deletionTimestamp) return undefined;
    const { uid } = cron.metadata;
    const now = new Date();
    const plan = planCronWorkflow(cron, {
      now,
      checkedAt: checkedAt.get(uid) ?? now,
      runs: listRuns(store, cron),
      isTemplateMissing: isTemplateMissing(store, cron),
    });
    // Nothing wakes a suspended one, so it starts anew when it is resumed.
    if (plan.recheckAt) checkedAt.set(uid, now);
    else checkedAt.delete(uid);
    await applyPlan(store, cron, plan);
    return plan.recheckAt;
  }, logger);
  const unwatchRuns = store.watch(KINDS.Workflow, ({ object }) => {
    const name = object.metadata.labels?.[CRON_LABEL];
    if (name) queue.add({ namespace: object.metadata.namespace, name });
  });
  const unwatch = store.watch(
    KINDS.CronWorkflow,
    ({ type, object }) => {
      if (type === 'DELETED') checkedAt.delete(object.metadata.uid);
      else queue.add(object.metadata);
    },
    { replay: true },
  );
  return () => {
    unwatch();
    unwatchRuns();
    return queue.close();
  };
}

function listRuns(store: ObjectStore, { metadata }: CronWorkflow): Workflow[] {
  return store
    .dependentsOf(metadata.uid ?? '')
    .filter(({ object }) => object.kind === 'Workflow')
    .map(({ object }) => object as unknown as Workflow);
}

function isTemplateMissing(
  store: ObjectStore,
  { metadata: { namespace }, spec }: CronWorkflow,
): boolean {
  const { name, clusterScope } = spec?.workflowSpec?.workflowTemplateRef ?? {};
  if (!name) return false;
  return clusterScope
    ? !store.get(KINDS.ClusterWorkflowTemplate, { name })
    : !store.get(KINDS.WorkflowTemplate, { namespace, name });
}

async function applyPlan(
  store: ObjectStore,
  cron: CronWorkflow,
  { start, expired, error }: CronPlan,
): Promise<void> {
  if (start) await store.create(KINDS.Workflow, start.workflow);
  const lastScheduledTime =
    start?.scheduledTime ?? cron.status?.lastScheduledTime;
  const status = {
    active: listRuns(store, cron)
      .filter(run => !isFinished(run))
      .map(({ apiVersion, kind, metadata: { namespace, name, uid } }) => ({
        apiVersion,
        kind,
        namespace,
        name,
        uid,
      })),
    conditions: error
      ? [{ type: 'SpecError', status: 'True', message: error }]
      : [],
    ...(lastScheduledTime && { lastScheduledTime }),
  };
  if (!isDeepStrictEqual(status, cron.status))
    await store.mutate(KINDS.CronWorkflow, cron.metadata, draft => ({
      ...draft,
      status,
    }));
  for (const { metadata } of expired)
    await store.delete(KINDS.Workflow, metadata);
}
