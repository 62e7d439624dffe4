import { NotFoundError } from '@backstage/errors';
import {
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadPipelineGovernPermission,
  type PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type NamespaceDecision,
  isAllowedIn,
} from '../../core/api/permissions/NamespacePermissions';
import type { AuthorizeOptions } from '../../core/api/permissions/authorizeBatch';
import type { CallOptions } from '../../core/api/callers/CallerResolver';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { requireEnvironment } from '../../core/kube/namespaces/requireNamespace';
import {
  getPolicyFileNames,
  type PipelineKey,
} from '../../core/policy/findPolicy';
import type { RegoEngine } from '../../core/policy/RegoEngine';
import type { PolicyServices } from './services';

export interface PipelineRef {
  cluster: string;
  namespace: string;
  name: string;
}

/** The cluster of a pipeline, and where the caller may change policies. */
export interface PipelineAccess {
  store: ClusterStore;
  editable: NamespaceDecision;
}

export type PolicyDependencies = PolicyServices & {
  /** An engine of its own, so that no trial delays a gate. */
  rego: RegoEngine;
};

export type PolicyContext = PolicyDependencies &
  CallOptions & { signal: AbortSignal };

/** Throws if the pipeline does not exist or the caller may not see it. */
export async function authorizePipelineRead(
  { clusters, namespacePermissions, credentials }: PolicyContext,
  { cluster, namespace, name }: PipelineRef,
  options?: AuthorizeOptions,
): Promise<PipelineAccess> {
  const store = getClusterOrThrow(clusters, cluster);
  const { visible, editable } = await namespacePermissions.authorize(
    credentials,
    {
      visible: agentWorkloadEnvironmentReadPermission,
      editable: agentWorkloadPipelineGovernPermission,
    },
    options,
  );
  const isVisible = isAllowedIn(visible, { cluster, namespace });
  if (isVisible)
    requireEnvironment(store, namespace, 'keep policies for pipelines');
  const exists =
    store.templates.get({ namespace, name }) ??
    store.clusterTemplates?.get({ namespace: '', name });
  if (!isVisible || !exists) {
    throw new NotFoundError(
      `There is no pipeline ${name} in the namespace ${namespace}`,
    );
  }
  return { store, editable };
}

/** The policy of a pipeline, from the environment's policy files. */
export function getPolicyDraft(
  files: Readonly<Record<string, string>>,
  { name }: Pick<PipelineRef, 'name'>,
): PolicyDraft {
  const keys = getPolicyFileNames(name);
  return { text: files[keys.text] ?? '', tests: files[keys.tests] ?? '' };
}

export function toPipelineKey({ namespace, name }: PipelineRef): PipelineKey {
  return { namespace, pipeline: name };
}
