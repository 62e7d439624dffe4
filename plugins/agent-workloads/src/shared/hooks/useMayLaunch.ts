import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../isSameEnvironment';
import { useEnvironments } from './useEnvironments';

/**
 * Whether the user may launch in a namespace, or anywhere. True while this is unknown: the launch page explains more,
 * and the backend checks again.
 */
export function useMayLaunch(place?: EnvironmentRef): boolean {
  const environments = (useEnvironments().data?.items ?? []).filter(
    each => !place || isSameEnvironment(each, place),
  );
  return (
    environments.length === 0 || environments.some(({ mayLaunch }) => mayLaunch)
  );
}
