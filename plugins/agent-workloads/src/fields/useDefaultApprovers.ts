import { useServerQuery } from '../shared/hooks/useServerQuery';

/** Empty until they have loaded, and if the field doesn't want them. */
export const useDefaultApprovers = (enabled = false): string[] =>
  useServerQuery(
    ['default-approvers'],
    async (api, options) =>
      (await api.listClusters({ ...options, summary: true }))[0]
        ?.defaultApprovers ?? [],
    { enabled },
  ).data ?? [];
