import type {
  PortalResult,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ProposedAction } from '../contract/proposal';
import { truncate } from '../text';
import type { StepReport } from '../contract/result';
import {
  findActionDescriptor,
  type ActionDescriptors,
  type ActionDescriptorsResult,
} from './actionDescriptors';

/** An approved action, exactly as the action runner runs it. */
export interface ApprovedAction {
  id: string;
  title: string;
  use: string;
  input: Record<string, unknown>;
  idempotent: boolean;
  template?: string;
  readsUser?: boolean;
}

/** An approved action with its index in the proposal. */
export interface IndexedAction {
  index: number;
  action: ApprovedAction;
}

/** An approved action and its execution state. */
export interface ActionRecord extends PortalResult, IndexedAction {
  by: string;
  /** True if the policy allowed it, and it was queued before approvers decided. */
  isEarly?: true;
  /** Identifies the try that is running it. Only that try may record the result. */
  claim?: string;
  /** Set if another gate of the run shows the same action, and holds its record. */
  otherGate?: string;
}

/** The actions that the action runner executes for one gate. */
export interface GateActions {
  nodeId: string;
  descriptorResult: ActionDescriptorsResult;
  /** In the order in which they run. Until the gate is approved, it has only early actions. */
  items: ActionRecord[];
  /** Set if the database was restored while the gate was active. Actions may have started before then without a record. */
  restoredAt?: string;
}

/** What the action runner may run with the backend's service credentials. */
export interface WithoutPeople {
  actions: readonly string[];
  /** Entity refs in lower case. */
  templates: readonly string[];
}

/** The step name in the action runner's results. */
const BACKEND_STEP_NAME = 'portal';

/** The actions of a proposal that the action runner executes. */
export function listApprovedActions(
  actions: ReadonlyArray<{ effective?: ProposedAction }>,
  descriptors: ActionDescriptors,
): IndexedAction[] {
  return actions.flatMap(({ effective }, index) => {
    const descriptor =
      effective && findActionDescriptor(effective, descriptors);
    if (effective?.use === undefined || !descriptor) return [];
    const { id, title, use, parameters: input = {} } = effective;
    const { idempotent, template, readsUser } = descriptor;
    const action = { id, title, use, input, idempotent };
    return {
      index,
      action: {
        ...action,
        ...(template && { template }),
        ...(readsUser && { readsUser }),
      },
    };
  });
}

/** The early actions that ran, or still may. They can't be undone. */
export function listStartedEarlyActions(
  items: readonly ActionRecord[] = [],
): ActionRecord[] {
  return items.filter(({ isEarly, state }) => isEarly && state !== 'notDone');
}

/** True if the actions that the gate's outcome approves have been queued. */
export function hasQueuedApprovedActions(
  items: readonly ActionRecord[],
): boolean {
  return items.some(({ isEarly, otherGate }) => !isEarly && !otherGate);
}

/** True if an approver has excluded or edited the action. */
export function isChangedBySelection(
  { excluded = [], edited = {} }: Selection,
  { action: { id } }: IndexedAction,
): boolean {
  return excluded.includes(id) || Object.hasOwn(edited, id);
}

/** Describes the early actions that started at a gate that was not approved. Undefined if there are none. */
export function describeEarlyActions(
  items: readonly ActionRecord[] = [],
): string | undefined {
  const { length } = listStartedEarlyActions(items).filter(
    ({ state }) => state !== 'queued' && state !== 'waiting',
  );
  if (length === 0) return undefined;
  const what = length === 1 ? '1 action' : `${length} actions`;
  return `Backstage had already started ${what} that the policy allows`;
}

/** Backstage lets the backend's service credentials do everything, so the config lists what they may run. */
export function canRunWithoutPeople(
  {
    use,
    template,
    readsUser,
  }: Partial<Pick<ApprovedAction, 'use' | 'template' | 'readsUser'>>,
  allowlist: WithoutPeople | undefined,
): boolean {
  if (use === undefined) return true;
  if (readsUser || !allowlist?.actions.includes(use)) return false;
  return template === undefined || allowlist.templates.includes(template);
}

/**
 * The first action that has not ended. Actions run sequentially, because one may depend on the previous one. An early
 * action is independent, so it overtakes one that is waiting.
 */
export function findCurrentAction(
  items: readonly ActionRecord[],
): ActionRecord | undefined {
  return (
    items.find(item => item.isEarly && isQueuedOrRunning(item)) ??
    items.find(item => isQueuedOrRunning(item) || item.state === 'waiting')
  );
}

/** True if the action progresses without user input. */
export function isQueuedOrRunning({ state }: ActionRecord): boolean {
  return state === 'queued' || state === 'running';
}

/** Why the actions after this one must wait. They may depend on its result, which only an approver can judge. */
export function findFollowUpBlocker(
  { action }: IndexedAction,
  { state, message }: Pick<PortalResult, 'state' | 'message'>,
): string | undefined {
  const title = `“${truncate(action.title, 120)}”`;
  if (state === 'failed') return `${title} failed before it`;
  if (state === 'perhapsDone') return `It's unknown whether ${title} ran`;
  return state === 'waiting' ? message : undefined;
}

/** The status message while actions are being executed. */
export function describeActionProgress(
  items: readonly ActionRecord[],
): string | undefined {
  const item = findCurrentAction(items);
  if (!item) return undefined;
  const position =
    items.length > 1 ? ` (${items.indexOf(item) + 1} of ${items.length})` : '';
  const label = `“${truncate(item.action.title, 120)}”${position}`;
  if (item.state === 'waiting')
    return `${label} is approved, but paused until an approver selects Continue. ${item.message}`;
  return item.state === 'running' ? `Running ${label}` : `Starting ${label}`;
}

/** The API view of an action. One that is still queued or waiting when the run ends never runs. */
export function toPortalResult(
  { state, by, message, task, output }: ActionRecord,
  { isEnded }: { isEnded: boolean },
): PortalResult {
  if (isEnded && (state === 'queued' || state === 'waiting'))
    return { state: 'notDone' };
  return {
    state,
    ...(state !== 'waiting' && state !== 'notDone' && { by }),
    ...(message !== undefined && { message }),
    ...(task !== undefined && { task }),
    ...(output !== undefined && { output }),
  };
}

/** How the actions ended, for the files that steps read. */
export function buildActionResultsField(items: readonly ActionRecord[] = []) {
  const portal = items.map(({ action, state, task }) => ({
    id: action.id,
    state,
    ...(task && { task }),
  }));
  return portal.length > 0 ? { portal } : {};
}

/** The action runner's results as a step report. Empty before it has started. */
export function toStepReports({
  nodeId,
  items,
}: Pick<GateActions, 'nodeId' | 'items'>): StepReport[] {
  if (items.length === 0) return [];
  const done = items
    .filter(({ state }) => state === 'done' || state === 'failed')
    .map(({ action: { id }, state, message }) => ({
      id,
      ok: state === 'done',
      ...(message !== undefined && { message }),
    }));
  const perhapsDone = items
    .filter(({ state }) => state === 'perhapsDone' || state === 'running')
    .map(({ action }) => action.id);
  return [
    {
      nodeId,
      step: BACKEND_STEP_NAME,
      result: { done },
      ...(perhapsDone.length > 0 && { perhapsDone }),
    },
  ];
}

/** Name of the policy in `by`. */
export const POLICY_ACTOR = 'policy';
