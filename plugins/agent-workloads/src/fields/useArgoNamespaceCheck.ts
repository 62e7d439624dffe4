import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import {
  type ArgoNamespaceCheck,
  checkArgoNamespace,
} from './checkArgoNamespace';
import { getNamespaceNameProblem } from './checkNamespace';
import type { LinkedValues } from './fieldProps';

/** Checks the name of an Argo namespace when the user pauses. The form's fields share the request. */
export function useArgoNamespaceCheck({
  cluster,
  namespace = '',
  owner,
}: LinkedValues): ArgoNamespaceCheck | undefined {
  const request = { cluster, namespace, owner };
  const isSettled = useDebouncedValue(namespace) === namespace;
  return useServerQuery(
    ['argoNamespace', request],
    (api, options) => checkArgoNamespace(api, request, options),
    {
      enabled:
        isSettled &&
        Boolean(cluster && owner) &&
        !getNamespaceNameProblem(namespace),
    },
  ).data;
}
