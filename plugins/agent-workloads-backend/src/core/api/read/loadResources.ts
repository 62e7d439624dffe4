import type { History } from '../../storage/history/History';
import {
  parseResourceRef,
  type WorkloadResource,
} from '../permissions/resource';
import type { LiveWorkloads } from './LiveWorkloads';
import { toArchivedResource } from './WorkloadSnapshot';

/** Loads workloads for conditions that the permission framework evaluates itself. */
export function loadResources(
  refs: readonly string[],
  {
    liveWorkloads,
    history,
  }: { liveWorkloads: LiveWorkloads; history: History },
): Promise<Array<WorkloadResource | undefined>> {
  return Promise.all(
    refs.map(async text => {
      const ref = parseResourceRef(text);
      if (!ref) return undefined;
      const found = liveWorkloads.find(ref);
      const record = found ? undefined : await history.findByName(ref);
      return found?.resource ?? (record && toArchivedResource(record));
    }),
  );
}
