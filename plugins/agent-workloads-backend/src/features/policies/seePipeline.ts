import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { NotFoundError } from '@backstage/errors';
import {
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadPipelineGovernPermission,
  type PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { clusterNamed, type Clusters } from '../../core/kube/Clusters';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type {
  AllowedNamespaces,
  NamespacePermissions,
} from '../../core/api/permissions';
import { policyKeys, type PipelineKey } from '../../core/policy/findPolicy';

/** A pipeline of a cluster. */
export interface PipelineRef {
  cluster: string;
  namespace: string;
  name: string;
}

/** The cluster of a pipeline, and where the caller may change policies. */
export interface SeenPipeline {
  store: ClusterStore;
  editable: AllowedNamespaces;
}

export interface Asked {
  credentials: BackstageCredentials;
  signal: AbortSignal;
}

export interface SeeOptions {
  clusters: Clusters;
  namespacePermissions: Pick<NamespacePermissions, 'ask'>;
}

/** Throws if there is no such pipeline for the caller. */
export async function seePipeline(
  { clusters, namespacePermissions }: SeeOptions,
  { cluster, namespace, name }: PipelineRef,
  credentials: BackstageCredentials,
): Promise<SeenPipeline> {
  const store = clusterNamed(clusters, cluster);
  const { visible, editable } = await namespacePermissions.ask(credentials, {
    visible: agentWorkloadEnvironmentReadPermission,
    editable: agentWorkloadPipelineGovernPermission,
  });
  const exists =
    store.templates.get({ namespace, name }) ??
    store.clusterTemplates?.get({ namespace: '', name });
  if (!visible.includes({ cluster, namespace }) || !exists) {
    throw new NotFoundError(
      `There is no pipeline ${name} in the namespace ${namespace}`,
    );
  }
  return { store, editable };
}

/** The policy of a pipeline, as the environment has it. */
export function draftIn(
  files: Readonly<Record<string, string>>,
  { name }: Pick<PipelineRef, 'name'>,
): PolicyDraft {
  const keys = policyKeys(name);
  return { text: files[keys.text] ?? '', tests: files[keys.tests] ?? '' };
}

export function keyOf({ namespace, name }: PipelineRef): PipelineKey {
  return { namespace, pipeline: name };
}
