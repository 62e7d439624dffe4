import { useApiHolder } from '@backstage/core-plugin-api';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { listRefs, loadTitles, withTitles } from './entityTitles';

/** Returns a function that replaces the entity refs of these texts with their titles, once those have loaded. */
export function useTitles(texts: readonly string[]): (text: string) => string {
  const apis = useApiHolder();
  const refs = listRefs(texts);
  const { data = {} } = useServerQuery(
    ['entity titles', refs],
    () => loadTitles(apis, refs),
    { enabled: refs.length > 0 },
  );
  return text => withTitles(text, data);
}
