import {
  type GateDecision,
  type Objection,
  PHRASES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { ProposedAction } from '../contract/proposal';
import { computeDigest } from '../digest';
import { normalizeTemplateRef } from '../actions/templateRef';
import { truncate } from '../text';
import { MAX_COMMENT_BYTES } from './commentLimits';
import type { Dossier } from './dossier';
import { readSelection } from './selection';

export const OBJECTION_DAYS = 30;

export const OBJECTED_REASON: PolicyReason = {
  code: 'objected',
  message: `${PHRASES.needsApproval}: someone objected to the same action within the last ${OBJECTION_DAYS} days.`,
};

export const OBJECTIONS_UNREADABLE_REASON: PolicyReason = {
  code: 'objections-unreadable',
  message: `${PHRASES.needsApproval}: earlier objections could not be read from the database.`,
};

/** The actions of a gate that can't be auto-approved, and why. */
export interface ObjectedActions {
  ids: readonly string[];
  reason: PolicyReason;
}

/** Identifies an action across runs. Ids don't count, because agents make up new ones. Expects filled-in defaults. */
export function computeObjectionKey({
  title,
  kind,
  use,
  parameters = {},
}: ProposedAction): string {
  // The key's column has room for nine more characters.
  const suffix = kind ? computeDigest(kind).slice(-9) : '';
  const hasParameters = Object.keys(parameters).length > 0;
  if (use === undefined)
    return computeDigest(hasParameters ? { parameters } : { title }) + suffix;
  // `database` and `template:default/database` are the same template.
  const templateRef =
    normalizeTemplateRef(parameters.templateRef) ?? parameters.templateRef;
  return computeDigest({ use, parameters: { ...parameters, templateRef } });
}

/** True if a decision objects to at least one action. */
export function hasObjection(decision: GateDecision): boolean {
  const { excluded, edited } = readSelection(decision);
  return getVetoKind(decision) !== undefined || !!excluded || !!edited;
}

/**
 * The actions that a decision can still keep from running. A running one counts as done unless it fails. One with an
 * unknown outcome does not, because the approver may be preventing its repetition.
 */
export function listObjectableActions({
  actions,
  actionRecords = [],
}: Pick<Dossier, 'actions' | 'actionRecords'>): ProposedAction[] {
  const doneIndexes = new Set(
    actionRecords
      .filter(({ state }) => state === 'done' || state === 'running')
      .map(({ index }) => index),
  );
  return actions.flatMap(({ proposed, before }, index) =>
    doneIndexes.has(index) || before?.kind === 'done' || before?.kind === 'same'
      ? []
      : proposed,
  );
}

/** The latest objection to each action of a gate, by its key. */
export function findObjections(
  decisions: readonly GateDecision[],
  actions: readonly ProposedAction[],
): Map<string, Objection> {
  const objections = new Map<string, Objection>();
  for (const decision of decisions) {
    const { by, at } = decision;
    // Each of up to 1,000 actions gets a copy.
    const comment = truncate(decision.comment ?? '', MAX_COMMENT_BYTES);
    const { excluded = [], edited = {} } = readSelection(decision);
    const excludedIds = new Set(excluded);
    for (const action of actions) {
      const key = computeObjectionKey(action);
      const parameters = Object.hasOwn(edited, action.id)
        ? edited[action.id]
        : undefined;
      const base = { by, at, ...(comment && { comment }) };
      const kind = excludedIds.has(action.id)
        ? 'excluded'
        : getVetoKind(decision);
      if (parameters && computeObjectionKey({ ...action, parameters }) !== key)
        objections.set(key, { ...base, kind: 'edited', parameters });
      else if (kind) objections.set(key, { ...base, kind });
    }
  }
  return objections;
}

/** A verdict that requires a review of these actions, to be joined with those of the policies. */
export function buildObjectionVerdict({
  ids,
  reason,
}: ObjectedActions): PolicyVerdict {
  return {
    verdict: 'allow',
    reasons: [],
    actions: ids.map(id => ({ id, verdict: 'review', reasons: [reason] })),
  };
}

function getVetoKind({
  decision,
}: GateDecision): Objection['kind'] | undefined {
  if (decision === 'reject') return 'rejected';
  return decision === 'sendBack' ? 'sentBack' : undefined;
}
