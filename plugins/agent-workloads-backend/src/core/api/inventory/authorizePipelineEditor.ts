import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
  agentWorkloadPipelineGovernPermission,
  LABELS,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getUserFieldManager,
  PLATFORM_MANAGER,
} from '../../domain/fieldManagers';
import {
  findPipelineManager,
  isPartOfEnvironment,
  type ManagedPipeline,
} from '../../domain/pipeline/findPipelineManager';
import {
  mayEditPipeline,
  type PipelineEditor,
} from '../../domain/pipeline/pipelineEditor';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { CoreServices } from '../../wiring/createCoreServices';
import type { AllowedNamespaces } from '../permissions/NamespacePermissions';
import { includesRef } from '../permissions/refs';
import type { Person } from '../workloads/CallerResolver';
import { restrictsPipelines } from './Environments';
import { findPipelineOwner } from './findPipelineOwner';

/** What decides which pipelines a caller may change. */
export interface PipelineAccess {
  /** Absent for services, which can't change pipelines. */
  person?: Person;
  pipelines: AllowedNamespaces;
  governed: AllowedNamespaces;
  platform: AllowedNamespaces;
}

/** Writes pass `fresh`, because the user may have just left the team. */
export async function authorizePipelineEditor(
  { callers, namespacePermissions }: CoreServices,
  credentials: BackstageCredentials,
  { fresh = false } = {},
): Promise<PipelineAccess> {
  const [person, allowed] = await Promise.all([
    callers.resolvePerson(credentials, fresh),
    namespacePermissions.authorize(credentials, {
      pipelines: agentWorkloadPipelineApplyPermission,
      governed: agentWorkloadPipelineGovernPermission,
      platform: agentWorkloadManifestApplyPermission,
    }),
  ]);
  return { person, ...allowed };
}

/** Platform engineers share a field manager. All others have their own. */
export function toPipelineEditor(
  store: ClusterStore,
  namespaces: ReadonlyArray<{ namespace: string }>,
  userEntityRef: string,
  { person, governed, platform }: PipelineAccess,
): PipelineEditor {
  const cluster = store.name;
  const refs = [userEntityRef, ...(person?.ownershipEntityRefs ?? [])];
  const isPlatform = namespaces.every(({ namespace }) =>
    platform.includes({ cluster, namespace }),
  );
  return {
    fieldManager: isPlatform
      ? PLATFORM_MANAGER
      : getUserFieldManager(userEntityRef),
    mayGovern: namespace => governed.includes({ cluster, namespace }),
    isOwner: pipeline => includesRef(refs, findOwningTeam(store, pipeline)),
  };
}

/** What the pages may offer. Applying and removing check again, against the cluster. */
export function describePipelineAccess(
  { clusters, clusterClients }: CoreServices,
  access: PipelineAccess,
  view: PipelineView,
): Pick<
  PipelineView,
  'mayChange' | 'mayRemove' | 'managedBy' | 'partOfEnvironment'
> {
  const { person, pipelines, governed, platform } = access;
  const store = clusters.get(view.cluster);
  const template =
    view.kind === 'WorkflowTemplate' && store?.templates.get(view);
  if (!store || !template || !person || view.connected)
    return { mayChange: false, mayRemove: false };
  const managedBy = findPipelineManager(template);
  const partOfEnvironment = isPartOfEnvironment(template);
  const canWrite = clusterClients.some(
    client => client.store.name === view.cluster && client.provisioner,
  );
  const mayApply =
    pipelines.includes(view) &&
    (!restrictsPipelines(clusters, view) ||
      governed.includes(view) ||
      platform.includes(view));
  const editor = toPipelineEditor(store, [view], person.userEntityRef, access);
  return {
    managedBy,
    partOfEnvironment,
    mayChange: partOfEnvironment
      ? platform.includes(view)
      : mayApply && mayEditPipeline(template, editor),
    mayRemove:
      canWrite && governed.includes(view) && !managedBy && !partOfEnvironment,
  };
}

/** Other WorkflowTemplates have no team, because the pipelines of any team may call them. */
function findOwningTeam(
  store: ClusterStore,
  pipeline: ManagedPipeline,
): string | undefined {
  const { namespace, labels = {} } = pipeline.metadata;
  if (labels[LABELS.pipeline] !== 'true') return undefined;
  try {
    return findPipelineOwner(store, namespace, pipeline);
  } catch {
    // An owner that isn't an entity ref has no members.
    return undefined;
  }
}
