import { NotAllowedError } from '@backstage/errors';
import { agentWorkloadPipelineGovernPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KubeObject } from '../../core/kube/ClusterObjects';
import { onlyPipelines, sameContent } from './manifests';
import { changedGovernance } from './pipelineGovernance';
import type { Author } from './work';

/** Throws if the gates or the floor of a pipeline would change, and the author may not change them. */
export function assertGoverned(
  before: KubeObject,
  after: KubeObject,
  author: Author,
): void {
  const { namespace } = before.metadata;
  if (!onlyPipelines([before]) || author.mayGovern(namespace)) return;
  const changed = sameContent(before, after)
    ? []
    : changedGovernance(before, after);
  if (changed.length > 0)
    throw new NotAllowedError(
      `This changes ${changed.join(', ')}. ${needed(namespace)}`,
    );
}

/** Throws if the author may not remove a pipeline: one without its gates could take its place. */
export function assertRemovable(object: KubeObject, author: Author): void {
  const { namespace } = object.metadata;
  if (onlyPipelines([object]) && !author.mayGovern(namespace))
    throw new NotAllowedError(`This removes a pipeline. ${needed(namespace)}`);
}

function needed(namespace: string): string {
  return `You need the permission ${agentWorkloadPipelineGovernPermission.name} in ${namespace} for that. Ask somebody who has this permission, or create a pipeline with another name`;
}
