/** An artifact of a run. Objects outside the run's own prefix never count. */
export interface RunArtifact {
  nodeId: string;
  step: string;
  artifact: string;
  key: string;
  /** True if the artifact has the name of a log, and the run has no such container. */
  isOwn?: true;
  /** True if the portal holds it, and not the object store: it is a part of a request. */
  inPortal?: true;
}
