import { useEffect, useState } from 'react';
import type { SetupReport } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type ServerQuery,
  useServerMutation,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

/** The page Setup shows no more environments. */
const MAX_ENVIRONMENTS = 20;
/** How often and how long the page looks for the answers of the Jobs. */
const PAUSE_MS = 3_000;
const LOOKS = 10;

/** What works and what does not. `again` also runs the Jobs that check buckets and databases, if the user may. */
export function useSetup(): {
  query: ServerQuery<SetupReport>;
  isChecking: boolean;
  again(): void;
} {
  const [looks, setLooks] = useState(0);
  const query = useServerQuery(['setup'], (api, options) =>
    api.getSetup(options),
  );
  const { data, refetch } = query;
  const jobs = useServerMutation(async api => {
    try {
      const { items } = await api.listEnvironments();
      const answers = await Promise.allSettled(
        items
          .slice(0, MAX_ENVIRONMENTS)
          .map(environment => api.prepareEnvironment(environment)),
      );
      const runs = answers.some(({ status }) => status === 'fulfilled');
      setLooks(runs ? LOOKS : 0);
    } finally {
      refetch();
    }
  });
  const isOpen = data?.sections.some(({ lines }) =>
    lines.some(({ unchecked }) => unchecked),
  );
  const isChecking = jobs.isPending || (looks > 0 && isOpen === true);
  useEffect(() => {
    if (looks === 0 || !isOpen) return undefined;
    const timer = setTimeout(() => {
      setLooks(looks - 1);
      refetch();
    }, PAUSE_MS);
    return () => clearTimeout(timer);
  });
  return { query, isChecking, again: jobs.mutate };
}
