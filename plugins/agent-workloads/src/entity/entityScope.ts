import { type Entity, parseEntityRef } from '@backstage/catalog-model';
import type {
  EnvironmentView,
  ListWorkloadsQuery,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../shared/isSameEnvironment';
import {
  isComponent,
  getAnnotatedRef,
  getKubernetesLabel,
  toEntityRef,
} from './entityAnnotations';

/** A query for some of the entity's runs. */
export type ScopeQuery = Pick<
  ListWorkloadsQuery,
  | 'cluster'
  | 'namespace'
  | 'pipeline'
  | 'owner'
  | 'requester'
  | 'target'
  | 'kubernetesId'
>;

/** Each environment or pipeline costs a separate query. */
const MAX_QUERIES = 10;

type Inventory = {
  pipelines: readonly PipelineView[];
  environments: readonly EnvironmentView[];
};

/** Whether `getScopeQueries` needs the list of pipelines and environments. */
export function needsInventory(entity: Entity): boolean {
  return (
    !getAnnotatedRef(entity) &&
    ['component', 'system'].includes(entity.kind.toLocaleLowerCase('en-US'))
  );
}

/**
 * Queries for the runs of an entity. For an environment or pipeline: its own runs. For others: runs that they own or
 * requested, changes to them, runs with their label, and runs of their environments and pipelines.
 */
export function getScopeQueries(
  entity: Entity,
  inventory: Inventory,
): ScopeQuery[] {
  const annotatedRef = getAnnotatedRef(entity);
  if (annotatedRef) {
    return [annotatedRef, ...getLabelQueries(entity)];
  }
  const ref = toEntityRef(entity);
  if (entity.kind.toLocaleLowerCase('en-US') === 'user') {
    return [{ owner: ref }, { requester: ref }];
  }
  const environments = inventory.environments.filter(each =>
    isSameRef(each.system, ref, 'System'),
  );
  const isCovered = (pipeline: PipelineView) =>
    environments.some(each => isSameEnvironment(each, pipeline));
  const pipelines = inventory.pipelines.filter(
    each =>
      !isCovered(each) &&
      (isSameRef(each.system, ref, 'System') ||
        each.dependencyOf?.some(other => isSameRef(other, ref, 'Component'))),
  );
  const queries = [
    ...environments.map(({ cluster, namespace }) => ({ cluster, namespace })),
    ...pipelines.map(({ cluster, namespace, name }) => ({
      cluster,
      namespace,
      pipeline: name,
    })),
  ];
  const changes = isComponent(entity) ? [{ target: ref }] : [];
  return [
    { owner: ref },
    ...changes,
    ...getLabelQueries(entity),
    ...queries.slice(0, MAX_QUERIES),
  ];
}

function getLabelQueries(entity: Entity): ScopeQuery[] {
  const label = getKubernetesLabel(entity);
  return label ? [label] : [];
}

function isSameRef(
  text: string | undefined,
  ref: string,
  defaultKind: string,
): boolean {
  if (!text) {
    return false;
  }
  try {
    const { kind, namespace, name } = parseEntityRef(text, { defaultKind });
    return `${kind}:${namespace}/${name}`.toLocaleLowerCase('en-US') === ref;
  } catch {
    return false;
  }
}
