import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useEnvironments, useListedEnvironment } from './useEnvironments';
import { usePipelines } from './usePipelines';

/**
 * Whether the user may launch in a namespace, or anywhere. True while this is unknown: the launch page explains more,
 * and the backend checks again.
 */
export function useMayLaunch(ref?: EnvironmentRef): boolean {
  const here = useListedEnvironment(ref);
  const first = useEnvironments({ limit: 1 }, { enabled: !ref }).data?.items[0];
  const isFirstRefused = !ref && first?.mayLaunch === false;
  const others = useEnvironments(
    { mayLaunch: true, limit: 1 },
    { enabled: isFirstRefused },
  ).data?.items;
  // Connected namespaces aren't among the environments.
  const enabled = isFirstRefused && others?.length === 0;
  const pipelines = usePipelines(
    { connected: true, mayLaunch: true, limit: 1 },
    { enabled },
  ).data?.items;
  return enabled ? pipelines?.length !== 0 : (here?.mayLaunch ?? true);
}
