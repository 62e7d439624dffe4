import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  combineBudgets,
  readBudget,
  type Budget,
} from '../../../core/domain/pipeline/budget';
import type { PipelineId } from '../../../core/domain/rules/autoApprovalUsage';
import type {
  ClusterObjects,
  NewObject,
} from '../../../core/kube/ClusterObjects';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { KINDS } from '../../../core/kube/kinds';
import type { ProvisioningServices } from '../services';
import { revokeAutoApprovals } from '../../policies';

type AnnotatedObject = NewObject & {
  metadata: { annotations?: Record<string, string> };
};

/**
 * Makes a new pipeline inherit the budget of a removed one of its name, and none of its auto-approvals. Every write of
 * the provisioner passes through here. Creating revokes too, because kubectl may have deleted the earlier pipeline.
 * Uids can't tell the two apart: a restore from a backup changes them as well.
 */
export function withPipelineInheritance(
  services: ProvisioningServices,
  store: ClusterStore,
  objects: ClusterObjects,
): ClusterObjects {
  const { retiredPipelines, clock } = services;
  const toId = ({
    namespace = '',
    name = '',
  }: NewObject['metadata']): PipelineId => ({
    clusterUid: store.clusterUid,
    namespace,
    pipeline: name,
  });
  // Comes before the write, so that a crash between them leaves no rule active.
  const retire = async (id: PipelineId, budget: Budget): Promise<void> => {
    await revokeAutoApprovals(services, store, id);
    await retiredPipelines.save(id, clock.now(), budget);
  };
  return {
    discoverKind: (...args) => objects.discoverKind(...args),
    read: (...args) => objects.read(...args),
    list: (...args) => objects.list(...args),
    create: (...args) => objects.create(...args),
    merge: (...args) => objects.merge(...args),
    checkAccess: (...args) => objects.checkAccess(...args),

    async apply(kind, manifest, options) {
      const { namespace, name = '' } = manifest.metadata;
      if (
        kind.kind !== KINDS.templates.kind ||
        options.dryRun ||
        (await objects.read(kind, { namespace, name }))
      )
        return objects.apply(kind, manifest, options);
      const id = toId(manifest.metadata);
      const { budget = {} } = (await retiredPipelines.get(id)) ?? {};
      await retire(id, budget);
      const created = await objects.apply(
        kind,
        withBudget(manifest, budget),
        options,
      );
      await retiredPipelines.clearBudgets(id);
      return created;
    },

    async remove(kind, at, uid) {
      if (kind.kind === KINDS.templates.kind) {
        const template = await objects.read(kind, at);
        if (template?.metadata.uid === uid)
          await retire(toId(at), readBudget(template).budget);
      } else if (kind.kind === KINDS.namespaces.kind) {
        const namespace = at.name;
        for (const { metadata } of store.templates.list(namespace))
          await retire(toId(metadata), {});
        await retiredPipelines.clearBudgets({
          clusterUid: store.clusterUid,
          namespace,
        });
      }
      await objects.remove(kind, at, uid);
    },
  };
}

function withBudget(
  manifest: AnnotatedObject,
  inherited: Budget,
): AnnotatedObject {
  const { budget, problem } = readBudget(manifest);
  // An unreadable budget allows no run, and only a governor can change it.
  if (problem || Object.keys(inherited).length === 0) return manifest;
  const annotations = {
    ...manifest.metadata.annotations,
    [ANNOTATIONS.budget]: JSON.stringify(combineBudgets(budget, inherited)),
  };
  return { ...manifest, metadata: { ...manifest.metadata, annotations } };
}
