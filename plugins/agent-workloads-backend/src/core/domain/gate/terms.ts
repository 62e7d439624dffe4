import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ApprovalFloor } from './floor';
import type { DomainSettings } from '../workload/settings';
import type { DefaultedSpec } from '../workload/spec';

/** From loosest to strictest. In Policy mode only the policy decides. */
const MODES = ['Policy', 'PolicyThenManual', 'Manual'] as const;
const TIMEOUTS = ['Hold', 'Escalate', 'Reject'] as const;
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
export function effectiveTerms(options: {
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
  const ofPortal = stricter(wished, settings.approvalFloor);
  let terms = stricter(ofPortal, within(settings.approvalFloor, pipelineFloor));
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
  const tightened = differences(wished, terms);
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
function within(portal: ApprovalFloor, pipeline: ApprovalFloor): ApprovalFloor {
  return {
    ...pipeline,
    approvers: narrowed(pipeline.approvers ?? [], portal.approvers),
    escalateTo: escalationWithin(pipeline.escalateTo ?? [], portal),
  };
}

/**
 * Returns the stricter value of each field. A workload can only narrow the floor's approvers. If it names none of them,
 * the floor's approvers replace its own.
 */
export function stricter(terms: GateTerms, floor: ApprovalFloor): GateTerms {
  return {
    mode: higher(MODES, terms.mode, floor.mode),
    approvers: narrowed(terms.approvers ?? [], floor.approvers),
    requiredApprovals: Math.max(
      terms.requiredApprovals,
      floor.requiredApprovals ?? 1,
    ),
    mustInclude: union(terms.mustInclude, floor.mustInclude),
    allowSelfApproval:
      terms.allowSelfApproval && (floor.allowSelfApproval ?? true),
    onTimeout: higher(TIMEOUTS, terms.onTimeout, floor.onTimeout),
    escalateTo: escalationWithin(terms.escalateTo ?? [], floor),
    threshold:
      Number(floor.threshold ?? 0) > Number(terms.threshold)
        ? floor.threshold ?? terms.threshold
        : terms.threshold,
    opaPolicy: higher(STRICTNESS, terms.opaPolicy, floor.opaPolicy),
  };
}

/** A floor that names approvers also limits who decides later, unless it names others for that. */
function escalationWithin(wished: string[], floor: ApprovalFloor): string[] {
  const { approvers = [], escalateTo = [] } = floor;
  const allowed = [...approvers, ...escalateTo];
  if (allowed.length === 0) return wished;
  const shared = wished.filter(ref => names(allowed, ref));
  return shared.length > 0 ? shared : [...escalateTo];
}

function union(one: readonly string[] = [], other: readonly string[] = []) {
  return [...one, ...other.filter(ref => !names(one, ref))];
}

/** Entity refs are the same in every letter case. */
function names(refs: readonly string[], ref: string): boolean {
  return refs.some(one => one.toLowerCase() === ref.toLowerCase());
}

function higher<T extends string>(
  order: readonly T[],
  wished: T,
  floor: T | undefined,
): T {
  if (floor === undefined) return wished;
  return order.indexOf(floor) > order.indexOf(wished) ? floor : wished;
}

function narrowed(wished: string[], floor: string[] | undefined): string[] {
  if (!floor?.length) return wished;
  const shared = wished.filter(ref => names(floor, ref));
  return shared.length > 0 ? shared : [...floor];
}

const LABELS: ReadonlyArray<[keyof GateTerms, string]> = [
  ['mode', 'approval.mode'],
  ['approvers', 'approval.approvers'],
  ['requiredApprovals', 'approval.requiredApprovals'],
  ['mustInclude', 'approval.mustInclude'],
  ['allowSelfApproval', 'approval.allowSelfApproval'],
  ['onTimeout', 'approval.onTimeout'],
  ['threshold', 'autoApproveThreshold'],
  ['opaPolicy', 'opaPolicy'],
];

function differences(wished: GateTerms, terms: GateTerms): string[] {
  return LABELS.flatMap(([key, label]) => {
    const [before, after] = [wished[key], terms[key]].map(shown);
    // Adding approvers is not stricter if the workload names none.
    if (before === after || before === '') return [];
    return [`${label} is ${after} instead of ${before}`];
  });
}

function shown(value: unknown) {
  return Array.isArray(value) ? value.join(', ') : String(value);
}
