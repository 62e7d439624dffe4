// @ts-check
'use strict';
/** What a connection needs in the cluster. */
const fs = require('node:fs');
const { parse } = require('yaml');
const { inRoot } = require('../settings');
const { ACCOUNT } = require('./identity');
const { hasSubject } = require('./planInstallation');

/**
 * @typedef {InstanceType<typeof import('./Kubectl').Kubectl>} Kubectl
 * @typedef {import('./Kubectl').KubeObject} KubeObject
 */

/** The files in install/, with what each binding allows. */
const BINDINGS = {
  'connected-read-only.yaml':
    'read Workflows and logs, but not create or change Workflows',
  'connected-namespace.yaml':
    "create and change Workflows, which can mount the namespace's Secrets, and suspend CronWorkflows",
  'connected-retry.yaml': 'delete the finished pods of Workflows',
};

/** @type {(kubectl: Kubectl, namespace: string) => void} */
function assertConnectable(kubectl, namespace) {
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

/**
 * The namespace's RoleBindings that won't name the backend once the installation is applied.
 * @type {(kubectl: Kubectl, installation: import('./planInstallation').Installation, namespace: string,
 *   files: Array<keyof typeof BINDINGS>) => KubeObject[]}
 */
function planBindings(kubectl, installation, namespace, files) {
  const { added, rebound, subjects, refusal } = installation;
  return files.flatMap(file => {
    const binding = parse(fs.readFileSync(inRoot('install', file), 'utf8'));
    const role = binding.roleRef.name;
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

/**
 * One of our bindings that already lets the backend write the namespace's Workflows.
 * @type {(kubectl: Kubectl, namespace: string) => KubeObject | undefined}
 */
const findWriteBinding = (kubectl, namespace) =>
  kubectl.get('rolebinding', `${ACCOUNT}-connected`, namespace) ??
  kubectl.get('clusterrolebinding', `${ACCOUNT}-everywhere`);

module.exports = {
  BINDINGS,
  assertConnectable,
  findWriteBinding,
  planBindings,
};
