/** An artifact of a run. Objects outside the run's own prefix never count. */
export interface RunArtifact {
  nodeId: string;
  step: string;
  artifact: string;
  key: string;
  /** True if the artifact has the name of a log, and the run has no such container. */
  isOwn?: true;
  /** True if it is part of a request, and so is stored by the backend instead of in S3. */
  inPortal?: true;
}
