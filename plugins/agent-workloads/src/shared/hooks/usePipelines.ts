import { useId } from 'react';
import type {
  PipelineRef,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../isSameEnvironment';
import { useServerQuery, type ServerQuery } from './useServerQuery';

export const usePipelines = ({ enabled = true, poll = false } = {}) =>
  useServerQuery(['pipelines'], (api, options) => api.listPipelines(options), {
    enabled,
    poll,
  });

/** Loads the list anew for this component. The shared one can be as old as the page. */
export const useFreshPipelines = () =>
  useServerQuery(['pipelines', useId()], (api, options) =>
    api.listPipelines(options),
  );

/** The pipeline with this name, or null if there is none. A namespace's own comes before a cluster-wide one. */
export function usePipeline(
  ref: PipelineRef,
  options: { enabled?: boolean; poll?: boolean } = {},
): ServerQuery<PipelineView | null> {
  const query = usePipelines(options);
  const found = query.data?.items.find(
    each => isSameEnvironment(each, ref) && each.name === ref.name,
  );
  return { ...query, data: query.data && (found ?? null) };
}
