/** What a connection needs in the cluster. */
import { readManifests } from './manifests';
import { ACCOUNT } from './identity';
import { hasSubject, type Installation } from './planInstallation';
import type { Kubectl, KubeObject } from './Kubectl';

/** The files in install/, with what each binding allows. */
export const BINDINGS = {
  'connected-read-only.yaml':
    'read Workflows and logs, but not create or change Workflows',
  'connected-namespace.yaml':
    "create and change Workflows, which can mount the namespace's Secrets, and suspend CronWorkflows",
  'connected-retry.yaml': 'delete the finished pods of Workflows',
};

export function assertConnectable(kubectl: Kubectl, namespace: string): void {
  const where = `The cluster ${kubectl.server} (context ${kubectl.context})`;
  if (!kubectl.get('crd', 'workflows.argoproj.io'))
    throw new Error(
      `${where} has no Argo Workflows. Choose another with --context, or see "Install Argo Workflows" in docs/how-to/install.md.`,
    );
  const found = kubectl.get('namespace', namespace);
  if (!found)
    throw new Error(
      `${where} has no namespace ${namespace}. Check its name, or choose another cluster with --context.`,
    );
  if (found.metadata.labels?.['agent-workloads.io/environment'] === 'true')
    throw new Error(
      `${namespace} is an environment for agents, so it can't be connected.`,
    );
}

/** The namespace's RoleBindings that won't name the backend once the installation is applied. */
export function planBindings(
  kubectl: Kubectl,
  installation: Installation,
  namespace: string,
  files: Array<keyof typeof BINDINGS>,
): KubeObject[] {
  const { added, rebound, subjects, refusal } = installation;
  return files.flatMap(file => {
    const [binding] = readManifests(`install/${file}`);
    const role = binding?.roleRef?.name;
    if (!binding || !role)
      throw new Error(`install/${file} has no RoleBinding.`);
    if (
      !added.some(
        ({ kind, metadata }) =>
          kind === 'ClusterRole' && metadata.name === role,
      ) &&
      !kubectl.get('clusterrole', role)
    )
      throw new Error(
        `The cluster has the CRDs of Agent Workloads, but not the ClusterRole ${role}, so its installation is older or incomplete. ${
          refusal ?? 'See docs/how-to/upgrade.md.'
        }`,
      );
    const { name } = binding.metadata;
    const existing =
      rebound.find(
        ({ metadata }) =>
          metadata.name === name && metadata.namespace === namespace,
      ) ?? kubectl.get('rolebinding', name, namespace);
    const bound = existing?.subjects ?? [];
    const missing = subjects.filter(subject => !hasSubject(bound, subject));
    if (missing.length === 0) return [];
    const metadata = { ...binding.metadata, namespace };
    return { ...binding, metadata, subjects: [...bound, ...missing] };
  });
}

/** One of our bindings that already lets the backend write the namespace's Workflows. */
export const findWriteBinding = (
  kubectl: Kubectl,
  namespace: string,
): KubeObject | undefined =>
  kubectl.get('rolebinding', `${ACCOUNT}-connected`, namespace) ??
  kubectl.get('clusterrolebinding', `${ACCOUNT}-everywhere`);
