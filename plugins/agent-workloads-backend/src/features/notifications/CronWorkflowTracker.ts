import {
  isCronEnabled,
  type CronWorkflow,
} from '../../core/domain/argo/cronWorkflow';
import { toKubeTimestamp } from '../../core/domain/time';
import { isShownCronWorkflow } from '../../core/domain/workload/externalRun';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { findCronProblem } from '../../core/kube/findCronProblem';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { NotifierContext } from './NotifierContext';
import { getCronSeriesKey } from './seriesKeys';

interface Finding {
  problem: string;
  isStored: boolean;
}

/**
 * Notices the CronWorkflows that start no runs. Nothing changes in the cluster when Argo skips a time, so it looks at all
 * of them in the cache, and uses the database only for a new failure.
 */
export class CronWorkflowTracker {
  /** By namespace and series. */
  #findings = new Map<string, Finding>();

  /** A failure counts when two checks in a row find it, because GitOps may apply a template a moment after its CronWorkflow. */
  async check(context: NotifierContext): Promise<void> {
    const { store, options } = context;
    const now = options.clock.now();
    const findings = new Map<string, Finding>();
    for (const cron of store.cronWorkflows.list()) {
      const { namespace, name } = cron.metadata;
      const connection = getConnection(store, namespace);
      if (!connection || !isShownCronWorkflow(cron, connection)) continue;
      const problem = describeFailure(store, cron, now);
      if (problem === undefined) continue;
      const series = getCronSeriesKey(name, connection);
      const key = `${namespace}/${series}`;
      const before = this.#findings.get(key);
      const finding =
        before?.problem === problem ? before : { problem, isStored: false };
      findings.set(key, finding);
      if (finding !== before || finding.isStored) continue;
      const { clusterUid } = store;
      const at = toKubeTimestamp(now);
      await options.series.put({
        clusterUid,
        namespace,
        series,
        at,
        isFailing: true,
        problem,
      });
      finding.isStored = true;
      context.onSeriesChange();
    }
    this.#findings = findings;
  }
}

/** The recipients' permissions are unknown, so this leaves out Argo's text. */
function describeFailure(
  store: ClusterStore,
  cron: CronWorkflow,
  now: Date,
): string | undefined {
  const { namespace } = cron.metadata;
  const problem = isCronEnabled(cron) && findCronProblem(store, cron, now);
  if (!problem || !store.resolve(namespace).isListed) return undefined;
  if (store.resolve(namespace, ['cronWorkflows']).problem) return undefined;
  return `The CronWorkflow can't start runs. ${
    problem.isFromArgo ? "Open it for Argo's error" : problem.message
  }`;
}
