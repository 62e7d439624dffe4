import type {
  EntityWorkloads,
  EntityWorkloadsQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CallContext } from '../callers/CallerResolver';
import type { EntityServices } from './services';
import { findPipelines } from '../inventory/findPipelines';
import { listRevokedOutcomes } from '../views/findRevocation';
import { listRowValues } from '../views/listRowValues';
import { buildViewContext, VALUE_PERMISSIONS } from '../views/buildViewContext';
import { toWorkloadSummary } from '../views/workloadViews';
import { getEntityScope } from './entityScope';
import { findChangePipeline } from './findChangePipeline';
import { findEntityGaps } from './findEntityGaps';
import { findLatestRuns } from './findLatestRuns';
import { isLaunchable } from './isLaunchable';
import { readInventory } from './readInventory';

const DEFAULT_LIMIT = 5;

/** All that an entity's card needs. Every entity page of the portal asks for it, so it counts nothing in the database. */
export async function listEntityWorkloads(
  context: CallContext<EntityServices>,
  query: EntityWorkloadsQuery,
): Promise<EntityWorkloads> {
  const { callers, clusters, credentials } = context;
  const { cluster, namespace, pipeline, kubernetesId } = query;
  const { entityRef, kubernetesNamespace, limit = DEFAULT_LIMIT } = query;
  const [caller, viewer] = await Promise.all([
    callers.resolve(credentials, VALUE_PERMISSIONS),
    context.namespacePermissions.getView(credentials),
  ]);
  const view = buildViewContext(context, caller);
  const scope = getEntityScope(query, readInventory(clusters, viewer));
  const [found, changePipeline] = await Promise.all([
    findLatestRuns(context, { ...scope, limit: limit + 1 }, view),
    /^component:/i.test(entityRef)
      ? findChangePipeline(context, entityRef.toLowerCase(), viewer)
      : undefined,
  ]);
  const runs = found.slice(0, limit);
  if (runs.length > 0) context.audience.add(caller);
  const rows = runs.map(({ snapshot }) => snapshot);
  const revoked = await listRevokedOutcomes(context, rows);
  const values = await listRowValues(
    context,
    rows,
    caller.values,
    runs.map(({ record }) => record),
  );
  const incomplete = findEntityGaps(
    clusters,
    scope.queries,
    [...found.map(({ snapshot }) => snapshot.resource), ...scope.places],
    viewer.visible,
  );
  const labeled = { kubernetesId, namespace: kubernetesNamespace };
  return {
    items: runs.map(({ snapshot, cronRuns }, index) => ({
      ...toWorkloadSummary(snapshot, view),
      ...values[index],
      ...revoked[index],
      cronRuns,
    })),
    hasMore: found.length > limit,
    hasPipelines:
      scope.hasPipelines ||
      (kubernetesId !== undefined &&
        findPipelines(clusters, labeled, viewer).length > 0),
    mayLaunch: isLaunchable(
      context,
      { cluster, namespace, name: pipeline },
      viewer,
    ),
    changePipeline,
    ...(incomplete.length > 0 && { incomplete }),
  };
}
