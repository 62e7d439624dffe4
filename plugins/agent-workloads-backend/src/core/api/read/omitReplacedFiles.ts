import type { RunArtifact, UnreadArtifact } from '../../domain/run/RunArtifact';
import { isLogArtifact } from '../../domain/run/stepLog';
import type { AttemptRecord } from '../../storage/history/records';

/** A step that runs again writes to the same keys, so the earlier attempt can only name its files. */
export function omitReplacedFiles({
  artifacts,
  trace,
  replacedSteps,
}: AttemptRecord): Pick<AttemptRecord, 'artifacts' | 'trace'> {
  if (!replacedSteps || !trace) return { artifacts, trace };
  const isReplaced = ({ nodeId }: RunArtifact) =>
    Object.hasOwn(replacedSteps, nodeId);
  const named = artifacts
    .filter(stored => isReplaced(stored) && !isLogArtifact(stored))
    .map(({ nodeId, step, artifact }): UnreadArtifact => ({
      nodeId,
      step,
      artifact,
      reason: 'elsewhere',
      problem:
        'The step was retried, and its next try writes to the same place.',
    }));
  return {
    artifacts: artifacts.filter(stored => !isReplaced(stored)),
    trace: { ...trace, unreadArtifacts: [...trace.unreadArtifacts, ...named] },
  };
}
