import { InputError, NotAllowedError } from '@backstage/errors';
import {
  isSecretValue,
  type AgentWorkloadSpec,
  type WorkloadLaunch,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readArgoTitle } from '../../domain/argo/argoTitle';
import type { WorkflowTemplate } from '../../domain/argo/types';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { isConnectedPipeline } from '../../domain/pipeline/connected/listedTemplates';
import { listFallbackTimeWarnings } from '../../domain/workload/launch/gateTimeWarnings';
import {
  applyLaunchDefaults,
  type GateTimeSettings,
} from '../../domain/workload/launch/launchDefaults';
import type { TermsSettings } from '../../domain/workload/gates/terms';
import { includesRef } from '../permissions/refs';
import { assertMembershipKnown, type Person } from '../callers/CallerResolver';
import type { RunStartValidation } from './validateRunStart';

/** The parts of a launch that depend on the kind of its namespace. */
export interface LaunchKind {
  owner: string | undefined;
  /** For a request without an objective. Throws if it needs one. */
  getDefaultObjective(template: WorkflowTemplate | undefined): string;
  applyDefaults(
    spec: AgentWorkloadSpec,
    template: WorkflowTemplate | undefined,
  ): AgentWorkloadSpec;
  /** Returns all warnings, including those of the check. */
  listWarnings(spec: AgentWorkloadSpec, check: RunStartValidation): string[];
}

export function launchInEnvironment(
  request: WorkloadLaunch,
  person: Person | undefined,
  settings: TermsSettings & GateTimeSettings,
): LaunchKind {
  const { fallbackGateSeconds } = request;
  return {
    owner: person && resolveOwner(request.owner, person),
    getDefaultObjective: () => {
      throw new InputError(
        `The launch needs an objective, because "${request.namespace}" isn't a connected namespace. Describe what the run should do`,
      );
    },
    applyDefaults: (spec, template) =>
      applyLaunchDefaults(spec, { template, settings, fallbackGateSeconds }),
    listWarnings: (spec, { warnings, hasGate, terms }) => [
      ...describeReadableSecrets(request),
      ...warnings,
      ...(hasGate ? listFallbackTimeWarnings(spec, terms) : []),
    ],
  };
}

export function launchInConnection(
  request: WorkloadLaunch,
  connection: Connection,
): LaunchKind {
  const owner = connection.owner.toLowerCase();
  return {
    owner,
    // A dry run mustn't reveal the title of a template that isn't listed.
    getDefaultObjective: template =>
      (template && isConnectedPipeline(connection, template)
        ? readArgoTitle(template.metadata)
        : undefined) ?? request.pipeline.name,
    applyDefaults: spec => spec,
    listWarnings: (_spec, { warnings }) => [
      ...describeIgnoredFields(request, owner),
      ...warnings,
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
  request: WorkloadLaunch,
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
function describeReadableSecrets({
  parameters = {},
}: WorkloadLaunch): string[] {
  return Object.entries(parameters)
    .filter(([name, value]) => isSecretValue(name, String(value)))
    .map(
      ([name]) =>
        `${name} is named like a secret, but everybody who can see this run can read its value. If it is one, let the pipeline read it from a Kubernetes Secret instead`,
    );
}

function resolveOwner(
  requestedOwner: string | undefined,
  person: Person,
): string {
  const { userEntityRef, ownershipEntityRefs } = person;
  const owner = requestedOwner || userEntityRef;
  assertMembershipKnown(person, [owner]);
  const ownRefs = [...new Set([userEntityRef, ...ownershipEntityRefs])];
  if (!includesRef(ownRefs, owner)) {
    throw new NotAllowedError(
      `You can't launch runs for ${owner}. Choose yourself or one of your groups as owner: ${ownRefs.join(
        ', ',
      )}`,
    );
  }
  return owner.toLowerCase();
}
