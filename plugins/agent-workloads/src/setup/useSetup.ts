import { useEffect, useState } from 'react';
import type { SetupReport } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type ServerQuery,
  useServerMutation,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

/** The Setup page shows at most this many environments. */
const MAX_ENVIRONMENTS = 20;
/** How often to poll for the results of the check Jobs. */
const POLL_INTERVAL_MS = 3_000;
const MAX_POLLS = 10;

/**
 * Loads the setup report. `recheck` reloads it and, if the user has permission,
 * reruns the Jobs that check buckets and databases.
 */
export function useSetup(): {
  query: ServerQuery<SetupReport>;
  isChecking: boolean;
  recheck(): void;
} {
  const [pollsLeft, setPollsLeft] = useState(0);
  const query = useServerQuery(['setup'], (api, options) =>
    api.getSetup(options),
  );
  const { data, refetch } = query;
  const jobs = useServerMutation(async api => {
    try {
      const { items } = await api.listEnvironments();
      const results = await Promise.allSettled(
        items
          .slice(0, MAX_ENVIRONMENTS)
          .map(environment => api.prepareEnvironment(environment)),
      );
      const hasStartedJobs = results.some(
        ({ status }) => status === 'fulfilled',
      );
      setPollsLeft(hasStartedJobs ? MAX_POLLS : 0);
    } finally {
      refetch();
    }
  });
  const hasPendingChecks = data?.sections.some(({ lines }) =>
    lines.some(({ unchecked }) => unchecked),
  );
  const isChecking =
    jobs.isPending || (pollsLeft > 0 && hasPendingChecks === true);
  useEffect(() => {
    if (pollsLeft === 0 || !hasPendingChecks) return undefined;
    const timer = setTimeout(() => {
      setPollsLeft(pollsLeft - 1);
      refetch();
    }, POLL_INTERVAL_MS);
    return () => clearTimeout(timer);
  });
  return { query, isChecking, recheck: jobs.mutate };
}
