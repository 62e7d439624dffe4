import type {
  EnvironmentRef,
  EnvironmentView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { isSameEnvironment } from '../shared/isSameEnvironment';

/** Finds an environment in the list response, which includes the user's permissions. */
export function useListedEnvironment(
  ref: EnvironmentRef | undefined,
): EnvironmentView | undefined {
  return useEnvironments().data?.items.find(
    each => ref && isSameEnvironment(each, ref),
  );
}
