import type {
  AgentWorkloadSpec,
  GateTerms,
  RunChanges,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson, computeDigest } from '../digest';
import type { ApprovalDefaults } from '../pipeline/floor';
import { isRecord } from '../isRecord';

/** The fields that define a run. `attempt` and `shutdown` only start and stop runs. */
export type RunSpec = Omit<AgentWorkloadSpec, 'attempt' | 'shutdown'>;

/** A spec with all defaults of the CRD's schema. */
export interface DefaultedSpec extends AgentWorkloadSpec {
  orchestration: AgentWorkloadSpec['orchestration'] & {
    type: 'argo';
    workflowTemplateRef: {
      name: string;
      kind: 'WorkflowTemplate' | 'ClusterWorkflowTemplate';
    };
  };
  autoApproveThreshold: string;
  opaPolicy: 'strict' | 'permissive';
  approval: NonNullable<AgentWorkloadSpec['approval']> & {
    mode: GateTerms['mode'];
    requiredApprovals: number;
    allowSelfApproval: boolean;
    onTimeout: GateTerms['onTimeout'];
  };
  timeouts: { execution: number; suspendGate: number };
}

/** Every field that defines a run, with its default in the CRD's schema. `undefined`: no default. */
export const SPEC_DEFAULTS = {
  objective: undefined,
  owner: undefined,
  jobId: undefined,
  targetUrls: undefined,
  targetBucket: undefined,
  targetPrefix: undefined,
  orchestration: {
    type: 'argo',
    workflowTemplateRef: { name: undefined, kind: 'WorkflowTemplate' },
    workflowRef: undefined,
    parameters: undefined,
  },
  autoApproveThreshold: '0.95',
  opaPolicy: 'strict',
  approval: {
    mode: 'PolicyThenManual',
    approvers: undefined,
    requiredApprovals: 1,
    mustInclude: undefined,
    allowSelfApproval: false,
    onTimeout: 'Reject',
    escalateTo: undefined,
  },
  timeouts: { execution: 1800, suspendGate: 1800 },
  resources: undefined,
} as const satisfies Record<keyof Required<RunSpec>, unknown>;

/** Fills the empty fields of a launch with its pipeline's defaults. The schema's defaults come after that. */
export function withPipelineDefaults(
  spec: AgentWorkloadSpec,
  { threshold, opaPolicy, ...approval }: ApprovalDefaults,
  { execution, suspendGate }: AgentWorkloadSpec['timeouts'] = {},
): AgentWorkloadSpec {
  const filled = { ...approval, ...spec.approval };
  const timeouts = {
    ...(execution && { execution }),
    ...(suspendGate && { suspendGate }),
    ...spec.timeouts,
  };
  return {
    ...(threshold !== undefined && { autoApproveThreshold: threshold }),
    ...(opaPolicy !== undefined && { opaPolicy }),
    ...spec,
    ...(Object.keys(filled).length > 0 && { approval: filled }),
    ...(Object.keys(timeouts).length > 0 && { timeouts }),
  };
}

/** Adds the schema's defaults, as the API server does. */
export function applySpecDefaults(spec: AgentWorkloadSpec): DefaultedSpec {
  const { orchestration, approval, timeouts } = SPEC_DEFAULTS;
  return {
    ...spec,
    orchestration: {
      ...spec.orchestration,
      type: orchestration.type,
      workflowTemplateRef: {
        ...spec.orchestration.workflowTemplateRef,
        kind:
          spec.orchestration.workflowTemplateRef.kind ??
          orchestration.workflowTemplateRef.kind,
      },
    },
    autoApproveThreshold:
      spec.autoApproveThreshold ?? SPEC_DEFAULTS.autoApproveThreshold,
    opaPolicy: spec.opaPolicy ?? SPEC_DEFAULTS.opaPolicy,
    approval: {
      ...spec.approval,
      mode: spec.approval?.mode ?? approval.mode,
      requiredApprovals:
        spec.approval?.requiredApprovals ?? approval.requiredApprovals,
      allowSelfApproval:
        spec.approval?.allowSelfApproval ?? approval.allowSelfApproval,
      onTimeout: spec.approval?.onTimeout ?? approval.onTimeout,
    },
    timeouts: {
      execution: spec.timeouts?.execution ?? timeouts.execution,
      suspendGate: spec.timeouts?.suspendGate ?? timeouts.suspendGate,
    },
  };
}

/** The spec of an attempt that runs with other values. Applying the same changes twice changes nothing. */
export function applyRunChanges<S extends RunSpec>(
  spec: S,
  { objective, targetUrls, parameters }: RunChanges = {},
): S {
  return {
    ...spec,
    ...(objective !== undefined && { objective }),
    ...(targetUrls !== undefined && { targetUrls }),
    ...(parameters !== undefined && {
      orchestration: { ...spec.orchestration, parameters },
    }),
  };
}

/** Digest of what a spec asks for. */
export function computeSpecDigest(spec: AgentWorkloadSpec): string {
  return computeDigest(getNonDefaultFields(spec));
}

/** The fields that `after` asks for and `before` does not. Null if `after` does not set the field. */
export function diffSpecFields(
  before: AgentWorkloadSpec,
  after: AgentWorkloadSpec,
): Record<string, unknown> {
  const [old, current] = [
    getNonDefaultFields(before),
    getNonDefaultFields(after),
  ];
  const names = Object.keys({ ...old, ...current }).filter(
    name =>
      canonicalJson(old[name] ?? null) !== canonicalJson(current[name] ?? null),
  );
  return Object.fromEntries(names.map(name => [name, current[name] ?? null]));
}

/** True if two specs ask for the same run. */
export function areSpecsEquivalent(
  a: AgentWorkloadSpec,
  b: AgentWorkloadSpec,
): boolean {
  return computeSpecDigest(a) === computeSpecDigest(b);
}

/** Returns the fields that differ from their default, so that adding a field with a default breaks no seal. */
export function getNonDefaultFields(
  spec: object,
  defaults: Readonly<Record<string, unknown>> = SPEC_DEFAULTS,
): Record<string, unknown> {
  return omitDefaults({ ...spec }, defaults);
}

function omitDefaults(
  values: Readonly<Record<string, unknown>>,
  defaults: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  const entries = Object.entries(defaults).flatMap(([name, defaultValue]) => {
    const value = values[name];
    if (value === undefined || value === defaultValue) return [];
    if (!isRecord(value) || !isRecord(defaultValue)) return [[name, value]];
    const inner = omitDefaults(value, defaultValue);
    return Object.keys(inner).length > 0 ? [[name, inner]] : [];
  });
  return Object.fromEntries(entries);
}
