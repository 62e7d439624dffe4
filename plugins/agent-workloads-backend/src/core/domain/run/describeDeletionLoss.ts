import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveSpec } from '../argo/effectiveSpec';
import type { Workflow } from '../argo/types';
import { readLocation } from './artifactLocation';
import type { RunArtifact } from './RunArtifact';
import { getLastTry, isLogArtifact } from './stepLog';

/** Says which logs and files vanish with a Workflow. `files` are those that the backend may read. */
export function describeDeletionLoss(
  workflow: Workflow,
  steps: readonly NodeView[],
  files: { bucket: string | undefined; artifacts: readonly RunArtifact[] },
): string[] {
  const spec = { ...workflow.spec, ...getEffectiveSpec(workflow) };
  const repository = workflow.status?.artifactRepositoryRef?.artifactRepository;
  const stored = new Set(
    files.artifacts.filter(isLogArtifact).map(({ nodeId }) => nodeId),
  );
  const pods = steps.filter(
    step =>
      step.type === 'Pod' &&
      !stored.has(step.id) &&
      !stored.has(getLastTry(step).id),
  );
  // A step that never ran has no exit code.
  const ended = pods.filter(({ exitCode }) => exitCode !== undefined);
  const willStore =
    stored.size > 0 ||
    (ended.length === 0 &&
      Boolean(spec.archiveLogs ?? repository?.archiveLogs) &&
      readLocation(repository)?.bucket === files.bucket);
  const { length: lost } = pods.filter(
    ({ phase, exitCode }) =>
      exitCode !== undefined || (phase === 'Running' && !willStore),
  );
  const cause =
    files.bucket === undefined
      ? 'Backstage reads no bucket for this namespace'
      : "Argo doesn't store logs where Backstage can read them";
  const collectsFiles = [
    spec,
    ...Object.values(workflow.status?.nodes ?? {}).flatMap(
      ({ outputs }) => outputs?.artifacts ?? [],
    ),
  ].some(({ artifactGC }) => artifactGC?.strategy === 'OnWorkflowDeletion');
  return [
    lost > 0 &&
      `${
        lost === 1 ? 'The log of 1 step' : `The logs of ${lost} steps`
      } won't be in History, because ${cause}. Download what you need first.`,
    collectsFiles &&
      "Argo deletes stored files and logs with the run, because of its template's artifactGC.",
  ].filter(text => text !== false);
}
