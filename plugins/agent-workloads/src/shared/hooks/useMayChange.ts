import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useServerQuery } from './useServerQuery';

/** Whether the user may change a pipeline. Also true if the portal can't tell: the next page says why. */
export function useMayChange(ref: {
  cluster: string;
  namespace: string;
  pipeline: string;
}): boolean {
  const { data, error } = useServerQuery(['may change', ref], (api, options) =>
    api.getPipelineForm({ ...ref, name: ref.pipeline }, options),
  );
  const isRefused =
    error instanceof ApiError && [403, 404, 409].includes(error.status);
  return data !== undefined || (error !== null && !isRefused);
}
