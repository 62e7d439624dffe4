import type { ReactNode } from 'react';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../shared/components/EntityLink';
import { hasTrigger, RunTrigger } from '../shared/components/RunTrigger';
import type { useText } from '../shared/hooks/useText';

/** Who or what launched a run. Undefined if that is unknown. */
export function formatLauncher(
  t: ReturnType<typeof useText>,
  run: WorkloadSummary,
): ReactNode {
  const { external, schedule, requester, attempt } = run;
  if (hasTrigger(run)) return <RunTrigger run={run} />;
  if (external)
    return external.creator
      ? t('list.externalBy', { creator: external.creator })
      : t('workload.meta.external');
  if (!requester) return undefined;
  const person = <EntityLink entityRef={requester} />;
  // A schedule starts only the first attempt.
  return t(schedule && attempt === 1 ? 'list.scheduled' : 'list.by', {
    person,
  });
}
