import {
  pipelineEntityName,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../shared/components/EntityLink';

/** Links to the workload's pipeline in the catalog. */
export const PipelineLink = ({ workload }: { workload: WorkloadDetail }) => {
  const { pipeline } = workload;
  const name = pipelineEntityName({ ...workload, ...pipeline });
  return (
    <EntityLink entityRef={`resource:default/${name}`}>
      {pipeline.title ?? pipeline.name}
    </EntityLink>
  );
};
