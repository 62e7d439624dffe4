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
  ENVIRONMENT_CONFIGMAP,
  validateObjectName,
  type LaunchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { pipelineApproval } from '../../domain/gate/floor';
import type { TermsSettings } from '../../domain/gate/terms';
import type { Problem } from '../../domain/pipeline/problem';
import { withPipelineDefaults } from '../../domain/workload/spec';
import { assertListed, clusterNamed, type Clusters } from '../../kube/Clusters';
import { templateOf } from '../../kube/templates';
import type { ClusterStore, NewWorkload } from '../../kube/ClusterStore';
import type { NamespacePermissions } from '../permissions';
import type { AbsentApprovers } from './AbsentApprovers';
import type { Callers, Person } from './Callers';
import { checkStart, type StartCheck } from './checkStart';
import { launchSpec } from './launchSpec';

/** Dependencies of everything that launches workloads for people. */
export interface LaunchOptions {
  clusters: Clusters;
  namespacePermissions: Pick<NamespacePermissions, 'assertAllowed'>;
  callers: Pick<Callers, 'assertPerson'>;
  absentApprovers: Pick<AbsentApprovers, 'check'>;
  settings: TermsSettings;
}

/** A workload that a person asked for, and the reasons why it would not run. */
export interface PreparedLaunch extends StartCheck {
  store: ClusterStore;
  /** Undefined if a service asks alone. */
  by: string | undefined;
  workload: NewWorkload;
}

/** Checks what a person asks for. `name` is that of the workload. */
export async function prepareLaunch(
  options: LaunchOptions,
  request: LaunchRequest & { name: string },
  person: Person | undefined,
  credentials: BackstageCredentials,
): Promise<PreparedLaunch> {
  const { namespacePermissions, clusters } = options;
  const store = clusterNamed(clusters, request.cluster);
  await namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadCreatePermission,
    [request],
  );
  const by = person?.userEntityRef;
  const owner = person && checkOwner(request.owner, person);
  const { namespace, name } = request;
  assertListed(store, namespace);
  assertWatched(store, namespace);
  assertStays(store, namespace);
  assertRuns(store);
  const asked: NewWorkload = {
    metadata: { namespace, name },
    spec: launchSpec(request, owner),
  };
  const template = templateOf(store, asked);
  const { defaults } = pipelineApproval(template);
  const spec = withPipelineDefaults(asked.spec, defaults);
  const parts = { store, by, workload: { ...asked, spec }, template };
  const check = await checkStart(parts, options);
  return {
    ...parts,
    ...check,
    problems: [...nameProblems(name), ...check.problems],
  };
}

function nameProblems(name: string): Problem[] {
  const message = validateObjectName(name);
  return message ? [{ code: 'InvalidName', field: 'name', message }] : [];
}

function checkOwner(
  given: string | undefined,
  { userEntityRef, ownershipEntityRefs }: Person,
): string {
  const owner = given || userEntityRef;
  const mine = [userEntityRef, ...ownershipEntityRefs];
  const known = mine.some(ref => ref.toLowerCase() === owner.toLowerCase());
  if (!known) {
    throw new NotAllowedError(
      `You may not launch workloads for ${owner}. Choose yourself or one of your groups as owner: ${mine.join(
        ', ',
      )}`,
    );
  }
  return owner.toLowerCase();
}

/** Refuses new runs in an environment that is being removed. */
export function assertStays(store: ClusterStore, namespace: string): void {
  const environment = store.environments.get({
    namespace,
    name: ENVIRONMENT_CONFIGMAP,
  });
  const since = environment?.metadata.annotations?.[ANNOTATIONS.removing];
  if (since) {
    throw new ConflictError(
      `Somebody started to remove the environment ${namespace} of cluster "${store.name}" at ${since}, so you can't launch workloads there. Choose another environment`,
    );
  }
}

/** Without this check, the workload would stay pending. */
function assertRuns({ writeProblem }: ClusterStore): void {
  if (writeProblem) {
    throw new ServiceUnavailableError(writeProblem);
  }
}

function assertWatched(store: ClusterStore, namespace: string): void {
  if (!store.watches(namespace)) {
    throw new InputError(
      `The portal does not watch the namespace "${namespace}" of the cluster "${store.name}"`,
    );
  }
}
