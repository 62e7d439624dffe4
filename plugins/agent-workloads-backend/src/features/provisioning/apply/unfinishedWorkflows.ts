import { ConflictError } from '@backstage/errors';
import type { Workflow } from '../../../core/domain/argo/types';
import { findUpdateRefusal } from '../../../core/domain/run/pinnedImages';
import type { ClusterObjects } from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';

/** Asks the cluster, which has the latest runs. */
export async function listUnfinishedWorkflows(
  objects: ClusterObjects,
  namespace: string,
): Promise<Workflow[]> {
  const labelSelector = 'workflows.argoproj.io/completed!=true';
  const workflows = await objects.list(KINDS.workflows, {
    namespace,
    labelSelector,
  });
  return workflows as unknown as Workflow[];
}

/** Throws if a run would get an update's images. It is a `ConflictError`, so "Update all" goes on with the others. */
export async function assertRunsKeepImages(
  objects: ClusterObjects,
  namespace: string,
): Promise<void> {
  const refusal = findUpdateRefusal(
    await listUnfinishedWorkflows(objects, namespace),
  );
  if (refusal)
    throw new ConflictError(
      `Can't update the environment ${namespace} now. ${refusal}`,
    );
}
