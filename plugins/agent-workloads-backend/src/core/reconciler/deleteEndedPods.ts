import { ConflictError } from '@backstage/errors';
import type { Run } from '../domain/run/Run';
import type { ClusterStore } from '../kube/ClusterStore';
import { mapLimited } from '../storage/runFiles/mapLimited';

const CONCURRENCY = 8;

type StepPod = Awaited<ReturnType<ClusterStore['listStepPods']>>[number];

/**
 * Deletes the pods that a retry replaces, and returns one that is left. Argo would take it for the pod of the new try,
 * which has the same name. `kept` are the nodes that stay.
 */
export async function deleteEndedPods(
  store: ClusterStore,
  workflow: Pick<Run, 'namespace' | 'name' | 'uid' | 'resourceVersion'>,
  kept: Run['nodes'],
): Promise<StepPod | undefined> {
  const list = async () => {
    const all = await store.listStepPods(workflow);
    const pods = all.filter(({ nodeId }) => !kept[nodeId]);
    if (pods.length === 0) return pods;
    // The pods are the old ones only if the Workflow was still unchanged after they were listed.
    const live = await store.readWorkflow(workflow);
    if (live?.metadata.resourceVersion !== workflow.resourceVersion)
      throw new ConflictError(`Workflow ${workflow.name} has changed`);
    return pods;
  };
  const pods = await list();
  if (pods.length === 0) return undefined;
  await mapLimited(
    pods.filter(({ hasEnded }) => hasEnded),
    CONCURRENCY,
    pod => store.deletePod(pod, pod.uid),
  );
  return (await list())[0];
}
