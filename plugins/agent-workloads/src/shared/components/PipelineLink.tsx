import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { useLinks } from '../hooks/useLinks';
import { type WithPipeline, getPipelineRef } from '../getPipelineRef';

/** Only the name in a connected namespace, whose templates have no policy or budget to link to. */
export const PipelineLink = ({
  workload,
}: {
  workload: WithPipeline & Pick<WorkloadSummary, 'connection'>;
}) => {
  const to = useLinks().pipeline(getPipelineRef(workload), 'runs');
  const name = workload.pipeline.title ?? workload.pipeline.name;
  return workload.connection ? <>{name}</> : <Link to={to}>{name}</Link>;
};
