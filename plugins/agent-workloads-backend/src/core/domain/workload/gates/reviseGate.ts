import { truncate } from '../../text';
import { toKubeTimestamp } from '../../time';
import type { ObservedWorkload } from '../observed';
import type { ResolvingGate, WaitingGate } from '../../gate/gateStates';
import {
  getDecisionDigest,
  pickRevisedFields,
  type RevisedFields,
} from '../../gate/revision';
import { varyDigest } from '../../gate/seenVerdicts';

/** Limits of the CRD's schema. */
const MAX_CHANGES = 6;
const MAX_CHANGE_LENGTH = 256;

/** Asks again. That also withdraws a sealed approval that hasn't resumed the run yet. */
export function reviseGate(
  { now, seals }: Pick<ObservedWorkload, 'now' | 'seals'>,
  gate: WaitingGate | ResolvingGate,
  current: RevisedFields,
  changes: readonly string[],
): WaitingGate {
  const { resolution: _resolution, ...record } = gate.record;
  const previous = getDecisionDigest(record);
  const latest = new Set([
    ...changes.map(change => truncate(change, MAX_CHANGE_LENGTH)),
    ...(record.revision?.changes ?? []),
  ]);
  const revision = seals.sealRevision(record, {
    ...current,
    number: (record.revision?.number ?? 0) + 1,
    at: toKubeTimestamp(now),
    changes: [...latest].slice(0, MAX_CHANGES),
    // The time keeps it new even if the status and the archive have both lost a revision.
    decisionDigest: varyDigest(previous, [previous, current, now.getTime()]),
  });
  const { resolution: _withdrawn, ...open } = {
    resolution: undefined,
    ...gate,
  };
  return {
    ...open,
    state: 'waiting',
    record: { ...record, ...current, revision },
    frozen: gate.frozen ?? pickRevisedFields(record),
  };
}
