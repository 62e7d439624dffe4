import {
  type EnvironmentRef,
  type EnvironmentView,
  type OutdatedReason,
  type PipelineView,
  toSearchText,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findPipelines } from '../list/findPipelines';
import { isSameEnvironment } from '../shared/isSameEnvironment';

export type PipelineGroup = EnvironmentRef & {
  /** Undefined for a namespace that has pipelines, but is no environment. */
  environment?: EnvironmentView;
  title: string;
  pipelines: PipelineView[];
};

/** The environments with their pipelines that match a search, by title. */
export function groupPipelines(
  environments: readonly EnvironmentView[],
  pipelines: readonly PipelineView[],
  search: string,
): PipelineGroup[] {
  const groups = new Map<string, PipelineGroup>();
  const getGroup = ({ cluster, namespace }: EnvironmentRef) => {
    const key = `${cluster}/${namespace}`;
    const group = groups.get(key) ?? {
      cluster,
      namespace,
      title: namespace,
      pipelines: [],
    };
    groups.set(key, group);
    return group;
  };
  const collator = new Intl.Collator(undefined, { numeric: true });
  const byTitle = (a: { title: string }, b: { title: string }) =>
    collator.compare(a.title, b.title);
  for (const environment of environments)
    Object.assign(getGroup(environment), {
      environment,
      title: environment.title,
    });
  const found = findPipelines(pipelines, search, each => getGroup(each).title);
  for (const pipeline of found.sort(byTitle))
    getGroup(pipeline).pipelines.push(pipeline);
  return [...groups.values()]
    .filter(
      group =>
        group.pipelines.length > 0 ||
        toSearchText(`${group.title} ${group.namespace}`).includes(
          toSearchText(search),
        ),
    )
    .sort(byTitle);
}

/** Groups pipelines that the backend has sorted by namespace, in that order. */
export function groupSortedPipelines(
  pipelines: readonly PipelineView[],
): PipelineGroup[] {
  const groups: PipelineGroup[] = [];
  for (const pipeline of pipelines) {
    const { cluster, namespace } = pipeline;
    const last = groups.at(-1);
    if (last && isSameEnvironment(last, pipeline))
      last.pipelines.push(pipeline);
    else
      groups.push({
        cluster,
        namespace,
        title: namespace,
        pipelines: [pipeline],
      });
  }
  return groups;
}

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
