import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  InputError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  ANNOTATIONS,
  agentWorkloadCreatePermission,
  validateObjectName,
  type AgentWorkloadSpec,
  type WorkloadLaunch,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TermsSettings } from '../../domain/workload/gates/terms';
import type { Problem } from '../../domain/pipeline/problem';
import type { GateTimeSettings } from '../../domain/workload/launch/launchDefaults';
import type { SentSpec } from '../../domain/workload/launch/listRepeatedSpecs';
import { formatLabel } from '../../domain/pipeline/connected/patterns';
import {
  assertCacheSynced,
  getClusterOrThrow,
  type Clusters,
} from '../../kube/Clusters';
import { createTemplateLookup, findEnvironment } from '../../kube/templates';
import type { ClusterStore, NewWorkload } from '../../kube/ClusterStore';
import type { TargetResolver } from '../../reconciler/resolveTarget';
import type { NamespacePermissions } from '../permissions';
import type { ApproverValidator } from './ApproverValidator';
import type { LauncherServices } from './assertLauncher';
import type { Person } from './CallerResolver';
import type { AuthorSource } from './findAuthors';
import { validateRunStart, type RunStartValidation } from './validateRunStart';
import { launchInConnection, launchInEnvironment } from './launchKinds';
import { buildLaunchSpec } from './buildLaunchSpec';
import type { Admit } from '../../admission/admission';

/** Dependencies of everything that launches workloads for people. */
export interface LaunchOptions extends LauncherServices {
  clusters: Clusters;
  namespacePermissions: Pick<NamespacePermissions, 'assertAllowed'>;
  approverValidator: Pick<ApproverValidator, 'check'>;
  admit: Admit;
  authorSources: readonly AuthorSource[];
  targets: TargetResolver;
  settings: TermsSettings & GateTimeSettings;
}

/** A workload that a person asked for, and the reasons why it would not run. */
export interface PreparedLaunch extends RunStartValidation {
  store: ClusterStore;
  /** Undefined if a service calls without a user. */
  by: string | undefined;
  workload: NewWorkload;
  /** What the caller asked for, without the pipeline's defaults. */
  requestedSpec: AgentWorkloadSpec;
  /** The same without the title and the owner that a connected namespace supplies. */
  sentSpec: SentSpec;
}

/** Validates a launch request. `name` is the workload's name. */
export async function prepareLaunch(
  options: LaunchOptions,
  request: WorkloadLaunch & { name: string },
  person: Person | undefined,
  credentials: BackstageCredentials,
): Promise<PreparedLaunch> {
  const { namespacePermissions, clusters } = options;
  const store = getClusterOrThrow(clusters, request.cluster);
  await namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadCreatePermission,
    [request],
  );
  const by = person?.userEntityRef;
  const connection = store.connections.get(request.namespace);
  const kind = connection
    ? launchInConnection(request, connection)
    : launchInEnvironment(request, person, options.settings);
  const { namespace, name, pipeline } = request;
  assertCacheSynced(store, namespace);
  assertWatched(store, namespace);
  assertNotBeingRemoved(store, namespace);
  // Without this check, the workload would stay pending.
  if (store.writeProblem) throw new ServiceUnavailableError(store.writeProblem);
  const template = createTemplateLookup(store, namespace)(
    pipeline.name,
    pipeline.kind === 'ClusterWorkflowTemplate',
  );
  const objective = request.objective ?? kind.getDefaultObjective(template);
  const requested: NewWorkload = {
    metadata: { namespace, name },
    spec: buildLaunchSpec({ ...request, objective }, kind.owner),
  };
  const spec = kind.applyDefaults(requested.spec, template);
  const parts = { store, by, workload: { ...requested, spec }, template };
  const check = await validateRunStart({ ...parts, credentials }, options);
  return {
    ...parts,
    ...check,
    requestedSpec: requested.spec,
    sentSpec: {
      ...requested.spec,
      objective: request.objective,
      ...(connection && { owner: undefined }),
    },
    problems: [...validateLaunchName(name), ...check.problems],
    warnings: kind.listWarnings(spec, check),
  };
}

function validateLaunchName(name: string): Problem[] {
  const message = validateObjectName(name);
  return message ? [{ code: 'InvalidName', field: 'name', message }] : [];
}

/** Refuses new runs in an environment that is being removed. */
export function assertNotBeingRemoved(
  store: ClusterStore,
  namespace: string,
): void {
  const environment = findEnvironment(store, namespace);
  const since = environment?.metadata.annotations?.[ANNOTATIONS.removing];
  if (since) {
    throw new ConflictError(
      `Somebody started to remove the environment ${namespace} of cluster "${store.name}" at ${since}, so you can't launch workloads there. Choose another environment`,
    );
  }
}

function assertWatched(store: ClusterStore, namespace: string): void {
  if (store.watches(namespace)) return;
  const pattern = store.findPattern(namespace);
  throw new InputError(
    pattern
      ? `The namespace "${namespace}" of the cluster "${
          store.name
        }" isn't connected. It matches the pattern ${
          pattern.namespace
        }, so it must have the label ${formatLabel(
          pattern,
        )}, and can't be an environment`
      : `The controller doesn't watch the namespace "${namespace}" of the cluster "${store.name}"`,
  );
}
