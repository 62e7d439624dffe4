import type {
  GateDecision,
  Objection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { ProposedAction } from '../contract/proposal';
import { digestOf } from '../digest';
import { templateRefOf } from '../portalActions/templateRef';
import { readSelection } from './selection';

export const OBJECTION_DAYS = 30;

export const OBJECTED: PolicyReason = {
  code: 'objected',
  message: `Needs approval: a person objected to the same action within the last ${OBJECTION_DAYS} days.`,
};

export const OBJECTIONS_UNREADABLE: PolicyReason = {
  code: 'objections-unreadable',
  message:
    'Needs approval: earlier objections could not be read from the database.',
};

type Action = Pick<ProposedAction, 'id' | 'title' | 'use' | 'parameters'>;

/** The actions of a gate that the policy alone can't approve, and why. */
export interface ObjectedActions {
  ids: readonly string[];
  reason: PolicyReason;
}

/** Identifies an action across runs. Ids don't count, because agents make up new ones. Expects filled-in defaults. */
export function objectionKey({ title, use, parameters = {} }: Action): string {
  if (use === undefined)
    return digestOf(
      Object.keys(parameters).length > 0 ? { parameters } : { title },
    );
  // `database` and `template:default/database` are the same template.
  const templateRef =
    templateRefOf(parameters.templateRef) ?? parameters.templateRef;
  return digestOf({ use, parameters: { ...parameters, templateRef } });
}

/** True if a decision objects to at least one action. */
export function isObjecting(decision: GateDecision): boolean {
  const { excluded, edited } = readSelection(decision);
  return vetoKind(decision) !== undefined || !!excluded || !!edited;
}

/** The latest objection to each action of a gate, by its key. */
export function findObjections(
  decisions: readonly GateDecision[],
  actions: readonly Action[],
): Map<string, Objection> {
  const objections = new Map<string, Objection>();
  for (const decision of decisions) {
    const { by, at, comment } = decision;
    const { excluded = [], edited = {} } = readSelection(decision);
    const left = new Set(excluded);
    for (const action of actions) {
      const key = objectionKey(action);
      const parameters = Object.hasOwn(edited, action.id)
        ? edited[action.id]
        : undefined;
      const base = { by, at, ...(comment && { comment }) };
      const kind = left.has(action.id) ? 'excluded' : vetoKind(decision);
      if (parameters && objectionKey({ ...action, parameters }) !== key)
        objections.set(key, { ...base, kind: 'edited', parameters });
      else if (kind) objections.set(key, { ...base, kind });
    }
  }
  return objections;
}

/** A verdict that leaves these actions to people, to be joined with those of the policies. */
export function objectionVerdict({
  ids,
  reason,
}: ObjectedActions): PolicyVerdict {
  return {
    verdict: 'allow',
    reasons: [],
    actions: ids.map(id => ({ id, verdict: 'review', reasons: [reason] })),
  };
}

function vetoKind({ decision }: GateDecision): Objection['kind'] | undefined {
  if (decision === 'reject') return 'rejected';
  return decision === 'sendBack' ? 'sentBack' : undefined;
}
