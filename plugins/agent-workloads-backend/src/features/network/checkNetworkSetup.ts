import {
  listValueProblems,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getSharedValues } from '../../core/config/provisioningConfig';
import { getErrorMessage } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { findEnvironment } from '../../core/kube/templates';
import type { NetworkServices } from './services';
import { skippedCheck } from '../provisioning';
import { checkNetwork, warning } from './checkNetwork';
import { readEnvironmentNetwork } from './readEnvironmentNetwork';

/** Unknown and invalid keys in the platform's values for a cluster. */
export function checkSharedValues(
  services: Pick<NetworkServices, 'config'>,
  cluster: string,
): SetupLine[] {
  return listValueProblems(getSharedValues(services, cluster)).map(problem =>
    warning(
      'A value in agentWorkloads.provisioning.sharedServices needs correcting',
      problem,
    ),
  );
}

/** The state of an environment's network rules, and what its last trial run found. */
export async function checkNetworkSetup(
  services: Pick<NetworkServices, 'config' | 'trials'>,
  store: ClusterStore,
  namespace: string,
): Promise<SetupLine[]> {
  // A hand-made environment has its own rules, or none.
  const { labels } = findEnvironment(store, namespace)?.metadata ?? {};
  if (labels?.['app.kubernetes.io/part-of'] !== 'agent-workloads') return [];
  try {
    const environment = await readEnvironmentNetwork(store, namespace);
    const trial = await services.trials.get(environment.namespaceUid);
    const failures = (trial?.checks ?? []).flatMap(
      ({ healthy, reason = '' }) =>
        healthy ? [] : warning('The last trial run failed', reason),
    );
    return getSharedValues(services, store.name).testIsolation === false
      ? failures
      : [...checkNetwork(environment, trial?.proof), ...failures];
  } catch (error) {
    return [skippedCheck(getErrorMessage(error), 'Network rules')];
  }
}
