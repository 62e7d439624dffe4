/** Separates the teams' Workflows from our resources, so that they outlive them. */
import type { KubeObject, Kubectl } from '../cluster/Kubectl';
import { CRD } from '../cluster/planInstallation';

export const FINALIZER = 'agent-workloads.io/archive';
const SCHEDULES = 'agentworkloadschedules.agent-workloads.io';
const WORKFLOWS = 'workflows.argoproj.io';
const TYPES = {
  [WORKFLOWS]: { apiVersion: 'argoproj.io/v1alpha1', kind: 'Workflow' },
  [CRD]: { apiVersion: 'agent-workloads.io/v1alpha1', kind: 'AgentWorkload' },
};

const listIfKnown = (kubectl: Kubectl, crd: string): KubeObject[] =>
  kubectl.get('crd', crd) ? kubectl.list(crd) : [];

export const listWorkloads = (kubectl: Kubectl): KubeObject[] =>
  listIfKnown(kubectl, CRD);

export const listSchedules = (kubectl: Kubectl): KubeObject[] =>
  listIfKnown(kubectl, SCHEDULES);

/** The objects with our finalizer. It reads only their names, because a cluster can have gigabytes of Workflows. */
export function listHeld(
  kubectl: Kubectl,
  crd: keyof typeof TYPES = WORKFLOWS,
): KubeObject[] {
  if (!kubectl.get('crd', crd)) return [];
  const table = kubectl.run(`list the ${crd} of ${kubectl.server}`, [
    'get',
    crd,
    '--all-namespaces',
    '--no-headers',
    '--output=custom-columns=:.metadata.namespace,:.metadata.name,:.metadata.finalizers',
  ]);
  return table.split('\n').flatMap(row => {
    const [namespace, name = '', ...finalizers] = row.split(/[\s[\]]+/);
    return finalizers.includes(FINALIZER)
      ? { ...TYPES[crd], metadata: { namespace, name, finalizers } }
      : [];
  });
}

/** The patch fails if the list has changed since it was read, so it can't remove another controller's finalizer. */
function removeFinalizer(kubectl: Kubectl, crd: keyof typeof TYPES): void {
  const byIndex = Map.groupBy(listHeld(kubectl, crd), ({ metadata }) =>
    metadata.finalizers?.indexOf(FINALIZER),
  );
  for (const [index, objects] of byIndex) {
    const path = `/metadata/finalizers/${index}`;
    kubectl.patch(objects, [
      { op: 'test', path, value: FINALIZER },
      { op: 'remove', path },
    ]);
  }
}

/** Deletes all schedules and workloads. Call it once the backend can't create more. */
export function releaseWorkflows(kubectl: Kubectl): void {
  kubectl.delete(listSchedules(kubectl), ['--cascade=orphan']);
  const workloads = listWorkloads(kubectl);
  // A workload owns its Workflow. Kubernetes holds it until that is no longer so.
  kubectl.delete(workloads, ['--cascade=orphan', '--wait=false']);
  removeFinalizer(kubectl, CRD);
  removeFinalizer(kubectl, WORKFLOWS);
  kubectl.delete(listWorkloads(kubectl), ['--cascade=orphan']);
  // The deletion of the CRD would take such a workload's Workflow with it.
  if (listWorkloads(kubectl).length > 0)
    throw new Error(
      'Something still creates workloads. Stop every Backstage that uses this cluster, and remove the workloads from your GitOps repository.',
    );
}
