import { Link } from '@backstage/core-components';
import { useLinks } from '../hooks/useLinks';
import { type WithPipeline, pipelineOf } from '../pipelineOf';

export const PipelineLink = ({ workload }: { workload: WithPipeline }) => (
  <Link to={useLinks().pipeline(pipelineOf(workload))}>
    {workload.pipeline.title ?? workload.pipeline.name}
  </Link>
);
