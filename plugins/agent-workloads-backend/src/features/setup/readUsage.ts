import { ENVIRONMENT_CONFIGMAP } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { SetupServices } from './services';

/** What an installation is used for. Setup asks only for what that needs. */
export interface Usage {
  /** True if it has connected namespaces, and neither approval requests nor agents. */
  onlyConnected: boolean;
  /** False if all of those namespaces are read-only. */
  hasGates: boolean;
  hasRequests: boolean;
}

export function readUsage({ clusters, approvalsConfig }: SetupServices): Usage {
  const stores = [...clusters.values()];
  const entries = stores.flatMap(({ connections, patterns }) => [
    ...connections.values(),
    ...patterns,
  ]);
  const hasRequests = approvalsConfig.namespace !== undefined;
  // `approvals.yaml` creates an environment for requests, whether or not the config uses it.
  const hasAgents = stores.some(store =>
    store.environments
      .list()
      .some(({ metadata }) => !isApprovalsOnly(store, metadata.namespace)),
  );
  const onlyConnected = entries.length > 0 && !hasRequests && !hasAgents;
  return {
    onlyConnected,
    hasGates: !onlyConnected || entries.some(({ readOnly }) => !readOnly),
    hasRequests,
  };
}

/** An environment without a bucket is complete as long as its pipelines start no pods. */
export function isApprovalsOnly(
  store: ClusterStore,
  namespace: string,
): boolean {
  const name = ENVIRONMENT_CONFIGMAP;
  const environment = store.environments.get({ namespace, name });
  if (!environment || environment.data?.bucket) return false;
  const templates = store.templates
    .list(namespace)
    .flatMap(({ spec }) => spec.templates ?? []);
  return (
    templates.length > 0 &&
    templates.every(({ dag, steps, suspend }) => dag ?? steps ?? suspend)
  );
}
