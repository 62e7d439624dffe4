import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ApprovalFloor } from './floor';
import type { DomainSettings } from '../workload/settings';
import type { DefaultedSpec } from '../workload/spec';

/** From loosest to strictest. In Policy mode only the policy decides. */
const MODES = ['Policy', 'PolicyThenManual', 'Manual'] as const;
const TIMEOUT_BEHAVIORS = ['Hold', 'Escalate', 'Reject'] as const;
const STRICTNESS = ['permissive', 'strict'] as const;

export interface EffectiveTerms {
  terms: GateTerms;
  /** Terms that are stricter than the workload asked for, one sentence each. */
  tightened: string[];
}

/** The part of the portal's config that affects terms. */
export type TermsSettings = Pick<
  DomainSettings,
  'approvalFloor' | 'defaultApprovers' | 'unknownRequester'
>;

/** The terms of an attempt's gates: the strictest of the workload's terms and the floors of portal and pipeline. */
export function computeEffectiveTerms(options: {
  spec: DefaultedSpec;
  pipelineFloor: ApprovalFloor;
  settings: TermsSettings;
  requester: string | undefined;
}): EffectiveTerms {
  const { spec, pipelineFloor, settings, requester } = options;
  const wished: GateTerms = {
    mode: spec.approval.mode,
    approvers: [...(spec.approval.approvers ?? [])],
    requiredApprovals: spec.approval.requiredApprovals,
    mustInclude: [...(spec.approval.mustInclude ?? [])],
    allowSelfApproval: spec.approval.allowSelfApproval,
    onTimeout: spec.approval.onTimeout,
    escalateTo: [...(spec.approval.escalateTo ?? [])],
    threshold: spec.autoApproveThreshold,
    opaPolicy: spec.opaPolicy,
  };
  const ofPortal = applyApprovalFloor(wished, settings.approvalFloor);
  let terms = applyApprovalFloor(
    ofPortal,
    restrictPipelineFloor(settings.approvalFloor, pipelineFloor),
  );
  // The requester may also have written the pipeline, so only the portal's config can allow self-approval.
  if (!settings.approvalFloor.allowSelfApproval)
    terms = { ...terms, allowSelfApproval: false };
  if (!terms.approvers?.length)
    terms = { ...terms, approvers: [...settings.defaultApprovers] };
  // Groups that must take part need the right to.
  const limited = [settings.approvalFloor, pipelineFloor].some(
    ({ approvers }) => approvers?.length,
  );
  if (!limited)
    terms = { ...terms, approvers: union(terms.approvers, terms.mustInclude) };
  if (terms.onTimeout === 'Escalate' && !terms.escalateTo?.length)
    terms = { ...terms, onTimeout: 'Reject' };
  if (requester === undefined && settings.unknownRequester === 'twoApprovers')
    terms = {
      ...terms,
      requiredApprovals: Math.max(terms.requiredApprovals, 2),
    };
  const tightened = describeTightenedTerms(wished, terms);
  const { mustInclude, escalateTo, ...rest } = terms;
  return {
    terms: {
      ...rest,
      ...(mustInclude?.length && { mustInclude }),
      ...(terms.onTimeout === 'Escalate' && { escalateTo }),
      ...(requester !== undefined && { requester }),
    },
    tightened,
  };
}

/** A pipeline may only narrow the portal's approvers. It can't name others: group membership is unknown here. */
function restrictPipelineFloor(
  portal: ApprovalFloor,
  pipeline: ApprovalFloor,
): ApprovalFloor {
  return {
    ...pipeline,
    approvers: restrictApprovers(pipeline.approvers ?? [], portal.approvers),
    escalateTo: restrictEscalation(pipeline.escalateTo ?? [], portal),
  };
}

/**
 * Returns the stricter value of each field. A workload can only narrow the floor's approvers. If it names none of them,
 * the floor's approvers replace its own.
 */
export function applyApprovalFloor(
  terms: GateTerms,
  floor: ApprovalFloor,
): GateTerms {
  return {
    mode: pickStricter(MODES, terms.mode, floor.mode),
    approvers: restrictApprovers(terms.approvers ?? [], floor.approvers),
    requiredApprovals: Math.max(
      terms.requiredApprovals,
      floor.requiredApprovals ?? 1,
    ),
    mustInclude: union(terms.mustInclude, floor.mustInclude),
    allowSelfApproval:
      terms.allowSelfApproval && (floor.allowSelfApproval ?? true),
    onTimeout: pickStricter(
      TIMEOUT_BEHAVIORS,
      terms.onTimeout,
      floor.onTimeout,
    ),
    escalateTo: restrictEscalation(terms.escalateTo ?? [], floor),
    threshold:
      Number(floor.threshold ?? 0) > Number(terms.threshold)
        ? floor.threshold ?? terms.threshold
        : terms.threshold,
    opaPolicy: pickStricter(STRICTNESS, terms.opaPolicy, floor.opaPolicy),
  };
}

/** A floor that names approvers also limits who decides later, unless it names others for that. */
function restrictEscalation(wished: string[], floor: ApprovalFloor): string[] {
  const { approvers = [], escalateTo = [] } = floor;
  const allowed = [...approvers, ...escalateTo];
  if (allowed.length === 0) return wished;
  const shared = wished.filter(ref => includesRef(allowed, ref));
  return shared.length > 0 ? shared : [...escalateTo];
}

function union(one: readonly string[] = [], other: readonly string[] = []) {
  return [...one, ...other.filter(ref => !includesRef(one, ref))];
}

/** Entity refs are the same in every letter case. */
function includesRef(refs: readonly string[], ref: string): boolean {
  return refs.some(one => one.toLowerCase() === ref.toLowerCase());
}

function pickStricter<T extends string>(
  order: readonly T[],
  wished: T,
  floor: T | undefined,
): T {
  if (floor === undefined) return wished;
  return order.indexOf(floor) > order.indexOf(wished) ? floor : wished;
}

function restrictApprovers(
  wished: string[],
  floor: string[] | undefined,
): string[] {
  if (!floor?.length) return wished;
  const shared = wished.filter(ref => includesRef(floor, ref));
  return shared.length > 0 ? shared : [...floor];
}

const TERM_FIELD_PATHS: ReadonlyArray<[keyof GateTerms, string]> = [
  ['mode', 'approval.mode'],
  ['approvers', 'approval.approvers'],
  ['requiredApprovals', 'approval.requiredApprovals'],
  ['mustInclude', 'approval.mustInclude'],
  ['allowSelfApproval', 'approval.allowSelfApproval'],
  ['onTimeout', 'approval.onTimeout'],
  ['threshold', 'autoApproveThreshold'],
  ['opaPolicy', 'opaPolicy'],
];

function describeTightenedTerms(wished: GateTerms, terms: GateTerms): string[] {
  return TERM_FIELD_PATHS.flatMap(([key, label]) => {
    const [before, after] = [wished[key], terms[key]].map(formatTermValue);
    // Adding approvers is not stricter if the workload names none.
    if (before === after || before === '') return [];
    return [`${label} is ${after} instead of ${before}`];
  });
}

function formatTermValue(value: unknown) {
  return Array.isArray(value) ? value.join(', ') : String(value);
}
