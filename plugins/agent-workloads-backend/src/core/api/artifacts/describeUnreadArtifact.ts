import type { UnreadArtifact } from '../../domain/run/RunArtifact';

export const NOT_IN_BUCKET =
  "It isn't in the S3 bucket. The step didn't write it, or it was deleted, for example by Argo's artifact garbage collection.";
export const CHANGED =
  "It was changed after the step stored it, so it isn't shown.";
export const OVERWRITTEN =
  "A later Workflow with the same name has overwritten it. To prevent that, put {{workflow.uid}} into the keyFormat of the namespace's artifact repository.";

/** Names an artifact that the backend can't show. `runUrl` is the run's page in Argo's UI. */
export function describeUnreadArtifact(
  { nodeId, step, artifact, reason, problem }: UnreadArtifact,
  runUrl: string | undefined,
): Omit<UnreadArtifact, 'reason'> & { problem: string; argoUrl?: string } {
  if (reason === 'notStored')
    return { nodeId, step, artifact, problem: "The step didn't write it." };
  if (reason === 'overwritten')
    return { nodeId, step, artifact, problem: OVERWRITTEN };
  return {
    nodeId,
    step,
    artifact,
    problem:
      problem ??
      'It is stored outside the bucket and prefix that Backstage may read.',
    ...(runUrl && { argoUrl: `${runUrl}?${new URLSearchParams({ nodeId })}` }),
  };
}
