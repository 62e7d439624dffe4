import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ApprovalFloor } from '../../pipeline/floor';
import type { DomainSettings } from '../settings';
import type { DefaultedSpec } from '../spec';
import type { Connection } from '../../pipeline/connected/Connection';

/** From loosest to strictest. In Policy mode only the policy decides. */
const MODES = ['Policy', 'PolicyThenManual', 'Manual'] as const;
const TIMEOUT_BEHAVIORS = ['Hold', 'Escalate', 'Reject'] as const;
const STRICTNESS = ['permissive', 'strict'] as const;

export interface EffectiveTerms {
  terms: GateTerms;
  /** Terms that are stricter than the workload asked for, one sentence each. */
  tightened: string[];
}

/** The part of app-config that affects terms. */
export type TermsSettings = Pick<
  DomainSettings,
  'approvalFloor' | 'defaultApprovers' | 'unknownRequester'
>;

export interface TermsOptions {
  spec: DefaultedSpec;
  pipelineFloor: ApprovalFloor;
  settings: TermsSettings;
  requester: string | undefined;
  /** True if the attempt repeats values that somebody unknown chose, who may be one of its approvers. */
  hasUnknownAuthor?: boolean;
  /** Set if the pipeline works on a catalog entity. The owner is unknown until a launch names the entity. */
  target?: { owner?: string };
  /** If set, it replaces what the pipeline says. */
  connection?: Connection;
}

/**
 * The terms of an attempt's gates: the strictest of the workload's terms and the floors of app-config and the pipeline.
 */
export function computeEffectiveTerms(options: TermsOptions): EffectiveTerms {
  const { connection } = options;
  return tightenTerms(
    connection ? applyConnection(options, connection) : options,
  );
}

/** In a connected namespace, only people decide, and only Argo limits their time. */
function applyConnection(
  { spec, settings, requester, hasUnknownAuthor }: TermsOptions,
  { approvers, requiredApprovals, unknownRequester }: Connection,
): TermsOptions {
  return {
    spec: {
      ...spec,
      approval: { ...spec.approval, mode: 'Manual', onTimeout: 'Hold' },
    },
    pipelineFloor: { approvers, requiredApprovals },
    settings: {
      ...settings,
      approvalFloor: { ...settings.approvalFloor, onTimeout: undefined },
      unknownRequester: unknownRequester ?? settings.unknownRequester,
    },
    requester,
    hasUnknownAuthor,
  };
}

