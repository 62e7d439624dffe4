import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../isSameEnvironment';
import { useEnvironments } from './useEnvironments';
import { usePipelines } from './usePipelines';

/**
 * Whether the user may launch in a namespace, or anywhere. True while this is unknown: the launch page explains more,
 * and the backend checks again.
 */
export function useMayLaunch(ref?: EnvironmentRef): boolean {
  const environments = (useEnvironments().data?.items ?? []).filter(
    each => !ref || isSameEnvironment(each, ref),
  );
  const isAllowed =
    environments.length === 0 ||
    environments.some(({ mayLaunch }) => mayLaunch);
  // Connected namespaces aren't among the environments.
  const enabled = !isAllowed && !ref;
  const pipelines = usePipelines(
    { connected: true, mayLaunch: true, limit: 1 },
    { enabled },
  ).data?.items;
  return enabled ? pipelines?.length !== 0 : isAllowed;
}
