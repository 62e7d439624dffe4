import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  InputError,
  NotAllowedError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  ANNOTATIONS,
  agentWorkloadCreatePermission,
  isSecretValue,
  validateObjectName,
  type AgentWorkloadSpec,
  type LaunchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TermsSettings } from '../../domain/workload/gates/terms';
import type { Problem } from '../../domain/pipeline/problem';
import {
  applyLaunchDefaults,
  type GateTimeSettings,
} from '../../domain/workload/launch/launchDefaults';
import { listFallbackTimeWarnings } from '../../domain/workload/launch/gateTimeWarnings';
import {
  assertCacheSynced,
  getClusterOrThrow,
  type Clusters,
} from '../../kube/Clusters';
import { findEnvironment, findWorkloadTemplate } from '../../kube/templates';
import type { ClusterStore, NewWorkload } from '../../kube/ClusterStore';
import type { TargetResolver } from '../../reconciler/resolveTarget';
import type { NamespacePermissions } from '../permissions';
import { includesRef } from '../permissions/refs';
import type { ApproverValidator } from './ApproverValidator';
import type { LauncherServices } from './assertLauncher';
import { assertMembershipKnown, type Person } from './CallerResolver';
import type { AuthorSource } from './findAuthors';
import { validateRunStart, type RunStartValidation } from './validateRunStart';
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
}

/** Validates a launch request. `name` is the workload's name. */
export async function prepareLaunch(
  options: LaunchOptions,
  request: LaunchRequest & { name: string },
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
  const owner = connection
    ? connection.owner.toLowerCase()
    : person && resolveOwner(request.owner, person);
  const { namespace, name } = request;
  assertCacheSynced(store, namespace);
  assertWatched(store, namespace);
  assertNotBeingRemoved(store, namespace);
  // Without this check, the workload would stay pending.
  if (store.writeProblem) throw new ServiceUnavailableError(store.writeProblem);
  const requested: NewWorkload = {
    metadata: { namespace, name },
    spec: buildLaunchSpec(request, owner),
  };
  const template = findWorkloadTemplate(store, requested);
  const spec = connection
    ? requested.spec
    : applyLaunchDefaults(requested.spec, {
        template,
        settings: options.settings,
        fallbackGateSeconds: request.fallbackGateSeconds,
      });
  const parts = { store, by, workload: { ...requested, spec }, template };
  const check = await validateRunStart({ ...parts, credentials }, options);
  return {
    ...parts,
    ...check,
    requestedSpec: requested.spec,
    problems: [...validateLaunchName(name), ...check.problems],
    warnings: [
      ...(connection
        ? describeIgnoredFields(request, owner)
        : describeReadableSecrets(request)),
      ...check.warnings,
      ...(!connection && check.hasGate
        ? listFallbackTimeWarnings(spec, check.terms)
        : []),
    ],
  };
}

/** The other fields say who approves, and can make a connected namespace's rules stricter. */
const IGNORED_APPROVAL_FIELDS = [
  'mode',
  'onTimeout',
  'escalateTo',
  'threshold',
  'opaPolicy',
] as const;

/** Clients that launch in environments too send these fields, so a connected namespace doesn't refuse them. */
function describeIgnoredFields(
  request: LaunchRequest,
  owner: string | undefined,
): string[] {
  const ignored = [
    ...(request.owner && request.owner.toLowerCase() !== owner
      ? ['owner']
      : []),
    ...IGNORED_APPROVAL_FIELDS.filter(
      field => request.approval?.[field] !== undefined,
    ).map(field => `approval.${field}`),
    ...(Object.keys(request.timeouts ?? {}).length > 0 ? ['timeouts'] : []),
  ];
  if (ignored.length === 0) return [];
  return [
    `These fields have no effect: ${ignored.join(
      ', ',
    )}. In a connected namespace, app-config sets the owner, people decide every gate, and the template sets the time limits`,
  ];
}

/** The form shows such a value as dots, but only a connected namespace masks it afterwards. */
function describeReadableSecrets({ parameters = {} }: LaunchRequest): string[] {
  return Object.entries(parameters)
    .filter(([name, value]) => isSecretValue(name, String(value)))
    .map(
      ([name]) =>
        `${name} is named like a secret, but everybody who can see this run can read its value. If it is one, let the pipeline read it from a Kubernetes Secret instead`,
    );
}

function validateLaunchName(name: string): Problem[] {
  const message = validateObjectName(name);
  return message ? [{ code: 'InvalidName', field: 'name', message }] : [];
}

function resolveOwner(
  requestedOwner: string | undefined,
  person: Person,
): string {
  const { userEntityRef, ownershipEntityRefs } = person;
  const owner = requestedOwner || userEntityRef;
  assertMembershipKnown(person, [owner]);
  const ownRefs = [userEntityRef, ...ownershipEntityRefs];
  if (!includesRef(ownRefs, owner)) {
    throw new NotAllowedError(
      `You can't launch workloads for ${owner}. Choose yourself or one of your groups as owner: ${ownRefs.join(
        ', ',
      )}`,
    );
  }
  return owner.toLowerCase();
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
  if (!store.watches(namespace)) {
    throw new InputError(
      `The controller doesn't watch the namespace "${namespace}" of the cluster "${store.name}"`,
    );
  }
}
