import { isDeepStrictEqual } from 'node:util';
import {
  ENVIRONMENT_CONFIGMAP,
  type ObjectKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KubeObject } from '../../../core/kube/ClusterObjects';

/** One object to apply. */
export interface Manifest {
  apiVersion: string;
  kind: string;
  metadata: ManifestMeta;
  [field: string]: unknown;
}

export interface ManifestMeta {
  name: string;
  namespace?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
}

/** Why a manifest is rejected. */
export interface ManifestProblem {
  /** E.g. `manifests[3].metadata.name`. */
  path: string;
  message: string;
  /** True if config forbids it. */
  forbidden?: true;
}

export const toObjectKey = ({
  apiVersion,
  kind,
  metadata,
}: Manifest): ObjectKey => ({
  apiVersion,
  kind,
  ...(metadata.namespace && { namespace: metadata.namespace }),
  name: metadata.name,
});

/** Identifies an object within its cluster, for all versions of its API. */
export const getObjectIdentity = ({
  apiVersion,
  kind,
  namespace = '',
  name,
}: ObjectKey): string => {
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
  return [group, kind, namespace, name].join('|');
};

/** For messages, e.g. `Deployment postgres`. */
export const formatKindAndName = ({
  kind,
  name,
}: Pick<ObjectKey, 'kind' | 'name'>) => `${kind} ${name}`;

/** The namespace of an object. For a Namespace, its own name. */
export const getManifestNamespace = ({
  kind,
  metadata,
}: Pick<Manifest, 'kind' | 'metadata'>): string =>
  (kind === 'Namespace' ? metadata.name : metadata.namespace) ?? '';

export const isEnvironmentConfigMap = ({
  kind,
  metadata,
}: Pick<Manifest, 'kind' | 'metadata'>): boolean =>
  kind === 'ConfigMap' && metadata.name === ENVIRONMENT_CONFIGMAP;

/** The `data` of a ConfigMap or Secret. */
export const getData = (
  object: { data?: unknown } | Manifest | undefined,
): Record<string, string> => (object?.data ?? {}) as Record<string, string>;

/** Whether a request needs only the permission for pipelines. */
export const containsOnlyPipelines = (
  manifests: ReadonlyArray<{ apiVersion?: unknown; kind?: unknown }>,
): boolean =>
  manifests.every(
    ({ apiVersion, kind }) =>
      kind === 'WorkflowTemplate' &&
      String(apiVersion).startsWith('argoproj.io/'),
  );

/** Whether two versions of an object have the same content. Ignores fields that the cluster sets. */
export function hasSameContent(a: KubeObject, b: KubeObject): boolean {
  return isDeepStrictEqual(stripServerFields(a), stripServerFields(b));
}

function stripServerFields({ status: _status, metadata, ...rest }: KubeObject) {
  const {
    managedFields: _managedFields,
    resourceVersion: _resourceVersion,
    generation: _generation,
    ...kept
  } = metadata;
  return { ...rest, metadata: kept };
}
