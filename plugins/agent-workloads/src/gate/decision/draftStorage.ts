import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  setStoredItem,
  listStoredKeys,
  getStoredItem,
} from '../../shared/browserStorage';
import { type Draft, toDraft } from './selection';

const KEY_PREFIX = 'agent-workloads.gate/';
const MAX_DRAFTS = 30;
const MAX_AGE_MS = 14 * 24 * 60 * 60 * 1000;
/** The time of drafts that are not readable. */
const EPOCH = new Date(0).toISOString();

/**
 * The localStorage key of a user's draft at a gate. Each draft has its own key,
 * so that tabs don't overwrite each other. Backstage's `storageApi` isn't used
 * because it doesn't separate users, and may send every keystroke to the
 * backend.
 */
export function getDraftKey(
  user: string,
  { uid }: Pick<WorkloadDetail, 'uid'>,
  { workflowUid, nodeId }: Pick<GateView, 'workflowUid' | 'nodeId'>,
): string {
  const parts = [user, uid, workflowUid, nodeId];
  return KEY_PREFIX + parts.map(encodeURIComponent).join('/');
}

/** A draft, and when it changed last. Undefined if there is none, or if this version of the page can't read it. */
export function parseDraft(
  text = '',
): { draft: Draft; at: string } | undefined {
  try {
    const { at, comment = '', ...selection } = JSON.parse(text);
    const draft = { ...toDraft(selection), comment: String(comment) };
    return { at: new Date(at).toISOString(), draft };
  } catch {
    return undefined;
  }
}

export function saveDraft(name: string, draft: Draft): void {
  const text = JSON.stringify({
    at: new Date(),
    comment: draft.comment,
    excluded: [...draft.excluded],
    edited: Object.fromEntries(draft.edited),
    answers: Object.fromEntries(draft.answers),
  });
  setStoredItem(name, text);
  const oldest = Date.now() - MAX_AGE_MS;
  listDrafts()
    .filter(({ at }, rank) => rank >= MAX_DRAFTS || Date.parse(at) < oldest)
    .forEach(old => setStoredItem(old.name, undefined));
}

/** When the draft with this name changed last, or else the last one of the same person for an earlier attempt. */
export function findDraft(
  name: string,
): { at: string; isEarlier: boolean } | undefined {
  const own = parseDraft(getStoredItem(name));
  if (own) return { at: own.at, isEarlier: false };
  const earlier = listEarlierDrafts(name).find(({ at }) => at !== EPOCH);
  return earlier && { at: earlier.at, isEarlier: true };
}

export function deleteDraft(name: string): void {
  deleteEarlierDrafts(name);
  setStoredItem(name, undefined);
}

export function deleteEarlierDrafts(name: string): void {
  listEarlierDrafts(name).forEach(one => setStoredItem(one.name, undefined));
}

/** Drafts of the same person for earlier runs of the workload. A run can wait at several gates. */
function listEarlierDrafts(name: string) {
  const [, workload = '', run = ''] = /^(.*\/)(.*\/)/.exec(name) ?? [];
  return listDrafts().filter(
    one =>
      one.name.startsWith(workload) && !one.name.startsWith(workload + run),
  );
}

/** Newest first. */
function listDrafts(): ReadonlyArray<{ name: string; at: string }> {
  return listStoredKeys(KEY_PREFIX)
    .map(name => ({
      name,
      at: parseDraft(getStoredItem(name))?.at ?? EPOCH,
    }))
    .sort((one, other) => Date.parse(other.at) - Date.parse(one.at));
}
