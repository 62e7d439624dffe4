import { z } from 'zod';
import { KINDS, type ClusterObjects, type KubeObject } from '../../core';
import type { ApplyItem } from './ApplyPlan';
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

interface StorageFinding {
  message: string;
  /** False if the provisioner couldn't read everything that decides it. */
  isCertain: boolean;
}

/** The claims of a StatefulSet's first pod. An empty class asks for a static volume on purpose. */
function listClaims({ metadata, spec }: Manifest): Claim[] {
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
  { className }: Claim,
  classes: readonly KubeObject[],
): string {
  const missing = className
    ? `StorageClass ${className}`
    : 'default StorageClass';
  const names = classes.map(({ metadata }) => metadata.name).join(', ');
  const fix = names
    ? `An administrator can set storageClass in agentWorkloads.provisioning.sharedServices[].values to one of: ${names}`
    : 'Ask an administrator to create one';
  return `The cluster has no ${missing}, so it can't create a volume. ${fix}`;
}

/** Finds a claim of a new StatefulSet that would never get a volume. Kubernetes refuses to change its class later. */
export async function checkStorageClasses(
  objects: ClusterObjects,
  { manifest, kind, key }: ApplyItem,
): Promise<StorageFinding | undefined> {
  const claims = listClaims(manifest);
  if (claims.length === 0) return undefined;
  const classKind = await objects.discoverKind(STORAGE_CLASS);
  // In a new namespace, the provisioner may not read anything yet.
  const present = await tryKubeCall(() => objects.read(kind, key));
  if (!classKind || ('value' in present && present.value)) return undefined;
  const classes = await tryKubeCall(() =>
    objects.list(classKind, { namespace: '' }),
  );
  if ('failure' in classes)
    return {
      message: `Its StorageClass wasn't checked. ${classes.failure.message}`,
      isCertain: false,
    };
  for (const claim of claims) {
    if (classes.value.some(each => isClassOf(claim, each))) continue;
    const existing = await tryKubeCall(() => objects.read(KINDS.claims, claim));
    if ('value' in existing && existing.value) continue;
    const message = describeMissingClass(claim, classes.value);
    const volumes = await tryKubeCall(() =>
      objects.list(VOLUMES, { namespace: '' }),
    );
    if ('failure' in volumes)
      return {
        message: `${message}. Ignore this if there is a static PersistentVolume, which the provisioner can't list`,
        isCertain: false,
      };
    if (!volumes.value.some(volume => canServe(volume, claim)))
      return { message, isCertain: true };
  }
  return undefined;
}
