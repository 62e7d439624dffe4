import { useRef } from 'react';
import type {
  GatePreview,
  WorkloadPage,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ListFilters } from '../list/listFilters';
import { useFetchWorkloads } from '../list/useWorkloads';
import { asError } from '../shared/format/errors';
import {
  FOLLOW_ALL,
  type ServerQuery,
  useLiveQuery,
} from '../shared/hooks/useServerQuery';

/** `previews` has one entry for each item, in the same order. */
export type InboxPage = WorkloadPage & {
  previews: Array<GatePreview | undefined>;
};

/** A preview costs reads from the bucket, so it is kept for this long, unless its workload changes. */
const MAX_PREVIEW_AGE_MS = 60_000;

const getVersion = ({
  uid,
  attempt,
  gates,
  message,
}: WorkloadSummary): string => JSON.stringify([uid, attempt, gates, message]);

/** One page of waiting workloads, live. It arrives together with their details, so that rows don't grow later. */
export function useInbox(
  filters: ListFilters,
  waitingForMe: boolean,
): ServerQuery<InboxPage> {
  const fetchWorkloads = useFetchWorkloads(filters, {
    waitingForMe,
    sort: 'deadline',
  });
  const loaded = useRef(new Map<string, GatePreview | undefined>());
  const expiresAt = useRef(0);
  return useLiveQuery(
    ['workloads', 'inbox', filters, waitingForMe],
    async (api, options) => {
      const page = await fetchWorkloads(api, options);
      if (Date.now() >= expiresAt.current) {
        loaded.current.clear();
        expiresAt.current = Date.now() + MAX_PREVIEW_AGE_MS;
      }
      const previews = new Map(
        page.items
          .map(getVersion)
          .map(version => [version, loaded.current.get(version)]),
      );
      const missing = page.items.filter(run => !previews.get(getVersion(run)));
      if (missing.length > 0) {
        // Without details, the rows still lead to their gates.
        const items = await api
          .listGatePreviews(missing, { ...options, summary: true })
          .catch(error =>
            missing.map(() => ({
              dossiers: [],
              problem: asError(error).message,
            })),
          );
        missing.forEach((run, index) =>
          previews.set(getVersion(run), items[index]),
        );
      }
      if (!options.signal.aborted) loaded.current = previews;
      return {
        ...page,
        previews: page.items.map(run => previews.get(getVersion(run))),
      };
    },
    { ...FOLLOW_ALL, showsNewGates: true },
  );
}
