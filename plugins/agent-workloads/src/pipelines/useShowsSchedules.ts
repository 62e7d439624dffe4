import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mayHaveItems } from '../list/useMainTabs';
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
      api
        .listSchedules(
          { cluster, namespace, pipeline: name, limit: 1 },
          options,
        )
        .then(mayHaveItems),
    { enabled: pipeline.data !== undefined && !mayAdd },
  );
  return mayAdd || Boolean(schedules.data ?? schedules.error ?? pipeline.error);
}
