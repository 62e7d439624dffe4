import { z } from 'zod';
import type {
  ClusterObjects,
  KubeObject,
} from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';
import { tryKubeCall } from './kubeFailures';
import type { Manifest } from './manifests';

const STORAGE_CLASS = { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass' };
const VOLUMES = {
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  plural: 'persistentvolumes',
  namespaced: false,
};
const DEFAULT_CLASS_ANNOTATIONS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];
const LEGACY_CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

/** A PersistentVolume or a claim. */
const volumeSchema = z
  .object({
    metadata: z.object({
      name: z.string(),
      annotations: z.record(z.string(), z.string()).nullish(),
    }),
    spec: z.object({
      storageClassName: z.string().nullish(),
      claimRef: z
        .object({ namespace: z.string(), name: z.string() })
        .optional(),
    }),
  })
  .transform(({ metadata, spec }) => ({
    name: metadata.name,
    claimRef: spec.claimRef,
    className:
      metadata.annotations?.[LEGACY_CLASS_ANNOTATION] ??
      spec.storageClassName ??
      undefined,
  }));
const statefulSetSchema = z.object({
  volumeClaimTemplates: z.array(volumeSchema),
});

interface Claim {
  namespace?: string;
  name: string;
  /** Undefined for the cluster's default. */
  className?: string;
}

/** The claims of a StatefulSet's first pod. An empty class asks for a static volume on purpose. */
function listClaims({ metadata, spec }: Manifest | KubeObject): Claim[] {
  return (statefulSetSchema.safeParse(spec).data?.volumeClaimTemplates ?? [])
    .filter(({ className }) => className !== '')
    .map(({ name, className }) => ({
      namespace: metadata.namespace,
      name: `${name}-${metadata.name}-0`,
      className,
    }));
}

const isClassOf = ({ className }: Claim, { metadata }: KubeObject) =>
  className
    ? metadata.name === className
    : DEFAULT_CLASS_ANNOTATIONS.some(
        key => metadata.annotations?.[key] === 'true',
      );

/** True for a static volume that is free, or belongs to the claim already. */
function canServe(volume: KubeObject, claim: Claim): boolean {
  const { className = '', claimRef } =
    volumeSchema.safeParse(volume).data ?? {};
  return claimRef
    ? claimRef.namespace === claim.namespace && claimRef.name === claim.name
    : className === (claim.className ?? '');
}

function describeMissingClass(
  { name, className }: Claim,
  classes: readonly KubeObject[],
): string {
  const missing = className
    ? `StorageClass ${className}`
    : 'default StorageClass';
  const problem = `The cluster has no ${missing}, so the pod waits until an administrator creates one, or a PersistentVolume for the claim ${name}`;
  const names = classes.map(({ metadata }) => metadata.name).join(', ');
  // Kubernetes refuses to change the class of a StatefulSet.
  return names
    ? `${problem}. To use another class (${names}), set storageClass in agentWorkloads.provisioning.sharedServices[].values, delete this StatefulSet and its claim, and run the template again`
    : problem;
}

/** Says why a claim of a StatefulSet gets no volume. Undefined if nothing is missing. */
export async function findStorageProblem(
  objects: ClusterObjects,
  statefulSet: Manifest | KubeObject,
): Promise<string | undefined> {
  const claims = listClaims(statefulSet);
  if (claims.length === 0) return undefined;
  const classKind = await objects.discoverKind(STORAGE_CLASS);
  if (!classKind) return undefined;
  for (const claim of claims) {
    // In a new namespace, the provisioner may not read anything yet.
    const reading = await tryKubeCall(() => objects.read(KINDS.claims, claim));
    const existing = 'value' in reading ? reading.value : undefined;
    if (existing && existing.status?.phase !== 'Pending') continue;
    // A claim outlives its StatefulSet, and keeps its class.
    const { className } = volumeSchema.safeParse(existing).data ?? claim;
    if (className === '') continue;
    const wanted = { ...claim, className };
    const classes = await tryKubeCall(() =>
      objects.list(classKind, { namespace: '' }),
    );
    if ('failure' in classes)
      return `Its StorageClass wasn't checked. ${classes.failure.message}`;
    if (classes.value.some(each => isClassOf(wanted, each))) continue;
    const message = describeMissingClass(wanted, classes.value);
    const volumes = await tryKubeCall(() =>
      objects.list(VOLUMES, { namespace: '' }),
    );
    if ('failure' in volumes)
      return `${message}. Ignore this if there is a static PersistentVolume, which the provisioner can't list`;
    if (!volumes.value.some(volume => canServe(volume, wanted))) return message;
  }
  return undefined;
}
