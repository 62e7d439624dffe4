import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import type { Workflow } from '../../argo/types';
import { computeDigest } from '../../digest';
import { parseJson } from '../../parseJson';
import { isAwaitingStart } from '../start/suspension';
import { listRunCalls } from './listRunCalls';

/*
 * Argo copies the templates that a run refers to into its status while it validates the run, and executes those copies.
 * It doesn't validate a run that `parallelism` has postponed, and it skips most hooks and all computed names. It reads
 * those templates only when a step reaches them, so an edit would change what was approved. Before a gate of a launched
 * run opens, the backend therefore adds the copies that are missing.
 */

/** Has the digest of each copy that the backend added. The copy itself has no stable digest, because Argo reformats it. */
const COPIES_ANNOTATION = 'agent-workloads.io/template-copies';

export interface MissingCopies {
  /** A JSON Patch that adds them. Absent if none is missing. */
  patch?: object[];
  /** Set at a start gate if Argo has stored no copy at all, and the backend can't make one of them. */
  problem?: string;
  hasCopies: boolean;
}

export function findMissingCopies(
  workflow: Workflow,
  lookup: TemplateLookup,
): MissingCopies {
  const stored = workflow.status?.storedTemplates ?? {};
  const hasCopies = Object.keys(stored).length > 0;
  const { unread, unstored } = listRunCalls(workflow, lookup);
  const [missing] = hasCopies || !isAwaitingStart(workflow) ? [] : unread;
  if (missing) {
    const advice = missing.clusterScope
      ? `ClusterWorkflowTemplate ${missing.name}, and the backend can't read it. Stop the run, and run it again when Argo has room for it`
      : `WorkflowTemplate ${missing.name}, which doesn't exist or lacks the called template. Correct that, or stop the run`;
    return {
      hasCopies,
      problem: `Argo postponed the run, so it stored no copy of the ${advice}`,
    };
  }
  const added = Object.entries(unstored).map(([key, template]) => [
    key,
    computeDigest(template),
  ]);
  if (added.length === 0) return { hasCopies };
  const digests = {
    ...readCopyDigests(workflow),
    ...Object.fromEntries(added),
  };
  const { resourceVersion } = workflow.metadata;
  return {
    hasCopies,
    patch: [
      { op: 'test', path: '/metadata/resourceVersion', value: resourceVersion },
      {
        op: 'add',
        path: `/metadata/annotations/${COPIES_ANNOTATION.replace('/', '~1')}`,
        value: JSON.stringify(digests),
      },
      {
        op: 'add',
        path: '/status/storedTemplates',
        value: { ...stored, ...unstored },
      },
    ],
  };
}

/** The digests of the copies that the backend added, by their keys in `status.storedTemplates`. */
export function readCopyDigests({
  metadata,
}: Pick<Workflow, 'metadata'>): Record<string, unknown> {
  return Object(parseJson(metadata.annotations?.[COPIES_ANNOTATION]));
}
