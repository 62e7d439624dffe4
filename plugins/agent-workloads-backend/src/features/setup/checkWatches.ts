import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listNamespaces } from '../../core/kube/namespaces/listNamespaces';
import { skippedCheck } from '../provisioning';

const MAX_NAMES = 3;

/** Names the namespaces whose watches fail or haven't listed yet. The checks of the permissions explain a refusal. */
export function checkWatches(store: ClusterStore): SetupLine[] {
  // A failure of the patterns' shared watches has its own line.
  const isReported = store.getPatternStatus().problem !== undefined;
  const failures = listNamespaces(store).flatMap(name => {
    const { pattern, problem: runProblem } = store.resolve(name);
    const problem =
      runProblem ??
      (store.connections.get(name)?.showAllRuns
        ? store.resolve(name, ['cronWorkflows']).problem
        : undefined);
    if (!problem || (pattern && isReported)) return [];
    const { reason, message } = problem;
    return reason === 'WatchFailed' || reason === 'NotListed'
      ? { name, reason, message }
      : [];
  });
  return [...Map.groupBy(failures, ({ message }) => message)].map(
    ([message, group]) => {
      const names = group.slice(0, MAX_NAMES).map(({ name }) => name);
      const more = group.length - names.length;
      const what = `The backend can watch ${names.join(', ')}${
        more > 0 ? ` and ${more} more` : ''
      }`;
      return group[0]?.reason === 'NotListed'
        ? skippedCheck("the first list hasn't ended yet", what)
        : describeFailedWatch(what, message);
    },
  );
}

export function describeFailedWatch(what: string, cause: string): SetupLine {
  return {
    what,
    healthy: false,
    reason: `${cause}. Runs and gates there may be missing or out of date. The backend keeps trying. If this lasts, check the API server and the network to it`,
  };
}
