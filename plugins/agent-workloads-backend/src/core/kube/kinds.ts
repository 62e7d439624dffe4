import {
  API_VERSION,
  ARGO_API_VERSION,
  ENVIRONMENT_CONFIGMAP,
  KIND,
  LABELS,
  SCHEDULE_KIND,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { KubeApiError } from './errors';

/** Where a kind is in the API, and which of its objects the backend watches. */
export interface KindInfo {
  apiVersion: string;
  kind: string;
  plural: string;
  namespaced: boolean;
  labelSelector?: string;
  /** Replaces `labelSelector` in lists. The watch still reports the objects that it leaves out. */
  listLabelSelector?: string;
  fieldSelector?: string;
}

/** A kind whose objects are in namespaces. Its plural is that of Kubernetes. */
export function namespacedKind(apiVersion: string, kind: string): KindInfo {
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie')}s`;
  return { apiVersion, kind, plural, namespaced: true };
}

const clusterScopedKind = (apiVersion: string, kind: string): KindInfo => ({
  ...namespacedKind(apiVersion, kind),
  namespaced: false,
});

export const KINDS = {
  workloads: namespacedKind(API_VERSION, KIND),
  schedules: namespacedKind(API_VERSION, SCHEDULE_KIND),
  workflows: {
    ...namespacedKind(ARGO_API_VERSION, 'Workflow'),
    labelSelector: LABELS.workloadUid,
  },
  externalWorkflows: {
    ...namespacedKind(ARGO_API_VERSION, 'Workflow'),
    labelSelector: `!${LABELS.workloadUid}`,
    // Argo keeps finished Workflows by default. A watch with this selector would report the end of a run as a deletion.
    listLabelSelector: `!${LABELS.workloadUid},workflows.argoproj.io/completed!=true`,
  },
  templates: namespacedKind(ARGO_API_VERSION, 'WorkflowTemplate'),
  cronWorkflows: namespacedKind(ARGO_API_VERSION, 'CronWorkflow'),
  clusterTemplates: clusterScopedKind(
    ARGO_API_VERSION,
    'ClusterWorkflowTemplate',
  ),
  environments: {
    ...namespacedKind('v1', 'ConfigMap'),
    fieldSelector: `metadata.name=${ENVIRONMENT_CONFIGMAP}`,
  },
  configMaps: namespacedKind('v1', 'ConfigMap'),
  namespaces: clusterScopedKind('v1', 'Namespace'),
  secrets: namespacedKind('v1', 'Secret'),
  pods: namespacedKind('v1', 'Pod'),
  leases: namespacedKind('coordination.k8s.io/v1', 'Lease'),
  events: namespacedKind('v1', 'Event'),
  quotas: namespacedKind('v1', 'ResourceQuota'),
  claims: namespacedKind('v1', 'PersistentVolumeClaim'),
  jobs: namespacedKind('batch/v1', 'Job'),
  clusterRoles: clusterScopedKind(
    'rbac.authorization.k8s.io/v1',
    'ClusterRole',
  ),
} satisfies Record<string, KindInfo>;

/** The path of a collection, of an object or of a subresource. */
export function buildResourcePath(
  { apiVersion, plural, namespaced }: KindInfo,
  at: { namespace?: string; name?: string; subresource?: string } = {},
): string {
  const parts = [
    apiVersion.includes('/') ? 'apis' : 'api',
    ...apiVersion.split('/'),
    ...(namespaced && at.namespace ? ['namespaces', at.namespace] : []),
    plural,
    ...(at.name ? [at.name] : []),
    ...(at.subresource ? [at.subresource] : []),
  ];
  return `/${parts.map(toSegment).join('/')}`;
}

/** Kubernetes has no such names, and they would change the path. */
function toSegment(part: string): string {
  if (part === '.' || part === '..' || /[/%]/.test(part)) {
    const message = `"${part}" is not a valid name in Kubernetes`;
    throw new KubeApiError({ statusCode: 400, status: { message } });
  }
  return encodeURIComponent(part);
}
