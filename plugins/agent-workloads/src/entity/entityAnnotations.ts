import { type Entity, stringifyEntityRef } from '@backstage/catalog-model';
import {
  GROUP,
  pipelineEntityName,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toPipelineKey } from '../shared/hooks/useLinks';

/** Cluster and namespace of an environment's or pipeline's entity. */
export type AnnotatedRef = {
  cluster: string;
  namespace: string;
  /** Name of the WorkflowTemplate. Undefined for an environment. */
  pipeline?: string;
};

/** Kinds whose runs are found through ownership and dependencies instead of annotations. */
const KINDS = ['component', 'system', 'group', 'user'];

/** Reads the annotations of an environment's or pipeline's entity. Undefined for other entities. */
export function getAnnotatedRef(entity: Entity): AnnotatedRef | undefined {
  const annotations = entity.metadata.annotations ?? {};
  const cluster = annotations[`${GROUP}/cluster`];
  const namespace = annotations[`${GROUP}/namespace`];
  const pipeline = annotations[`${GROUP}/pipeline`];
  return cluster && namespace ? { cluster, namespace, pipeline } : undefined;
}

/**
 * Returns true if the entity can have agent workloads: any component, system,
 * group or user, and entities annotated as an environment or a pipeline.
 *
 * @public
 */
export function isAgentWorkloadsAvailable(entity: Entity): boolean {
  return (
    getAnnotatedRef(entity) !== undefined ||
    KINDS.includes(entity.kind.toLocaleLowerCase('en-US'))
  );
}

export const isComponent = (entity: Entity): boolean =>
  entity.kind.toLocaleLowerCase('en-US') === 'component';

/**
 * Returns true if the catalog entity represents an agent pipeline. Use it as
 * the condition of the entity tab that shows {@link EntityAgentPolicyContent}.
 *
 * @public
 */
export function isAgentPipeline(entity: Entity): boolean {
  return getAnnotatedRef(entity)?.pipeline !== undefined;
}

/**
 * Returns true if the catalog entity represents an environment, which is a
 * namespace that is set up to run agent pipelines. Use it as the condition for
 * showing {@link EntityAgentEnvironmentCard}.
 *
 * @public
 */
export function isAgentEnvironment(entity: Entity): boolean {
  const ref = getAnnotatedRef(entity);
  return ref !== undefined && ref.pipeline === undefined;
}

/** As in Backstage's Kubernetes plugin, the ID defaults to the component's name, and an annotation can limit the namespace. */
export function getKubernetesLabel(
  entity: Entity,
): { kubernetesId: string; namespace?: string } | undefined {
  const { name, annotations = {} } = entity.metadata;
  const kubernetesId =
    annotations['backstage.io/kubernetes-id'] || (isComponent(entity) && name);
  const namespace = annotations['backstage.io/kubernetes-namespace'];
  return kubernetesId
    ? { kubernetesId, ...(namespace && { namespace }) }
    : undefined;
}

/** The query of the launch page. For a pipeline's entity, that pipeline is already chosen. Others get those with their label first. */
export function toLaunchQuery(entity: Entity): {
  pipeline?: string;
  kubernetesId?: string;
  namespace?: string;
} {
  const annotated = getAnnotatedRef(entity);
  if (!annotated?.pipeline) return getKubernetesLabel(entity) ?? {};
  const ref = { ...annotated, name: annotated.pipeline };
  const shared = { ...ref, kind: 'ClusterWorkflowTemplate' } as const;
  const isShared = entity.metadata.name === pipelineEntityName(shared);
  const kind = isShared ? shared.kind : 'WorkflowTemplate';
  return { pipeline: toPipelineKey({ ...ref, kind }) };
}

/** The entity's ref in lower case, as everywhere in the plugin. */
export const toEntityRef = (entity: Entity): string =>
  stringifyEntityRef(entity).toLocaleLowerCase('en-US');
