import type { KubeObject, Kubectl } from '../cluster/Kubectl';
import { readManifests } from '../cluster/manifests';
import { formatObject } from '../cluster/planUpgrade';
import { formatNames, quoteForShell } from '../text';
import { LEASE_PREFIX, listSystemContent } from './listSystemContent';
import {
  FINALIZER,
  listHeld,
  listSchedules,
  listWorkloads,
  releaseWorkflows,
} from './releaseWorkflows';
import { type SortedObjects, sortObjects } from './sortObjects';

/** Together, they have every object that an installation can have outside of the teams' namespaces. */
const SOURCES = [
  'install',
  'install/approvals-only/token.yaml',
  'install/argo-namespaces.yaml',
  'install/connected-patterns.yaml',
  'install/lease-reader.yaml',
];
/** Several times as long as a leader waits between two renewals of its Lease. */
const ALIVE_MS = 60_000;

export interface Instance {
  name: string;
  leaseNamespace: string;
}

export interface ClusterRemoval {
  lines: string[];
  changesCluster: boolean;
  /** What stays in the cluster. */
  leftovers: string[];
  apply(): void;
}

const formatRef = ({ metadata }: KubeObject) =>
  `${metadata.namespace}/${metadata.name}`;

function readObjects(kubectl: Kubectl): SortedObjects {
  const shipped = new Map(
    SOURCES.flatMap(readManifests).map(one => [formatObject(one), one]),
  );
  return sortObjects({
    installed: kubectl.getAll([...shipped.values()]),
    bindings: ['clusterrolebindings', 'rolebindings'].flatMap(kind =>
      kubectl.list(kind),
    ),
    systemContent: listSystemContent(kubectl),
  });
}

/** All installations in a cluster share its CRDs and roles. */
function assertUnused(
  kubectl: Kubectl,
  instance: Instance,
  { managed }: SortedObjects,
): void {
  const leases = kubectl
    .list('leases', instance.leaseNamespace)
    .filter(({ metadata }) => metadata.name.startsWith(LEASE_PREFIX));
  const others = leases
    .map(({ metadata }) => metadata.name)
    .filter(name => name.split('.')[0] !== LEASE_PREFIX + instance.name);
  if (others.length > 0)
    throw new Error(
      `Another Backstage uses this cluster, and would lose its runs. To leave the cluster to it, delete this cluster's entry from agentWorkloads.clusters, and run this command again. If that Backstage is gone, first run:\n  kubectl delete lease --context ${quoteForShell(kubectl.context)} -n ${instance.leaseNamespace} ${others.join(' ')}`,
    );
  const isRunning = leases.some(
    ({ spec }) => Date.now() - Date.parse(Object(spec).renewTime) < ALIVE_MS,
  );
  if (isRunning && managed.some(({ subjects }) => subjects))
    throw new Error(
      "Another tool manages the backend's bindings, so the installer can't take its access away. Stop Backstage, wait a minute, and run this command again.",
    );
}

/** The deletion of such an object waits for the other controller. */
function describeFinalizers(objects: KubeObject[]): string[] {
  const held = objects.flatMap(object => {
    const theirs = (object.metadata.finalizers ?? []).filter(
      name => name !== FINALIZER,
    );
    return theirs.length > 0
      ? `${formatObject(object)} (${theirs.join(', ')})`
      : [];
  });
  return held.length > 0
    ? [
        `\nAnother controller has a finalizer on ${formatNames(held)}. The installer waits two minutes for it. If that controller is gone, remove its finalizer with \`kubectl edit\`.`,
      ]
    : [];
}

function describeRuns(
  kubectl: Kubectl,
  workloads: KubeObject[],
  schedules: KubeObject[],
): string[] {
  const held = listHeld(kubectl);
  const waiting = workloads.flatMap(({ metadata, status }) => {
    const { gates = [], argoWorkflow = metadata } = Object(status);
    return gates.some(({ state }: { state: string }) => state === 'Waiting')
      ? `${metadata.namespace}/${argoWorkflow.name}`
      : [];
  });
  return [
    schedules.length > 0 &&
      `  delete the schedules ${formatNames(schedules.map(formatRef))}, so they launch no more runs`,
    workloads.length > 0 &&
      `  delete all workloads (${workloads.length}), but not their Workflows`,
    held.length > 0 &&
      `  remove our finalizer from the Workflows that have it (${held.length})`,
    waiting.length > 0 &&
      `\nThese Workflows wait at a gate: ${formatNames(waiting)}. They stay suspended, and nothing approves, rejects or times them out. To decide them in Backstage first, answer no. Otherwise, end them with \`argo terminate\`. \`argo resume\` would continue them without an approval.`,
  ].filter(line => line !== false);
}

/** Reads the cluster. Its `apply` deletes no Workflow, and the next run can finish it after a failure. */
export function planClusterRemoval(
  kubectl: Kubectl,
  instance: Instance,
): ClusterRemoval {
  const objects = readObjects(kubectl);
  assertUnused(kubectl, instance, objects);
  const { revoked, shared, deleted, identities, managed, notes } = objects;
  const workloads = listWorkloads(kubectl);
  const schedules = listSchedules(kubectl);
  const manifests = [...revoked, ...identities, ...deleted];
  const changes = [
    ...manifests.map(one => `  delete ${formatObject(one)}`),
    ...shared.map(
      ({ binding }) => `  remove the backend from ${formatObject(binding)}`,
    ),
    ...describeRuns(kubectl, workloads, schedules),
    ...describeFinalizers([...manifests, ...workloads, ...schedules]),
  ];
  const environments = kubectl
    .list('namespaces')
    .filter(
      ({ metadata }) =>
        metadata.labels?.['agent-workloads.io/environment'] === 'true',
    )
    .map(({ metadata }) => metadata.name);
  return {
    lines: [
      `Cluster: ${kubectl.server} (context ${kubectl.context})`,
      ...(changes.length > 0
        ? [
            'Every Backstage that uses it, also production, loses its access:',
            ...changes,
          ]
        : []),
    ],
    changesCluster: changes.length > 0,
    leftovers: [
      "Argo, all Workflows and the teams' namespaces",
      ...(environments.length > 0
        ? [
            `each environment, with its Secrets and data: ${formatNames(environments)}. Delete its namespace to remove one`,
          ]
        : []),
      ...notes,
      ...(managed.length > 0
        ? [
            `${formatNames(managed.map(formatObject))}, which another tool manages. Remove them there afterwards`,
          ]
        : []),
    ],
    apply() {
      // A backend that still runs could otherwise launch runs, and add its finalizer again.
      kubectl.delete(revoked);
      for (const { binding, others } of shared)
        kubectl.patch(
          [binding],
          [
            { op: 'test', path: '/subjects', value: binding.subjects },
            { op: 'replace', path: '/subjects', value: others },
          ],
        );
      releaseWorkflows(kubectl);
      kubectl.delete(deleted);
      kubectl.delete(identities);
    },
  };
}
