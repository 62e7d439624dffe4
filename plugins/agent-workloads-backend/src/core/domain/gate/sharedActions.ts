import type { Proposal, ProposedAction } from '../contract/proposal';
import { computeDigest } from '../digest';
import type { ActionRecord } from '../actions/actionRecords';

/** Another gate of the run that shows some of a gate's actions with `use`, or that will show them when it opens. */
export interface OtherGate {
  nodeId: string;
  name: string;
  /** With the defaults that approvers see there. */
  proposal: Proposal;
  /** Maps the index of a shared action in this gate's proposal to its index in the other one. */
  indexes: ReadonlyMap<number, number>;
  items: readonly ActionRecord[];
}

/** Finds the actions with `use` that both proposals contain. Compares what the agent wrote, because defaults can change between gates. `kind` doesn't change what runs. */
export function mapSharedActionIndexes(
  own: Proposal,
  other: Proposal,
): Map<number, number> {
  const getIdentity = ({ id, use, parameters = {} }: ProposedAction) =>
    computeDigest([id, use, parameters]);
  const otherIndexes = new Map(
    other.actions.flatMap((action, index) =>
      action.use === undefined ? [] : [[getIdentity(action), index]],
    ),
  );
  return new Map(
    own.actions.flatMap((action, index) => {
      const found = action.use && otherIndexes.get(getIdentity(action));
      return typeof found === 'number' ? [[index, found]] : [];
    }),
  );
}

/** Adds what other gates have recorded for the same actions, so that every gate shows the one result. */
export function mergeSharedActionRecords(
  own: readonly ActionRecord[],
  others: readonly OtherGate[],
): ActionRecord[] {
  // A cancelled early action is not an outcome: approvers can still approve the action.
  const isOutcome = ({ isEarly, state }: ActionRecord) =>
    !isEarly || state !== 'notDone';
  const known = new Set(own.filter(isOutcome).map(({ index }) => index));
  const shared: ActionRecord[] = [];
  for (const { name, indexes, items } of others) {
    const byIndex = new Map(
      items.filter(isOutcome).map(item => [item.index, item]),
    );
    for (const [index, otherIndex] of indexes) {
      const item = byIndex.get(otherIndex);
      if (!item || known.has(index)) continue;
      known.add(index);
      shared.push({ ...item, index, otherGate: name });
    }
  }
  return [...shared, ...own];
}
