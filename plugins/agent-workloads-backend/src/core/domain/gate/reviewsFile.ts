import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readSelection } from './selection';
import type { Proposal } from '../contract/proposal';
import { MAX_FILE_BYTES } from '../contract/runFiles';
import { canonicalJson } from '../digest';

export const REVIEWS_MOUNT = 'reviews';
/** The steps put comments into a variable, which Linux limits to 128 KiB. */
const MAX_COMMENT_BYTES = 48 * 1024;

/** A gate of an earlier attempt, with only its sealed decisions. */
export interface Review {
  gate: WorkloadGate;
  proposal: Proposal | undefined;
}

export interface ReviewedDiff {
  sha256?: string;
  /** In Base64. Missing if the diff is too large, gone or changed. */
  gzip?: string;
  /** False if the objective or a parameter has changed since. */
  isSameRequest: boolean;
}

/** The content of `in/reviews.json`. Only the steps of Change a component read it. */
export interface Reviews {
  /** Oldest first. */
  comments: string[];
  /** The parameters that approvers changed, by action id. */
  edited: Record<string, Record<string, unknown>>;
  /** Sentences that name what is missing. */
  gaps: string[];
  approved?: ReviewedDiff;
  /** Set if a diff was sent back after the last approval. */
  sentBack?: ReviewedDiff;
}

/** `reviews` are oldest first, and a later edit of a parameter wins. */
export function mergeReviews(reviews: readonly Review[]): Reviews {
  const edited = new Map<string, Record<string, unknown>>();
  for (const { gate, proposal } of reviews) {
    const decision = gate.resolution?.selection
      ? gate.resolution
      : gate.decisions?.at(-1);
    const edits = readSelection(decision ?? {}).edited ?? {};
    for (const [id, parameters] of Object.entries(edits)) {
      const proposed = proposal?.actions.find(action => action.id === id);
      // An edit also repeats the untouched parameters, which would undo a later correction. It omits cleared ones.
      const changed = Object.keys({ ...proposed?.parameters, ...parameters })
        .filter(
          name =>
            canonicalJson({ value: parameters[name] }) !==
            canonicalJson({ value: proposed?.parameters?.[name] }),
        )
        .map(name => [name, parameters[name] ?? '']);
      edited.set(id, { ...edited.get(id), ...Object.fromEntries(changed) });
    }
  }
  const all = reviews
    .flatMap(({ gate }) => gate.decisions ?? [])
    .flatMap(({ comment }) => comment || []);
  const comments = [...all];
  while (Buffer.byteLength(comments.join('')) > MAX_COMMENT_BYTES)
    comments.shift();
  return {
    comments,
    edited: Object.fromEntries(edited),
    gaps:
      comments.length < all.length
        ? [
            `Only the last ${comments.length} of ${all.length} earlier comments were passed on.`,
          ]
        : [],
  };
}

export function fitIntoConfigMap(reviews: Reviews): Reviews {
  const fitted = { ...reviews };
  for (const name of ['sentBack', 'approved'] as const) {
    const diff = fitted[name];
    if (diff && Buffer.byteLength(JSON.stringify(fitted)) > MAX_FILE_BYTES)
      fitted[name] = { ...diff, gzip: undefined };
  }
  return fitted;
}
