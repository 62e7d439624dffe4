import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { keepText, keptNames, keptText } from '../../shared/keptTexts';
import { type Draft, draftOf } from './selection';

const START = 'agent-workloads.gate/';
const MAX_DRAFTS = 30;
const MAX_AGE_MS = 14 * 24 * 60 * 60 * 1000;
/** The time of drafts that are not readable. */
const NEVER = new Date(0).toISOString();

/**
 * Where the browser keeps the draft of a person at a gate. Each draft has its own name, so that tabs don't overwrite each
 * other. Backstage's `storageApi` doesn't tell persons apart, and can send each key press to the backend.
 */
export function draftName(
  user: string,
  { uid }: Pick<WorkloadDetail, 'uid'>,
  { workflowUid, nodeId }: Pick<GateView, 'workflowUid' | 'nodeId'>,
): string {
  const parts = [user, uid, workflowUid, nodeId];
  return START + parts.map(encodeURIComponent).join('/');
}

/** A draft, and when it changed last. Undefined if there is none, or if this version of the page can't read it. */
export function readDraft(text = ''): { draft: Draft; at: string } | undefined {
  try {
    const { at, comment = '', ...selection } = JSON.parse(text);
    const draft = { ...draftOf(selection), comment: String(comment) };
    return { at: new Date(at).toISOString(), draft };
  } catch {
    return undefined;
  }
}

export function keepDraft(name: string, draft: Draft): void {
  const text = JSON.stringify({
    at: new Date(),
    comment: draft.comment,
    excluded: [...draft.excluded],
    edited: Object.fromEntries(draft.edited),
    answers: Object.fromEntries(draft.answers),
  });
  keepText(name, text);
  const oldest = Date.now() - MAX_AGE_MS;
  allDrafts()
    .filter(({ at }, rank) => rank >= MAX_DRAFTS || Date.parse(at) < oldest)
    .forEach(old => keepText(old.name, undefined));
}

/** When the draft with this name changed last, or else the last one of the same person for an earlier attempt. */
export function findDraft(
  name: string,
): { at: string; isEarlier: boolean } | undefined {
  const own = readDraft(keptText(name));
  if (own) return { at: own.at, isEarlier: false };
  const earlier = earlierDrafts(name).find(({ at }) => at !== NEVER);
  return earlier && { at: earlier.at, isEarlier: true };
}

export function dropDraft(name: string): void {
  dropEarlierDrafts(name);
  keepText(name, undefined);
}

export function dropEarlierDrafts(name: string): void {
  earlierDrafts(name).forEach(one => keepText(one.name, undefined));
}

/** Drafts of the same person for earlier runs of the workload. A run can wait at several gates. */
function earlierDrafts(name: string) {
  const [, workload = '', run = ''] = /^(.*\/)(.*\/)/.exec(name) ?? [];
  return allDrafts().filter(
    one =>
      one.name.startsWith(workload) && !one.name.startsWith(workload + run),
  );
}

/** Newest first. */
function allDrafts(): ReadonlyArray<{ name: string; at: string }> {
  return keptNames(START)
    .map(name => ({
      name,
      at: readDraft(keptText(name))?.at ?? NEVER,
    }))
    .sort((one, other) => Date.parse(other.at) - Date.parse(one.at));
}
