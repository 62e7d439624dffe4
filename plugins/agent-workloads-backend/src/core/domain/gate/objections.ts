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
  message: `${PHRASES.needsApproval}: someone objected to this action, or to one with the same parameters, within the last ${OBJECTION_DAYS} days.`,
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

/** An objection with the action that it was about. Releases up to 0.8.0 didn't store that. */
export interface StoredObjection extends Omit<Objection, 'otherAction'> {
  action?: Pick<ProposedAction, 'title' | 'kind'>;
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
): Map<string, StoredObjection> {
  const objections = new Map<string, StoredObjection>();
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
      const base = {
        by,
        at,
        action: { title: action.title, kind: action.kind },
        ...(comment && { comment }),
      };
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

/**
 * Picks the latest objection to this very action, or else the latest to one with its parameters. An agent chooses titles
 * and kinds, so both keep the action from being auto-approved. But approvers must see which action was meant.
 */
export function chooseObjection(
  oldestFirst: readonly StoredObjection[],
  { use, title, kind }: ProposedAction,
): Objection | undefined {
  const shown = oldestFirst.map(({ action, ...objection }): Objection => {
    if (!action || use !== undefined) return objection;
    const hasKinds = Boolean(kind && action.kind);
    const isSameKind = hasKinds && kind === action.kind;
    return title === action.title && (isSameKind || !hasKinds)
      ? objection
      : { ...objection, otherAction: { title: action.title, isSameKind } };
  });
  return (
    shown.findLast(({ otherAction }) => !otherAction) ??
    shown.findLast(({ otherAction }) => otherAction?.isSameKind) ??
    shown.at(-1)
  );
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
