import {
  type EntityWorkloads,
  isRepositoryAllowed,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getTargetParameter } from '../../domain/pipeline/target';
import { findEnvironment } from '../../kube/templates';
import type { CallContext } from '../callers/CallerResolver';
import type { EntityServices } from './services';
import {
  findPipelines,
  type FoundPipeline,
  paginatePipelines,
  type PipelineCaller,
} from '../inventory/findPipelines';
import { isLaunchable } from './isLaunchable';

/** Limits how many pipelines are inspected for one request. */
const MAX_CANDIDATES = 10;

/** A pipeline with which the caller can change a component. Prefers one whose environment allows its repository. */
export async function findChangePipeline(
  context: CallContext<EntityServices>,
  entityRef: string,
  caller: PipelineCaller,
): Promise<EntityWorkloads['changePipeline']> {
  const query = { hasTarget: true, mayLaunch: true };
  const all = findPipelines(context.clusters, query, caller);
  if (all.length === 0) return undefined;
  const accepting = await filterAccepting(context, entityRef, all);
  const candidates = paginatePipelines(accepting.length > 0 ? accepting : all, {
    limit: MAX_CANDIDATES,
  }).map(({ store, namespace, template }) => ({
    cluster: store.name,
    namespace,
    name: template.metadata.name,
    kind: template.kind,
    targetParameter: getTargetParameter(template) ?? '',
    acceptsEntity: accepting.length > 0,
  }));
  return (
    candidates.find(each => isLaunchable(context, each, caller)) ??
    candidates[0]
  );
}

async function filterAccepting(
  { targets, credentials }: CallContext<EntityServices>,
  entityRef: string,
  pipelines: FoundPipeline[],
): Promise<FoundPipeline[]> {
  const target = await targets
    .describe(entityRef, credentials)
    .catch(() => undefined);
  // An outage of the catalog rules nothing out, and the launch form reports it.
  if (!target) return pipelines;
  if ('code' in target) return [];
  return pipelines.filter(({ store, namespace }) =>
    isRepositoryAllowed(
      target.repository,
      findEnvironment(store, namespace)?.data?.allowed_repositories ?? '',
    ),
  );
}
