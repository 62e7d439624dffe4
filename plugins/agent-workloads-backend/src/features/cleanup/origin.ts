import {
  type AgentWorkload,
  ANNOTATIONS,
  LABELS,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import { getScheduledTime } from '../../core/domain/workload/launch/scheduledNames';
import type { ManagedFields } from '../../core/kube/ClusterObjects';

/** Only a live read has the field managers. The cache drops them. */
interface LiveMetadata extends ObjectMeta {
  managedFields?: Array<ManagedFields & { fieldsV1?: SpecFields }>;
}

interface SpecFields {
  'f:spec'?: { 'f:orchestration'?: { 'f:workflowTemplateRef'?: object } };
}

/** The labels and annotations that kubectl, Argo CD, Flux and Helm put on what they apply. */
const TRACKING_KEYS = [
  'kubectl.kubernetes.io/last-applied-configuration',
  'argocd.argoproj.io/tracking-id',
  'argocd.argoproj.io/instance',
  'app.kubernetes.io/instance',
  'kustomize.toolkit.fluxcd.io/name',
  'helm.toolkit.fluxcd.io/name',
  'meta.helm.sh/release-name',
];

/** These write a whole manifest without a server-side apply. */
const MANIFEST_MANAGER = /^(kubectl-(create|replace)|argocd-controller)$/;

/** True if somebody has a manifest of the workload. Applying it after a removal would start the run again. */
export function isApplied({
  labels,
  annotations,
  managedFields = [],
}: LiveMetadata): boolean {
  return (
    TRACKING_KEYS.some(key => labels?.[key] ?? annotations?.[key]) ||
    managedFields.some(
      ({ manager = '', operation, fieldsV1 }) =>
        MANIFEST_MANAGER.test(manager) ||
        (operation === 'Apply' && fieldsV1?.['f:spec']),
    )
  );
}

/** Every release has left one of these marks on what it created. They prove nothing, because a copy has them too. */
export function hasBackendMark(workload: AgentWorkload): boolean {
  const { annotations = {}, labels = {} } = workload.metadata;
  return (
    isExternalRun(workload) ||
    ANNOTATIONS.launchId in annotations ||
    ANNOTATIONS.requestedBy in annotations ||
    getScheduledTime(labels[LABELS.schedule] ?? '', workload) !== undefined
  );
}

/**
 * True if the API server names the same client for the pipeline in the spec as for the status. Only the backend writes
 * the status, and it writes a spec only to create a workload.
 */
export function isCreatedByStatusWriter({
  managedFields = [],
}: LiveMetadata): boolean {
  const writers = managedFields
    .filter(({ subresource }) => subresource === 'status')
    .map(({ manager }) => manager);
  const creators = managedFields.filter(
    ({ fieldsV1 }) =>
      fieldsV1?.['f:spec']?.['f:orchestration']?.['f:workflowTemplateRef'],
  );
  return (
    creators.length > 0 &&
    creators.every(({ manager }) => writers.includes(manager))
  );
}
