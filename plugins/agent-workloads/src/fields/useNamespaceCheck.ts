import { useServerQuery } from '../shared/hooks/useServerQuery';
import { useSettled } from '../shared/hooks/useSettled';
import {
  checkNamespace,
  type NamespaceCheck,
  type NamespacePlace,
} from './checkNamespace';

/** Checks the name of an environment when the user pauses. Waits for a cluster. */
export function useNamespaceCheck(
  place: NamespacePlace,
): NamespaceCheck | undefined {
  const { cluster, namespace } = place;
  const isSettled = useSettled(namespace) === namespace;
  return useServerQuery(
    ['namespace', place],
    (api, options) => checkNamespace(api, place, options),
    { enabled: cluster !== '' && isSettled },
  ).data;
}
