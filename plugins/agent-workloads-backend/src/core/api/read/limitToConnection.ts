import type { Connection } from '../../domain/pipeline/connected/Connection';
import { formatLocation } from '../../domain/run/artifactLocation';
import { buildArgoUrl } from '../../domain/run/buildArgoUrl';
import { isCloudStorage } from '../../domain/run/cloudStorage';
import {
  isInFolder,
  type RunArtifact,
  type UnreadArtifact,
} from '../../domain/run/RunArtifact';
import { isLogArtifact } from '../../domain/run/stepLog';
import type { AttemptSnapshot } from './AttemptReader';

/** Applies the current config to a run of a connected namespace. It may allow less than when the run was archived. */
export function limitToConnection(
  attempt: AttemptSnapshot,
  connection: Connection | undefined,
): AttemptSnapshot {
  const { kind, files, view } = attempt;
  if (!kind?.usesConnection || !files?.trace) return attempt;
  const { bucket, prefix = '', endpoint } = connection?.artifacts ?? {};
  const isAllowed = (artifact: RunArtifact) =>
    bucket !== undefined &&
    bucket === files.bucket &&
    (!artifact.inCloudStorage || isCloudStorage(endpoint)) &&
    isInFolder(artifact, prefix);
  const withdrawn = files.artifacts
    .filter(artifact => !isAllowed(artifact))
    .map((stored): UnreadArtifact => ({
      nodeId: stored.nodeId,
      step: stored.step,
      artifact: stored.artifact,
      reason: 'elsewhere',
      problem: `It is stored at ${formatLocation({
        store: stored.inCloudStorage ? 'gcs' : 's3',
        bucket: files.bucket,
        key: stored.key,
      })}, which ${
        connection
          ? "the connection's artifacts setting no longer includes"
          : "Backstage doesn't read, because the namespace is no longer connected"
      }.`,
      ...(isLogArtifact(stored) && { isLog: true }),
    }));
  return {
    ...attempt,
    files: {
      bucket,
      prefix,
      artifacts: files.artifacts.filter(isAllowed),
      trace: {
        ...files.trace,
        unreadArtifacts: [...files.trace.unreadArtifacts, ...withdrawn],
      },
      argoUrl: buildArgoUrl(connection, view.workflowName),
    },
  };
}
