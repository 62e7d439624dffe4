import type { PortalResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ProposedAction } from '../contract/proposal';
import { fit } from '../text';
import type { StepReport } from '../workload/resultProblems';
import { findUse, type Uses, type UsesReading } from './uses';

/** An approved action, exactly as the portal runs it. */
export interface ApprovedAction {
  id: string;
  title: string;
  use: string;
  input: Record<string, unknown>;
  idempotent: boolean;
  template?: string;
}

/** An approved action, and how far the portal is with it. */
export interface WorkItem extends PortalResult {
  place: number;
  action: ApprovedAction;
  by: string;
  /** Identifies the try that runs it. Only this try may say how it ended. */
  claim?: string;
}

/** What the portal does after one gate. */
export interface GateWork {
  nodeId: string;
  reading: UsesReading;
  /** In the order in which they run. Empty until the gate is approved. */
  items: WorkItem[];
}

/** What the portal may run with its own account. */
export interface WithoutPeople {
  actions: readonly string[];
  /** Entity refs in lower case. */
  templates: readonly string[];
}

/** What results name as their step. */
const PORTAL = 'portal';

export function approvedActions(
  runs: readonly ProposedAction[],
  uses: Uses,
): ApprovedAction[] {
  return runs.flatMap(action => {
    const { id, title, use, parameters: input = {} } = action;
    const found = findUse(action, uses);
    if (use === undefined || !found) return [];
    const { idempotent, template } = found;
    return { id, title, use, input, idempotent, ...(template && { template }) };
  });
}

/** Backstage allows the portal's account everything, so the config names what it may do. */
export function runsWithoutPeople(
  { use, template }: { use?: string; template?: string },
  listed: WithoutPeople | undefined,
): boolean {
  if (use === undefined) return true;
  if (!listed?.actions.includes(use)) return false;
  return template === undefined || listed.templates.includes(template);
}

/** The first action that has not ended. Actions run one after the other, because one may need what the last one made. */
export function currentItem(items: readonly WorkItem[]): WorkItem | undefined {
  return items.find(({ state }) =>
    ['queued', 'running', 'waiting'].includes(state),
  );
}

/** What the status says while the portal is at work. */
export function workWords(items: readonly WorkItem[]): string | undefined {
  const item = currentItem(items);
  if (!item) return undefined;
  const which =
    items.length > 1 ? ` (${item.place + 1} of ${items.length})` : '';
  const what = `“${fit(item.action.title, 120)}”${which}`;
  if (item.state === 'waiting')
    return `${what} is approved, and waits until an approver selects Continue at the gate. ${item.message}`;
  return item.state === 'running'
    ? `The portal runs ${what}`
    : `The portal starts ${what}`;
}

/** An action for people and programs. What waits when the run ends never runs. */
export function resultOf(
  { state, by, message, task, output }: WorkItem,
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

/** What the portal did, in the words of a step. Nothing before it has begun. */
export function reportOf({ nodeId, items }: GateWork): StepReport[] {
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
      step: PORTAL,
      result: { done },
      ...(perhapsDone.length > 0 && { perhapsDone }),
    },
  ];
}
