import type {
  PortalResult,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ProposedAction } from '../contract/proposal';
import { truncate } from '../text';
import type { StepReport } from '../workload/findResultProblems';
import {
  findActionDescriptor,
  type ActionDescriptors,
  type ActionDescriptorsResult,
} from './actionDescriptors';

/** An approved action, exactly as the portal runs it. */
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
  place: number;
  action: ApprovedAction;
}

/** An approved action, and how far the portal is with it. */
export interface ActionRecord extends PortalResult, IndexedAction {
  by: string;
  /** True if the rules allowed it, and the portal queued it before people decided. */
  isEarly?: true;
  /** Identifies the try that runs it. Only this try may say how it ended. */
  claim?: string;
  /** Set if another gate of the run shows the same action, and holds its record. */
  otherGate?: string;
}

/** What the portal does after one gate. */
export interface GateActions {
  nodeId: string;
  reading: ActionDescriptorsResult;
  /** In the order in which they run. Until the gate is approved, it has only early actions. */
  items: ActionRecord[];
  /** Set if the database was restored while the gate was active. Actions may have started before then without a record. */
  restoredAt?: string;
}

/** What the portal may run with its own account. */
export interface WithoutPeople {
  actions: readonly string[];
  /** Entity refs in lower case. */
  templates: readonly string[];
}

/** What results name as their step. */
const BACKEND_STEP_NAME = 'portal';

/** Those of all actions of a proposal that the portal runs. */
export function listApprovedActions(
  actions: ReadonlyArray<{ runs?: ProposedAction }>,
  uses: ActionDescriptors,
): IndexedAction[] {
  return actions.flatMap(({ runs }, place) => {
    const found = runs && findActionDescriptor(runs, uses);
    if (runs?.use === undefined || !found) return [];
    const { id, title, use, parameters: input = {} } = runs;
    const { idempotent, template, readsUser } = found;
    const action = { id, title, use, input, idempotent };
    return {
      place,
      action: {
        ...action,
        ...(template && { template }),
        ...(readsUser && { readsUser }),
      },
    };
  });
}

/** The early actions that ran, or still may. Nobody can take them back. */
export function listStartedEarlyActions(
  items: readonly ActionRecord[] = [],
): ActionRecord[] {
  return items.filter(({ isEarly, state }) => isEarly && state !== 'notDone');
}

/** True if the portal has queued what the outcome of the gate approves. */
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

/** Says what a gate without an approval has not prevented. Undefined if no action began. */
export function describeEarlyActions(
  items: readonly ActionRecord[] = [],
): string | undefined {
  const { length } = listStartedEarlyActions(items).filter(
    ({ state }) => state !== 'queued' && state !== 'waiting',
  );
  if (length === 0) return undefined;
  const what = length === 1 ? '1 action' : `${length} actions`;
  return `The portal had already started ${what} that the rules allow`;
}

/** Backstage allows the portal's account everything, so the config names what it may do. */
export function canRunWithoutPeople(
  {
    use,
    template,
    readsUser,
  }: Partial<Pick<ApprovedAction, 'use' | 'template' | 'readsUser'>>,
  listed: WithoutPeople | undefined,
): boolean {
  if (use === undefined) return true;
  if (readsUser || !listed?.actions.includes(use)) return false;
  return template === undefined || listed.templates.includes(template);
}

/**
 * The first action that has not ended. Actions run one after the other, because one may need what the last one made.
 * An early action needs no other one, so it passes one that waits.
 */
export function findCurrentAction(
  items: readonly ActionRecord[],
): ActionRecord | undefined {
  return (
    items.find(item => item.isEarly && isQueuedOrRunning(item)) ??
    items.find(item => isQueuedOrRunning(item) || item.state === 'waiting')
  );
}

/** True if the action goes on without people. */
export function isQueuedOrRunning({ state }: ActionRecord): boolean {
  return state === 'queued' || state === 'running';
}

/** Why the actions after this one must wait. They may need what it should have made, and only a person knows. */
export function findFollowUpBlocker(
  { action }: IndexedAction,
  { state, message }: Pick<PortalResult, 'state' | 'message'>,
): string | undefined {
  const title = `“${truncate(action.title, 120)}”`;
  if (state === 'failed') return `${title} failed before it`;
  if (state === 'perhapsDone') return `Nobody knows whether ${title} ran`;
  return state === 'waiting' ? message : undefined;
}

/** What the status says while the portal is at work. */
export function describeActionProgress(
  items: readonly ActionRecord[],
): string | undefined {
  const item = findCurrentAction(items);
  if (!item) return undefined;
  const which =
    items.length > 1 ? ` (${items.indexOf(item) + 1} of ${items.length})` : '';
  const what = `“${truncate(item.action.title, 120)}”${which}`;
  if (item.state === 'waiting')
    return `${what} is approved, and waits until an approver selects Continue at the gate. ${item.message}`;
  return item.state === 'running'
    ? `The portal runs ${what}`
    : `The portal starts ${what}`;
}

/** An action for people and programs. What waits when the run ends never runs. */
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

/** What the portal did, in the words of a step. Nothing before it has begun. */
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
