import { useServerQuery } from '../shared/hooks/useServerQuery';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import {
  checkNamespace,
  type NamespaceCheck,
  type NamespaceRequest,
} from './checkNamespace';

/** Checks the name of an environment when the user pauses. Waits for a cluster. */
export function useNamespaceCheck(
  request: NamespaceRequest,
): NamespaceCheck | undefined {
  const { cluster, namespace } = request;
  const isSettled = useDebouncedValue(namespace) === namespace;
  return useServerQuery(
    ['namespace', request],
    (api, options) => checkNamespace(api, request, options),
    { enabled: cluster !== '' && isSettled },
  ).data;
}