function tightenTerms(options: TermsOptions): EffectiveTerms {
  const { spec, pipelineFloor, settings, requester, target } = options;
  const requested: GateTerms = {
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
  const withConfigFloor = applyApprovalFloor(
    target ? requireOwnerApproval(requested, target.owner) : requested,
    settings.approvalFloor,
  );
  let terms = applyApprovalFloor(
    withConfigFloor,
    restrictPipelineFloor(settings.approvalFloor, pipelineFloor),
  );
  // The requester may also have written the pipeline, so only app-config can allow self-approval.
  if (!settings.approvalFloor.allowSelfApproval)
    terms = { ...terms, allowSelfApproval: false };
  if (!terms.approvers?.length && !target)
    terms = { ...terms, approvers: [...settings.defaultApprovers] };
  // Groups in `mustInclude` must also be allowed to approve.
  const limited = [settings.approvalFloor, pipelineFloor].some(
    ({ approvers }) => approvers?.length,
  );
  if (!limited)
    terms = { ...terms, approvers: union(terms.approvers, terms.mustInclude) };
  if (terms.onTimeout === 'Escalate' && !terms.escalateTo?.length)
    terms = { ...terms, onTimeout: 'Reject' };
  // `refuse` only keeps an unknown requester from starting a run. Somebody else can still run its values again.
  if (
    (requester === undefined && settings.unknownRequester === 'twoApprovers') ||
    (options.hasUnknownAuthor && settings.unknownRequester !== 'allow')
  )
    terms = {
      ...terms,
      requiredApprovals: Math.max(terms.requiredApprovals, 2),
    };
  const tightened = describeTightenedTerms(requested, terms);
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

/** Applies before the floors, so it can't add an approver whom they exclude. */
function requireOwnerApproval(
  terms: GateTerms,
  owner: string | undefined,
): GateTerms {
  const owners = owner === undefined ? [] : [owner];
  return {
    ...terms,
    mode: 'Manual',
    allowSelfApproval: false,
    // An empty list stays empty, because the owner alone would narrow a floor's approvers.
    approvers: terms.approvers?.length ? union(owners, terms.approvers) : [],
    mustInclude: union(owners, terms.mustInclude),
  };
}

/** A pipeline may only narrow the approvers from app-config. It can't name others: group membership is unknown here. */
function restrictPipelineFloor(
  configFloor: ApprovalFloor,
  pipeline: ApprovalFloor,
): ApprovalFloor {
  return {
    ...pipeline,
    approvers: restrictApprovers(
      pipeline.approvers ?? [],
      configFloor.approvers,
    ),
    escalateTo: restrictEscalation(pipeline.escalateTo ?? [], configFloor),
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
        ? (floor.threshold ?? terms.threshold)
        : terms.threshold,
    opaPolicy: pickStricter(STRICTNESS, terms.opaPolicy, floor.opaPolicy),
  };
}

/** A floor that names approvers also limits who can decide after an escalation, unless it names others for that. */
function restrictEscalation(
  requested: string[],
  floor: ApprovalFloor,
): string[] {
  const { approvers = [], escalateTo = [] } = floor;
  const allowed = [...approvers, ...escalateTo];
  if (allowed.length === 0) return requested;
  const shared = requested.filter(ref => includesRef(allowed, ref));
  return shared.length > 0 ? shared : [...escalateTo];
}

function union(refs: readonly string[] = [], other: readonly string[] = []) {
  return [...refs, ...other.filter(ref => !includesRef(refs, ref))];
}

/** Entity refs are case-insensitive. */
function includesRef(refs: readonly string[], ref: string): boolean {
  return refs.some(candidate => candidate.toLowerCase() === ref.toLowerCase());
}

function pickStricter<T extends string>(
  order: readonly T[],
  requested: T,
  floor: T | undefined,
): T {
  if (floor === undefined) return requested;
  return order.indexOf(floor) > order.indexOf(requested) ? floor : requested;
}

function restrictApprovers(
  requested: string[],
  floor: string[] | undefined,
): string[] {
  if (!floor?.length) return requested;
  const shared = requested.filter(ref => includesRef(floor, ref));
  return shared.length > 0 ? shared : [...floor];
}

/** Names the approvers of a workload whom a floor leaves out. Other people are not a stricter choice, just another. */
export function findApproverWarning(
  named: readonly string[] | undefined,
  { approvers = [] }: Pick<GateTerms, 'approvers'>,
): string | undefined {
  const dropped = named?.filter(ref => !includesRef(approvers, ref)).join(', ');
  if (!dropped) return undefined;
  const asked = approvers.join(', ');
  return `${dropped} won't be asked, because the platform or the pipeline limits who can approve. The approvers are ${asked}. To require that one of them belongs to a certain group, name it in mustInclude`;
}

const TERM_FIELD_PATHS: ReadonlyArray<[keyof GateTerms, string]> = [
  ['mode', 'approval.mode'],
  ['requiredApprovals', 'approval.requiredApprovals'],
  ['mustInclude', 'approval.mustInclude'],
  ['allowSelfApproval', 'approval.allowSelfApproval'],
  ['onTimeout', 'approval.onTimeout'],
  ['threshold', 'autoApproveThreshold'],
  ['opaPolicy', 'opaPolicy'],
];

function describeTightenedTerms(
  requested: GateTerms,
  terms: GateTerms,
): string[] {
  return TERM_FIELD_PATHS.flatMap(([key, label]) => {
    const [before, after] = [requested[key], terms[key]].map(formatTermValue);
    // "Instead of" needs a value that the workload named.
    if (before === after || before === '') return [];
    return [`${label} is ${after} instead of ${before}`];
  });
}

function formatTermValue(value: unknown) {
  return Array.isArray(value) ? value.join(', ') : String(value);
}
