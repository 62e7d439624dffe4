import type {
  EnvironmentRef,
  EnvironmentView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { isSameEnvironment } from '../shared/isSameEnvironment';

/** An environment as the list has it, which says what the user may do there. */
export function useListedEnvironment(
  ref: EnvironmentRef | undefined,
): EnvironmentView | undefined {
  return useEnvironments().data?.items.find(
    each => ref && isSameEnvironment(each, ref),
  );
}
