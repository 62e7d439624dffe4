import type { PortalResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Proposal, ProposedAction } from '../../contract/proposal';
import { getPriorMatch } from '../doneBefore';
import type { Dossier } from '../dossier';
import {
  POLICY_ACTOR,
  canRunWithoutPeople,
  type WithoutPeople,
  type ActionRecord,
} from '../../actions/actionRecords';
import {
  findActionDescriptor,
  getDescriptorKey,
  type ActionDescriptors,
} from '../../actions/actionDescriptors';
import { isBeforeRestore } from './marker';

export const OUTCOME_LOST_MESSAGE =
  'The database was lost or restored from a backup, so it is unknown whether this action ran. Check before you run it again';

export const TASK_RESTORED_MESSAGE =
  "The database was restored from a backup that was made while this task ran. If the scaffolder's database was restored too, its steps may have run twice. Check the target system";

export const REQUEST_LOST_MESSAGE =
  'The content of this request is not in the database, which was probably lost or restored from a backup. If the request was approved, check whether its actions ran. Then send it again with a new idempotency key';

/**
 * The actions of a gate that may have started before a restore, and have no record. Any action that could have started
 * early counts, whatever the policy says now: it may have given another verdict in the meantime.
 */
export function findLostActions(
  {
    gate,
    actions,
    descriptors = {},
    actionRecords = [],
    otherGates = [],
  }: Dossier,
  facts: { restoredAt: string; withoutPeople: WithoutPeople | undefined },
): ActionRecord[] {
  const { resolution, openedAt, terms } = gate;
  const wasApproved =
    resolution?.state === 'Approved' &&
    isBeforeRestore(resolution.at, facts.restoredAt);
  const wasOpen =
    terms.mode === 'PolicyThenManual' &&
    isBeforeRestore(openedAt, facts.restoredAt);
  return actions.flatMap(({ proposed, effective }, index): ActionRecord[] => {
    const { use, independent } = proposed;
    if (use === undefined) return [];
    const item = actionRecords.find(record => record.index === index);
    const lost = {
      index,
      state: 'perhapsDone',
      message: OUTCOME_LOST_MESSAGE,
    } as const;
    // Approvers can still approve an early action that was cancelled.
    const isOpen = !item || (item.isEarly && item.state === 'notDone');
    if (wasApproved && effective && isOpen) {
      const by = resolution.by.at(-1) ?? POLICY_ACTOR;
      return [{ ...lost, by, action: toAction(effective, use) }];
    }
    const mayBeEarly =
      independent === true &&
      canRunWithoutPeople(
        { ...findActionDescriptor(proposed, descriptors), use },
        facts.withoutPeople,
      ) &&
      !otherGates.some(({ indexes }) => indexes.has(index)) &&
      !getPriorMatch(gate, index);
    return wasOpen && mayBeEarly && !item
      ? [
          {
            ...lost,
            by: POLICY_ACTOR,
            isEarly: true,
            action: toAction(proposed, use),
          },
        ]
      : [];
  });
}

/** How a task ends that ran at the time of the backup. It may have failed only because it had already succeeded once. */
export function flagRestoredTask({
  state,
  message,
}: Pick<PortalResult, 'state' | 'message'>): Pick<
  PortalResult,
  'state' | 'message'
> {
  return {
    state: state === 'done' ? state : 'perhapsDone',
    message: message
      ? `${TASK_RESTORED_MESSAGE}. ${message}`
      : TASK_RESTORED_MESSAGE,
  };
}

/** Replaces the existing records of lost actions. */
export function mergeLostActions(
  actionRecords: readonly ActionRecord[] = [],
  lost: readonly ActionRecord[],
): ActionRecord[] {
  const indexes = new Set(lost.map(({ index }) => index));
  return [...actionRecords.filter(({ index }) => !indexes.has(index)), ...lost];
}

/**
 * Stands in for lost action descriptors, so that a decided gate can end and show its results. None of the actions runs.
 */
export function buildPlaceholderDescriptors({
  actions,
}: Proposal): ActionDescriptors {
  const attributes = { readOnly: false, destructive: true, idempotent: false };
  return Object.fromEntries(
    actions.map(action => [
      getDescriptorKey(action),
      { ...attributes, title: action.use ?? '', input: {} },
    ]),
  );
}

function toAction(
  { id, title, parameters: input = {} }: ProposedAction,
  use: string,
): ActionRecord['action'] {
  return { id, title, use, input, idempotent: false };
}
