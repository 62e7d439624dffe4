import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mayHaveSchedules } from '../list/useMainTabs';
import { canLaunch } from '../shared/canLaunch';
import { usePipeline } from '../shared/hooks/usePipelines';
import { useServerQuery } from '../shared/hooks/useServerQuery';

/** Whether the user can add or see a schedule of this pipeline. Also true if that can't be read. */
export function useShowsSchedules(ref: PipelineRef): boolean {
  const { cluster, namespace, name } = ref;
  const pipeline = usePipeline(ref);
  const mayAdd = Boolean(pipeline.data && canLaunch(pipeline.data));
  const schedules = useServerQuery(
    ['has schedules', ref],
    (api, options) =>
      mayHaveSchedules(api, { cluster, namespace, pipeline: name }, options),
    { enabled: pipeline.data !== undefined && !mayAdd },
  );
  return mayAdd || Boolean(schedules.data ?? schedules.error ?? pipeline.error);
}
