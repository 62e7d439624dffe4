import type { ArtifactView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AttemptSnapshot } from '../read/AttemptReader';

const SHARED_KEY =
  "Its key doesn't name this run, so a later run may have replaced it.";

/** Argo records no checksum, so nothing says which run wrote to a fixed key last. */
export function noteSharedKeys(
  views: readonly ArtifactView[],
  { kind, files, view: { workflowName, workflowUid } }: AttemptSnapshot,
): ArtifactView[] {
  const isOwn = (key: string) =>
    [workflowName, workflowUid].some(id => id && key.includes(id));
  const shared = new Set(
    (kind?.usesConnection && files ? files.artifacts : [])
      .filter(({ key }) => !isOwn(key))
      .map(({ nodeId, artifact }) => `${nodeId}/${artifact}`),
  );
  return views.map(view =>
    shared.has(`${view.nodeId}/${view.artifact}`)
      ? { ...view, note: view.note ?? SHARED_KEY }
      : view,
  );
}
