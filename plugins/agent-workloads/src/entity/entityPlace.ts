import { type Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { GROUP } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { pipelineKey } from '../shared/hooks/useLinks';

/** Cluster and namespace of an environment's or pipeline's entity. */
export type EntityPlace = {
  cluster: string;
  namespace: string;
  /** Name of the WorkflowTemplate. Undefined for an environment. */
  pipeline?: string;
};

/** Kinds without place annotations. Their runs follow from owners and dependencies. */
const KINDS = ['component', 'system', 'group', 'user'];

/** Reads the annotations of an environment's or pipeline's entity. Undefined for other entities. */
export function placeOfEntity(entity: Entity): EntityPlace | undefined {
  const annotations = entity.metadata.annotations ?? {};
  const cluster = annotations[`${GROUP}/cluster`];
  const namespace = annotations[`${GROUP}/namespace`];
  const pipeline = annotations[`${GROUP}/pipeline`];
  return cluster && namespace ? { cluster, namespace, pipeline } : undefined;
}

/**
 * Whether an entity can have agent workloads. True for components, systems, groups and users, and for environments and
 * pipelines with their annotations.
 * @public
 */
export function isAgentWorkloadsAvailable(entity: Entity): boolean {
  return (
    placeOfEntity(entity) !== undefined ||
    KINDS.includes(entity.kind.toLocaleLowerCase('en-US'))
  );
}

export const isComponent = (entity: Entity): boolean =>
  entity.kind.toLocaleLowerCase('en-US') === 'component';

/** Whether an entity is a pipeline. Only pipelines have a policy of their own. @public */
export function isAgentPipeline(entity: Entity): boolean {
  return placeOfEntity(entity)?.pipeline !== undefined;
}

/** Whether an entity is an environment. @public */
export function isAgentEnvironment(entity: Entity): boolean {
  const place = placeOfEntity(entity);
  return place !== undefined && place.pipeline === undefined;
}

/** The query of the launch page. For a pipeline's entity, that pipeline is already chosen. */
export function launchQuery({
  cluster = '',
  namespace = '',
  pipeline: name,
}: Partial<EntityPlace> = {}): { pipeline?: string } {
  const kind = 'WorkflowTemplate';
  return name
    ? { pipeline: pipelineKey({ cluster, namespace, kind, name }) }
    : {};
}

/** The entity's ref in lower case, as everywhere in the plugin. */
export const refOf = (entity: Entity): string =>
  stringifyEntityRef(entity).toLocaleLowerCase('en-US');
