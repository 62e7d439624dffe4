import { canonicalJson } from '../digest';
import type { IndexedAction } from '../actions/actionRecords';
import type { Run } from '../run/Run';
import { buildDossier } from './dossier';
import type { OtherGate } from './sharedActions';
import { findUnreachedGate } from './unopenedGates';
import {
  getResolution,
  isApprovalFinal,
  isNodeRunning,
  type ExecutingGate,
  type ObservedGate,
} from './gateStates';

/** An approved action that must not run, because another gate did not approve it. */
export type RefusedAction = IndexedAction & { message: string };

/** What an approved gate does with its actions: nothing yet, or it starts some and records why the others never run. */
export type SharedActionsPlan =
  { waitsFor: string } | { actions: IndexedAction[]; refused: RefusedAction[] };

/**
 * Gives each action one outcome per run. It runs after the last gate that shows it, and only if all of them approved it
 * in the same form. Gates that show one proposal never depend on each other, so the earlier ones can wait.
 */
export function planSharedActions(
  { run, gates }: { run: Run; gates: readonly ObservedGate[] },
  gate: ExecutingGate,
  approved: readonly IndexedAction[],
): SharedActionsPlan {
  const unreached = findUnreachedGate(run, gate.nodeId);
  const others = gate.otherGates.map(other =>
    readOtherGate(
      other,
      gates.find(({ nodeId }) => nodeId === other.nodeId),
      gate,
    ),
  );
  const actions: IndexedAction[] = [];
  const refused: RefusedAction[] = [];
  for (const action of approved) {
    const showing = others.filter(({ indexes }) => indexes.has(action.index));
    const message = unreached
      ? `The gate ${unreached.displayName} never opened, because a step before it failed`
      : showing.map(other => other.getRefusal(action)).find(Boolean);
    const later = showing.find(({ comesLater }) => comesLater);
    if (message) refused.push({ ...action, message });
    else if (later) return { waitsFor: later.name };
    else actions.push(action);
  }
  return { actions, refused };
}

function readOtherGate(
  { name, indexes, proposal }: OtherGate,
  observed: ObservedGate | undefined,
  own: ExecutingGate,
) {
  const resolution = observed && getResolution(observed);
  const isApproved =
    observed && observed.state !== 'opening' && isApprovalFinal(observed);
  const isUndecided =
    !observed ||
    (isNodeRunning(observed) &&
      !isApproved &&
      (resolution?.state ?? 'Approved') === 'Approved');
  const dossier =
    isApproved && buildDossier({ ...observed.record, resolution }, proposal);
  return {
    name,
    indexes,
    comesLater:
      isUndecided ||
      (observed.state === 'executing' &&
        getResolutionSortKey(observed) > getResolutionSortKey(own)),
    getRefusal({ index, action }: IndexedAction): string | undefined {
      if (isUndecided) return undefined;
      if (!dossier) return `The gate ${name} did not approve it`;
      const { effective } = dossier.actions[indexes.get(index) ?? -1] ?? {};
      if (!effective) return `The gate ${name} excluded it`;
      const isSame =
        canonicalJson(effective.parameters ?? {}) ===
        canonicalJson(action.input);
      return isSame
        ? undefined
        : `The gate ${name} approved it with different parameters`;
    },
  };
}

/** A total order, so that exactly one gate is the last. */
function getResolutionSortKey({ resolution, nodeId }: ExecutingGate): string {
  return `${resolution.at} ${nodeId}`;
}
