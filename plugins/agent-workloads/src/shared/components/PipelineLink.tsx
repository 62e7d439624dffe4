import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { useLinks } from '../hooks/useLinks';
import { usePipeline } from '../hooks/usePipelines';
import { type WithPipeline, getPipelineRef } from '../getPipelineRef';

/** Only the name for a run that started elsewhere, unless its template is listed as a pipeline. */
export const PipelineLink = ({
  workload,
}: {
  workload: WithPipeline & Pick<WorkloadSummary, 'external'>;
}) => {
  const ref = getPipelineRef(workload);
  const to = useLinks().pipeline(ref, 'runs');
  const isExternal = workload.external !== undefined;
  const listed = usePipeline(ref, { enabled: isExternal }).data;
  const name = workload.pipeline.title ?? workload.pipeline.name;
  return isExternal && !listed ? <>{name}</> : <Link to={to}>{name}</Link>;
};
