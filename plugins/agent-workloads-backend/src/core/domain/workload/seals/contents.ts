import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/**
 * Whether each field of a gate is fixed when the gate opens. The gate's seal covers the fixed ones, so these values
 * must never change.
 */
const IS_FIXED = {
  name: true,
  nodeId: true,
  workflowUid: true,
  attempt: true,
  openedAt: true,
  deadline: true,
  evidenceDigest: true,
  proposalDigest: true,
  doneBefore: true,
  pipelineDigest: true,
  terms: true,
  state: false,
  reason: false,
  resolvedAt: false,
  policy: false,
  problem: false,
  evidenceChanged: false,
  decisions: false,
  escalation: false,
  extension: false,
  revision: false,
  approvedOutputs: false,
  artifactDigests: false,
  configDigest: false,
  nothingFound: false,
  resolution: false,
  mac: false,
} as const satisfies Record<keyof WorkloadGate, boolean>;

type FixedField = {
  [Field in keyof WorkloadGate]-?: (typeof IS_FIXED)[Field] extends true
    ? Field
    : never;
}[keyof WorkloadGate];

/** Everything that is fixed when the gate opens. */
export type SealedGate = Pick<WorkloadGate, FixedField>;

const FIXED_FIELDS = new Set(
  Object.entries(IS_FIXED).flatMap(([field, isFixed]) =>
    isFixed ? field : [],
  ),
);

/** What the seal of a gate covers. */
export const toSealedGateContent = (gate: SealedGate): object =>
  Object.fromEntries(
    Object.entries(gate).filter(([field]) => FIXED_FIELDS.has(field)),
  );

/** Identifies a gate. A seal for one gate is not valid for another. */
export type GateKey = Pick<WorkloadGate, 'workflowUid' | 'nodeId' | 'attempt'>;

/** What the seal of a record at a gate covers: all its fields, and the gate. */
export const bindToGate = <T extends object>(
  { workflowUid, nodeId, attempt }: GateKey,
  record: T,
) => ({ ...record, gate: { workflowUid, nodeId, attempt } });

/** What the seal of an outcome covers. An approval is valid only for the revision that was approved. */
export const bindResolution = <T extends { state: string }>(
  gate: GateKey & Pick<WorkloadGate, 'revision'>,
  resolution: T,
) => ({
  ...bindToGate(gate, resolution),
  revision:
    resolution.state === 'Approved' ? gate.revision?.decisionDigest : undefined,
});
