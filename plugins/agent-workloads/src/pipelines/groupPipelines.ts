import type {
  EnvironmentRef,
  EnvironmentView,
  OutdatedReason,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../shared/isSameEnvironment';

export type PipelineGroup = EnvironmentRef & {
  /** Undefined for a namespace that has pipelines, but is no environment. */
  environment?: EnvironmentView;
  title: string;
  pipelines: PipelineView[];
};

/** The environments with their pipelines, and then the other namespaces. Keeps the backend's order. */
export function groupPipelines(
  environments: readonly EnvironmentView[],
  pipelines: readonly PipelineView[],
): PipelineGroup[] {
  const groups = environments.map((environment): PipelineGroup => {
    const { cluster, namespace, title } = environment;
    return { cluster, namespace, environment, title, pipelines: [] };
  });
  for (const pipeline of pipelines) {
    const { cluster, namespace } = pipeline;
    const group = groups.find(each => isSameEnvironment(each, pipeline));
    if (group) group.pipelines.push(pipeline);
    else
      groups.push({
        cluster,
        namespace,
        title: pipeline.namespaceTitle ?? namespace,
        pipelines: [pipeline],
      });
  }
  return groups;
}

/** Whether the permission policy lets the user launch none of its pipelines. */
export const lacksPermission = ({ pipelines }: PipelineGroup): boolean =>
  pipelines.every(pipeline => pipeline.lacksPermission);

export function findOutdatedReasons(
  { environment }: PipelineGroup,
  { kind, name }: Pick<PipelineView, 'kind' | 'name'>,
): OutdatedReason[] | undefined {
  return kind === 'WorkflowTemplate'
    ? environment?.outdatedPipelines?.find(each => each.name === name)?.reasons
    : undefined;
}

/** The outdated environments with all their pipelines, and the outdated pipelines of the others. */
export function filterOutdated(
  groups: readonly PipelineGroup[],
): PipelineGroup[] {
  return groups.flatMap(group => {
    if (group.environment?.outdated) return group;
    const pipelines = group.pipelines.filter(pipeline =>
      findOutdatedReasons(group, pipeline),
    );
    return pipelines.length > 0 ? { ...group, pipelines } : [];
  });
}
