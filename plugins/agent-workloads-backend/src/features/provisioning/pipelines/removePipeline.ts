import {
  agentWorkloadPipelineGovernPermission,
  LABELS,
  type PipelineRef,
  type PipelineRemoval,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, NotAllowedError } from '@backstage/errors';
import {
  type CallContext,
  assertInteractive,
} from '../../../core/api/callers/CallerResolver';
import {
  findPipelineManager,
  isPartOfEnvironment,
} from '../../../core/domain/pipeline/findPipelineManager';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { KINDS } from '../../../core/kube/kinds';
import { requireNamespace } from '../../../core/kube/namespaces/requireNamespace';
import type { ProvisioningServices } from '../services';
import { BatchStore } from '../../batches';
import { deleteTeamRules } from '../../policies';
import { kubeCallOrThrow } from '../apply/kubeFailures';
import {
  formatNamespaceDenial,
  isProvisionableNamespace,
} from '../apply/manifestRestrictions';
import { TRIAL_TEMPLATE } from '../apply/operations';
import { getProvisioning } from '../createProvisioning';
import { describeFilesToDelete } from '../environments/gitRepository';
import {
  listCallingTemplates,
  listPipelineSchedules,
  listUnfinishedRuns,
} from './pipelineDependents';
import { toDependentViews } from './toDependentViews';

const MAX_LISTED_NAMES = 50;

/** Deletes the WorkflowTemplate last, so that a call after a crash finds it and does the rest. */
export async function removePipeline(
  context: CallContext<ProvisioningServices>,
  ref: PipelineRef,
  { dryRun, uid }: { dryRun: boolean; uid?: string },
): Promise<PipelineRemoval> {
  const { cluster, namespace, name } = ref;
  const store = getClusterOrThrow(context.clusters, cluster);
  await authorizeRemoval(context, ref);
  const { objects } = getProvisioning(context, cluster, [ref]);
  const { namespaces } = context.config.provisioning;
  if (!isProvisionableNamespace(namespaces, namespace))
    throw new NotAllowedError(formatNamespaceDenial(namespace, namespaces));

  const template = await kubeCallOrThrow(() =>
    objects.read(KINDS.templates, ref),
  );
  if (!template) {
    if (!uid && store.clusterTemplates?.get({ namespace: '', name }))
      throw new ConflictError(
        `${name} is a ClusterWorkflowTemplate, which all environments share. Ask a cluster administrator to delete it`,
      );
    const none = { items: [], hasMore: false };
    return { state: 'Removed', problems: [], schedules: none, runs: none };
  }
  if (uid && uid !== template.metadata.uid)
    throw new ConflictError(
      `The pipeline was already removed. Another one has the name ${name} now, and it wasn't removed`,
    );
  const plan = await planRemoval(context, store, ref, template);
  if (dryRun) return plan;
  if (plan.problems.length > 0)
    throw new ConflictError(`Can't remove ${name}. ${plan.problems.join(' ')}`);

  requireNamespace(store, namespace, 'write');
  for (const { metadata } of listPipelineSchedules(store, ref))
    await store.schedules.delete(metadata, metadata.uid);
  await deleteTeamRules(context, store, { namespace, pipeline: name });
  if (listUnfinishedRuns(store, ref).length > 0)
    throw new ConflictError(
      `A run of ${name} has just started, so only its schedules and auto-approval rules were deleted. Stop the run, and remove the pipeline again`,
    );
  await context.retiredPipelines.recordRemoval(
    { clusterUid: store.clusterUid, namespace, pipeline: name },
    context.clock.now(),
  );
  await kubeCallOrThrow(() =>
    objects.remove(KINDS.templates, ref, template.metadata.uid),
  );
  return { ...plan, state: 'Removed' };
}

async function authorizeRemoval(
  {
    callers,
    credentials,
    namespacePermissions,
  }: CallContext<ProvisioningServices>,
  ref: PipelineRef,
): Promise<void> {
  await namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadPipelineGovernPermission,
    [ref],
    'remove pipelines',
  );
  const person = await callers.assertPerson(
    credentials,
    'Only users can remove pipelines',
  );
  assertInteractive(person, 'remove pipelines');
}

async function planRemoval(
  context: CallContext<ProvisioningServices>,
  store: ClusterStore,
  ref: PipelineRef,
  template: KubeObject,
): Promise<PipelineRemoval> {
  const { approvalsConfig, db } = context;
  const { cluster, namespace, name } = ref;
  const runs = listUnfinishedRuns(store, ref);
  const dependents = await toDependentViews(context, store, namespace, {
    runs,
    schedules: listPipelineSchedules(store, ref).map(schedule => ({
      schedule,
    })),
  });
  const callers = listCallingTemplates(store, ref).slice(0, MAX_LISTED_NAMES);
  const protection = findProtection(
    template,
    describeFilesToDelete(context.config.provisioning, ref, name),
  );
  return {
    state: 'Planned',
    uid: template.metadata.uid,
    problems: protection
      ? [protection]
      : [
          callers.length > 0 &&
            `Other pipelines use its steps: ${callers.join(
              ', ',
            )}. Change or remove them first.`,
          runs.length > 0 &&
            'It has unfinished runs or requests. Stop them, or wait until they end.',
        ].filter(problem => problem !== false),
    ...dependents,
    hasBatches: await new BatchStore(db).hasAny({
      cluster,
      namespace,
      pipeline: name,
    }),
    handlesRequests:
      approvalsConfig.pipeline === name &&
      (approvalsConfig.cluster ?? cluster) === cluster &&
      (approvalsConfig.namespace ?? namespace) === namespace,
  };
}

/** Why Backstage never removes this template. */
function findProtection(
  template: KubeObject,
  filesToDelete: string,
): string | undefined {
  const { name, labels } = template.metadata;
  if (labels?.[LABELS.pipeline] !== 'true' || name === TRIAL_TEMPLATE)
    return "This WorkflowTemplate isn't a pipeline.";
  const manager = findPipelineManager(template);
  if (manager) {
    const files = isPartOfEnvironment(template) ? '' : ` ${filesToDelete}`;
    return `It is managed by ${manager}. Remove it there.${files}`;
  }
  return isPartOfEnvironment(template)
    ? 'It is part of its environment, whose next change would create it again. Remove the environment instead.'
    : undefined;
}
