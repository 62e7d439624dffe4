import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
  agentWorkloadPipelineGovernPermission,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getUserFieldManager,
  PLATFORM_MANAGER,
} from '../../domain/fieldManagers';
import {
  findPipelineManager,
  isPartOfEnvironment,
} from '../../domain/pipeline/findPipelineManager';
import {
  mayEditPipeline,
  type PipelineEditor,
} from '../../domain/pipeline/pipelineEditor';
import { includesLauncher } from '../../domain/pipeline/connected/launchers';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { InventoryServices } from './services';
import type { NamespaceDecision } from '../permissions/NamespacePermissions';
import { listPipelineTeam } from '../permissions/roles/Team';
import type { Person } from '../callers/CallerResolver';
import { restrictsPipelines } from './Environments';

/** What decides which pipelines a caller may change. */
export interface PipelineAccess {
  /** Absent for services, which can't change pipelines. */
  person?: Person;
  pipelines: NamespaceDecision;
  governed: NamespaceDecision;
  platform: NamespaceDecision;
}

/** Writes pass `fresh`, because the user may have just left the team. */
export async function authorizePipelineEditor(
  {
    callers,
    namespacePermissions,
  }: Pick<InventoryServices, 'callers' | 'namespacePermissions'>,
  credentials: BackstageCredentials,
  { fresh = false } = {},
): Promise<PipelineAccess> {
  const [person, allowed] = await Promise.all([
    callers.resolvePerson(credentials, fresh),
    namespacePermissions.authorize(
      credentials,
      {
        pipelines: agentWorkloadPipelineApplyPermission,
        governed: agentWorkloadPipelineGovernPermission,
        platform: agentWorkloadManifestApplyPermission,
      },
      { fresh },
    ),
  ]);
  return { person, ...allowed };
}

/** Platform engineers share a field manager. All others have their own. Like deciding, governing needs the required claim. */
export function toPipelineEditor(
  store: ClusterStore,
  namespaces: ReadonlyArray<{ namespace: string }>,
  userEntityRef: string,
  { person, governed, platform }: PipelineAccess,
): PipelineEditor {
  const cluster = store.name;
  const { roles } = governed;
  const missingClaim = person?.missingClaim;
  const isPlatform = namespaces.every(({ namespace }) =>
    platform.includes({ cluster, namespace }),
  );
  return {
    fieldManager: isPlatform
      ? PLATFORM_MANAGER
      : getUserFieldManager(userEntityRef),
    mayGovern: namespace =>
      !missingClaim && governed.includes({ cluster, namespace }),
    getGovernors: namespace =>
      governed.includes({ cluster, namespace }) && missingClaim
        ? `administrators whose token has the claim ${missingClaim} (yours lacks it, and MCP clients never get it)`
        : governed.describeHolders({ cluster, namespace }),
    isOwner: ({ metadata }) => {
      const team = roles.readTeam({ cluster, namespace: metadata.namespace });
      return includesLauncher(listPipelineTeam(team, metadata), roles.caller);
    },
  };
}

/** What the pages may offer. Applying and removing check again, against the cluster. */
export function describePipelineAccess(
  { clusters, clusterClients }: InventoryServices,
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
    pipelines.includes({ ...view, template: view }) &&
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
