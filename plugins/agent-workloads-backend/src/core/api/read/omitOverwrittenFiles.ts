import type { UnreadArtifact } from '../../domain/run/RunArtifact';
import { isLogArtifact } from '../../domain/run/stepLog';
import type { History } from '../../storage/history/History';
import type { AttemptSnapshot } from './AttemptReader';

/** Their records are large, and the next run of a job usually writes all the same files. */
const MAX_LATER_RUNS = 5;

/**
 * Only names the files that a later Workflow of the same name has overwritten. The controller avoids such names, but a
 * team can submit one, and releases up to 0.8.0 did.
 */
export async function omitOverwrittenFiles(
  history: History,
  attempt: AttemptSnapshot,
): Promise<AttemptSnapshot> {
  const { kind, files, view, resource, workloadUid } = attempt;
  const { archived, workflowName, startedAt } = view;
  if (!archived || !kind?.usesConnection || !workflowName || !startedAt)
    return attempt;
  if (!files?.trace || files.artifacts.length === 0) return attempt;
  const others = await history.listByWorkflowName(
    { ...resource, workloadUid, workflowName },
    { createdSince: startedAt, limit: MAX_LATER_RUNS },
  );
  const keys = new Set(
    others
      .filter(other => other.workflow?.uid !== view.workflowUid)
      .filter(other => other.bucket === files.bucket)
      .flatMap(({ artifacts }) => artifacts.map(({ key }) => key)),
  );
  const overwritten = files.artifacts
    .filter(({ key }) => keys.has(key))
    .map((stored): UnreadArtifact => ({
      nodeId: stored.nodeId,
      step: stored.step,
      artifact: stored.artifact,
      reason: 'overwritten',
      ...(isLogArtifact(stored) && { isLog: true }),
    }));
  const unreadArtifacts = [...files.trace.unreadArtifacts, ...overwritten];
  return {
    ...attempt,
    files: {
      ...files,
      artifacts: files.artifacts.filter(({ key }) => !keys.has(key)),
      trace: { ...files.trace, unreadArtifacts },
    },
  };
}
