import type { ArgoNode } from '../../argo/types';

/** Which suspend steps of an attempt ended while its connection was read-only. Only the archive has it, because no team can write there. */
export interface Pauses {
  /** The `toPauseKey` of each. They never become gates. */
  ended: string[];
  /** Set while the connection is read-only: the IDs of the steps that had ended before, or were gates. */
  except?: string[];
}

/** A retry can run a step again under the same ID. */
export function toPauseKey({ id, startedAt }: ArgoNode): string {
  return `${id} ${startedAt}`;
}

/**
 * Adds the steps that have ended between two reconciles in a read-only connection. Argo's times prove nothing, because
 * whoever resumes a step writes them. So a step that ends while the backend restarts for a switch counts as a gate.
 * Without `before`, the run is new to the backend, and has had no gate that anybody could bypass.
 */
export function trackPauses(
  before: Partial<Pauses> | undefined,
  now: { readOnly?: boolean; ended?: ArgoNode[]; gateIds: string[] },
): Pauses | undefined {
  const { ended = [] } = before ?? {};
  const first = before
    ? now.ended?.map(({ id }) => id).concat(now.gateIds)
    : [];
  const except = now.readOnly ? (before?.except ?? first) : undefined;
  if (!except) return ended.length > 0 ? { ended } : undefined;
  const added = (now.ended ?? []).filter(({ id }) => !except.includes(id));
  return { ended: [...new Set([...ended, ...added.map(toPauseKey)])], except };
}

export function isEndedSuspend({ type, phase }: ArgoNode): boolean {
  return type === 'Suspend' && phase !== 'Pending' && phase !== 'Running';
}
