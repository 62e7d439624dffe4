import { redactName } from '../../domain/run/masking/redactText';
import { toLocalDay } from '../../domain/rules/days';
import type { ObservedWorkload } from '../../domain/workload/observed';
import { withoutAmounts } from './parseUsage';
import type { StepRecord } from '../../storage/usage/UsageStore';

type ObservedRun = Pick<
  ObservedWorkload,
  | 'attempt'
  | 'cluster'
  | 'environment'
  | 'now'
  | 'requester'
  | 'run'
  | 'settings'
  | 'spec'
  | 'stage'
  | 'workload'
>;

/** What the Workflow says about each pod that declares the artifact `usage`. Each try of a step is a pod. */
export function listSteps(
  observed: ObservedRun,
  hasStore: boolean,
): StepRecord[] {
  const { run, workload, spec, attempt, cluster, settings, requester } =
    observed;
  const { uid: workloadUid, name: workloadName, namespace } = workload.metadata;
  const bucket = hasStore ? observed.environment?.bucket : undefined;
  const pods = (run?.listPodsWithOutput('usage') ?? []).filter(
    ({ node }) => node.phase !== 'Pending',
  );
  const lastWriters = new Map(pods.map(({ key, node }) => [key, node.id]));
  return pods.map(({ node, key, isForeign }): StepRecord => {
    // Every reader of a run sees the problems that name this step.
    const step = redactName(node.displayName.replace(/\(\d+\)$/, ''), {
      values: !run?.kind.usesConnection,
    });
    const hasFailed = node.phase !== 'Succeeded';
    const record: StepRecord = {
      workloadUid,
      workloadName,
      attempt,
      step,
      hasFailed,
      nodeId: node.id,
      state: 'open',
      scope: {
        cluster,
        namespace,
        pipeline: spec.orchestration.workflowTemplateRef.name,
        owner: spec.owner?.toLowerCase() ?? '',
        requester: requester.kind === 'known' ? requester.by.toLowerCase() : '',
        day: toLocalDay(node.startedAt ?? observed.now, settings.timeZone),
      },
    };
    const withProblem = (problem: string) => ({
      ...record,
      usage: withoutAmounts(`Step ${step} ${problem}.`),
    });
    if (node.phase === 'Running' && !isEnding(observed))
      return withProblem('is still running');
    if (isForeign)
      return withProblem("stored its usage outside the run's folder in S3");
    if (!key)
      return hasFailed
        ? withProblem('ended without reporting its usage')
        : record;
    if (bucket === undefined)
      return withProblem('has a usage file, but the backend has no S3 bucket');
    if (lastWriters.get(key) !== node.id)
      return withProblem(
        "had its usage file overwritten. Add {{pod.name}} to the artifact's key",
      );
    return {
      ...withProblem("has a usage file that S3 hasn't returned yet"),
      state: 'unread',
      file: { bucket, key },
    };
  });
}

/** True in the last reconcile that sees the run. */
export function isEnding({ stage, workload }: ObservedRun): boolean {
  return stage !== 'running' || Boolean(workload.metadata.deletionTimestamp);
}
