import { type Entity, parseEntityRef } from '@backstage/catalog-model';
import type {
  EnvironmentView,
  ListWorkloadsQuery,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameEnvironment } from '../shared/isSameEnvironment';
import { isComponent, placeOfEntity, refOf } from './entityPlace';

/** A query for some of the entity's runs. */
export type ScopeQuery = Pick<
  ListWorkloadsQuery,
  'cluster' | 'namespace' | 'pipeline' | 'owner' | 'requester' | 'target'
>;

/** Limits the number of requests: one per place. */
const MAX_PLACES = 10;

type Inventory = {
  pipelines: readonly PipelineView[];
  environments: readonly EnvironmentView[];
};

/** Whether `scopeOf` needs the list of pipelines and environments. */
export function needsInventory(entity: Entity): boolean {
  return (
    !placeOfEntity(entity) &&
    ['component', 'system'].includes(entity.kind.toLocaleLowerCase('en-US'))
  );
}

/**
 * Queries for the runs of an entity. For an environment or pipeline: its own runs. For others: runs that they own or
 * requested, changes to them, and runs of their environments and pipelines.
 */
export function scopeOf(entity: Entity, inventory: Inventory): ScopeQuery[] {
  const place = placeOfEntity(entity);
  if (place) {
    return [place];
  }
  const ref = refOf(entity);
  if (entity.kind.toLocaleLowerCase('en-US') === 'user') {
    return [{ owner: ref }, { requester: ref }];
  }
  const environments = inventory.environments.filter(each =>
    sameRef(each.system, ref, 'System'),
  );
  const covered = (pipeline: PipelineView) =>
    environments.some(each => isSameEnvironment(each, pipeline));
  const pipelines = inventory.pipelines.filter(
    each =>
      !covered(each) &&
      (sameRef(each.system, ref, 'System') ||
        each.dependencyOf?.some(other => sameRef(other, ref, 'Component'))),
  );
  const places = [
    ...environments.map(({ cluster, namespace }) => ({ cluster, namespace })),
    ...pipelines.map(({ cluster, namespace, name }) => ({
      cluster,
      namespace,
      pipeline: name,
    })),
  ];
  const changes = isComponent(entity) ? [{ target: ref }] : [];
  return [{ owner: ref }, ...changes, ...places.slice(0, MAX_PLACES)];
}

function sameRef(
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
