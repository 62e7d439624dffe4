import { Link } from '@backstage/core-components';
import { useLinks } from '../hooks/useLinks';
import { type WithPipeline, getPipelineRef } from '../getPipelineRef';

/** Links to the runs of a workload's pipeline, which also has a page if it can't be launched. */
export const PipelineLink = ({ workload }: { workload: WithPipeline }) => (
  <Link to={useLinks().pipeline(getPipelineRef(workload), 'runs')}>
    {workload.pipeline.title ?? workload.pipeline.name}
  </Link>
);
