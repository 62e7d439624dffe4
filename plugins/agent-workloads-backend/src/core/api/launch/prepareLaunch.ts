import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  agentWorkloadCreatePermission,
  validateObjectName,
  type AgentWorkloadSpec,
  type WorkloadLaunch,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TermsSettings } from '../../domain/workload/gates/terms';
import type { Problem } from '../../domain/pipeline/problem';
import type { GateTimeSettings } from '../../domain/workload/launch/launchDefaults';
import type { SentSpec } from '../../domain/workload/launch/listRepeatedSpecs';
import { getClusterOrThrow, type Clusters } from '../../kube/Clusters';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import { getConnection } from '../../kube/namespaces/getConnection';
import { createTemplateLookup } from '../../kube/templates';
import type { ClusterStore, NewWorkload } from '../../kube/ClusterStore';
import type { TargetResolver } from '../../reconciler/resolveTarget';
import type { NamespacePermissions } from '../permissions/NamespacePermissions';
import type { ApproverValidator } from '../callers/ApproverValidator';
import type { LauncherServices } from '../callers/assertLauncher';
import type { Person } from '../callers/CallerResolver';
import type { AuthorSource } from '../callers/findAuthors';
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
    [{ ...request, template: request.pipeline }],
    `launch ${request.pipeline.name}`,
  );
  const by = person?.userEntityRef;
  const connection = getConnection(store, request.namespace);
  const kind = connection
    ? launchInConnection(request, connection)
    : launchInEnvironment(request, person, options.settings);
  const { namespace, name, pipeline } = request;
  requireNamespace(store, namespace, 'launch');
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
