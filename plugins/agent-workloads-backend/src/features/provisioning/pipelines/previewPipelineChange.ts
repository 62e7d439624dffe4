import { isDeepStrictEqual } from 'node:util';
import {
  agentWorkloadPipelineApplyPermission,
  type AgentWorkloadSchedule,
  type PipelineChangePreview,
  type PipelineRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError } from '@backstage/errors';
import type {
  ArgoParameter,
  WorkflowTemplate,
} from '../../../core/domain/argo/types';
import { readPipelineApproval } from '../../../core/domain/pipeline/floor';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { assertNotConnected } from '../../../core/kube/namespaces/requireNamespace';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { ProvisioningServices } from '../services';
import {
  findParameterProblem,
  listScheduleDifferences,
  resolveScheduledSpec,
} from '../../schedules';
import { applyLaunchAnswers } from './applyLaunchAnswers';
import {
  listPipelineSchedules,
  listUnfinishedRuns,
} from './pipelineDependents';
import { type DependentSchedule, toDependentViews } from './toDependentViews';

interface PipelineChange {
  before: WorkflowTemplate;
  after: WorkflowTemplate;
}

/** Lists the runs and schedules that are affected if a pipeline's form is submitted with these answers. */
export async function previewPipelineChange(
  context: CallContext<ProvisioningServices>,
  ref: PipelineRef,
  answers: unknown,
): Promise<PipelineChangePreview> {
  const store = getClusterOrThrow(context.clusters, ref.cluster);
  await context.namespacePermissions.assertAllowed(
    context.credentials,
    agentWorkloadPipelineApplyPermission,
    [{ ...ref, template: ref }],
    `change ${ref.name}`,
  );
  assertNotConnected(store, ref.namespace);
  const before = await store.readTemplate(ref);
  if (!before)
    throw new NotFoundError(
      `There is no pipeline "${ref.name}" in ${ref.namespace}`,
    );
  const change = { before, after: applyLaunchAnswers(before, answers) };
  const schedules = listPipelineSchedules(store, ref);
  const views = await toDependentViews(context, store, ref.namespace, {
    // A run that hasn't started gets the new version.
    runs: listUnfinishedRuns(store, ref).filter(
      ({ status }) => status?.argoWorkflow,
    ),
    schedules: schedules.flatMap(
      schedule => findScheduleEffect(context, store, schedule, change) ?? [],
    ),
  });
  return { ...views, hasSchedules: schedules.length > 0 };
}

function findScheduleEffect(
  { settings }: CallContext<ProvisioningServices>,
  store: ClusterStore,
  schedule: AgentWorkloadSchedule,
  change: PipelineChange,
): DependentSchedule | undefined {
  const problem = findParameterProblem(schedule, change.after, store);
  const pipeline = { template: change.after, settings };
  const { parameters } = resolveScheduledSpec(schedule, pipeline).orchestration;
  const own = new Map(Object.entries(parameters ?? {}));
  const changed = listChangedDefaults(change);
  const newDefaults = changed
    .map(({ name }) => name)
    .filter(name => !own.has(name));
  const keptParameters = changed
    .filter(({ name, value }) => own.has(name) && own.get(name) !== value)
    .map(({ name }) => name);
  const changedTerms = listChangedTerms(change);
  const keepsApproval = listScheduleDifferences(schedule, pipeline).some(
    ({ field }) => changedTerms.includes(field),
  );
  return problem ||
    keptParameters.length + newDefaults.length > 0 ||
    keepsApproval
    ? { schedule, problem, keptParameters, newDefaults, keepsApproval }
    : undefined;
}

function listChangedDefaults({
  before,
  after,
}: PipelineChange): ArgoParameter[] {
  const previous = new Map(
    before.spec.arguments?.parameters?.map(each => [
      each.name,
      (each.value ?? each.default)?.toString(),
    ]),
  );
  return (after.spec.arguments?.parameters ?? []).filter(
    ({ name, value }) => value !== undefined && value !== previous.get(name),
  );
}

function listChangedTerms({ before, after }: PipelineChange): string[] {
  const previous = new Map(
    Object.entries(readPipelineApproval(before).defaults),
  );
  return Object.entries(readPipelineApproval(after).defaults)
    .filter(([name, value]) => !isDeepStrictEqual(value, previous.get(name)))
    .map(([name]) => name);
}
