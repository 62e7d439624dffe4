import { isSafeKey } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** An artifact that the backend may read: in the run's own folder, or where a connected namespace allows it. */
export interface RunArtifact {
  nodeId: string;
  step: string;
  artifact: string;
  key: string;
  /** True if the artifact has the name of a log, and the run has no such container. */
  isOwn?: true;
  /** True if it is part of a request, and so is stored by the backend instead of in S3. */
  inPortal?: true;
  /** True if it is a `gcs` artifact. A bucket of the same name in another service has other files. */
  inCloudStorage?: true;
  /** True in a connected namespace, where names such as `proposal` have no meaning. */
  isPlain?: true;
  /** True if Argo packed it, although its key doesn't say so. Absent in older records. */
  isPacked?: true;
}

/** An artifact that the backend can only name. */
export interface UnreadArtifact extends Pick<
  RunArtifact,
  'nodeId' | 'step' | 'artifact'
> {
  reason: 'elsewhere' | 'notStored' | 'overwritten';
  /** Where it is, and why the backend doesn't read it. Absent in older records. */
  problem?: string;
  isLog?: true;
}

/** True if an artifact has one of the names that mean something to the backend. */
export function hasRole(
  { artifact, isPlain }: RunArtifact,
  name: string,
): boolean {
  return artifact === name && !isPlain;
}

export function hasArchiveExtension(key: string): boolean {
  return /\.(tgz|tar\.gz)$/i.test(key);
}

/** True if the backend may read the key. Only a connected namespace can allow a whole bucket. */
export function isInFolder(
  { key, isPlain }: Pick<RunArtifact, 'key' | 'isPlain'>,
  prefix: string,
): boolean {
  return isPlain && prefix === ''
    ? isSafeKey(`_/${key}`, '_/')
    : isSafeKey(key, prefix);
}
