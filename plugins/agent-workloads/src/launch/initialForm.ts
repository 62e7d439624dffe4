import type {
  AgentWorkloadSpec,
  ApprovalRules,
  Batch,
  LaunchRequest,
  PipelineView,
  ScheduleView,
  WorkloadDetail,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EMPTY_FORM, type LaunchForm } from './launchForm';
import { isSettled } from '../batches/targetStates';
import { withTargets } from './targets';

const PARAMETER = 'parameters.';

/** Fields that a URL can fill in, by their names there. It also has `url` and `parameters.NAME`. */
const FIELDS_BY_QUERY_PARAM = {
  name: 'name',
  objective: 'objective',
  owner: 'owner',
  jobId: 'jobId',
  prefix: 'targetPrefix',
  threshold: 'autoApproveThreshold',
  requiredApprovals: 'requiredApprovals',
  gateMinutes: 'gateMinutes',
  runMinutes: 'runMinutes',
} as const satisfies Record<string, keyof LaunchForm>;

/** The earlier run in the URL, or the schedule that the user changes. */
export function parseSourceRef(
  params: URLSearchParams,
  key: 'like' | 'schedule' = 'like',
): (WorkloadRef & { attempt?: number }) | undefined {
  const [cluster, namespace, name, attempt, uid] = (
    params.get(key) ?? ''
  ).split('/');
  return cluster && namespace && name
    ? {
        cluster,
        namespace,
        name,
        ...(attempt && { attempt: Number(attempt) }),
        ...(uid && { uid }),
      }
    : undefined;
}

type EarlierRun = Pick<WorkloadDetail, 'spec'>;

/** Initial values of the form: those of the earlier run, replaced by those in the URL. */
export function getInitialForm(
  params: URLSearchParams,
  earlier?: EarlierRun,
): LaunchForm {
  const before = earlier ? specToForm(earlier) : EMPTY_FORM;
  const urls = params.getAll('url');
  const texts = Object.entries(FIELDS_BY_QUERY_PARAM)
    .filter(([key]) => params.has(key))
    .map(([key, field]) => [field, params.get(key)]);
  const parameters = [...params]
    .filter(([key]) => key.startsWith(PARAMETER))
    .map(([key, value]) => [key.slice(PARAMETER.length), value]);
  return {
    ...before,
    ...Object.fromEntries(texts),
    targetUrls: urls.length > 0 ? urls : before.targetUrls,
    parameters: { ...before.parameters, ...Object.fromEntries(parameters) },
  };
}

/**
 * The form of an earlier run. A stored value stays, even if it equals today's default. Leaves out the name and the job id,
 * which belong to that run.
 */
function specToForm({ spec: applied }: EarlierRun): LaunchForm {
  // The cluster has validated it against the CRD.
  const spec = applied as unknown as AgentWorkloadSpec;
  const { approval = {}, timeouts = {} } = spec;
  return {
    ...EMPTY_FORM,
    objective: spec.objective,
    targetUrls: spec.targetUrls?.length
      ? spec.targetUrls
      : EMPTY_FORM.targetUrls,
    owner: spec.owner ?? '',
    targetPrefix: spec.targetPrefix ?? '',
    parameters: spec.orchestration.parameters ?? {},
    autoApproveThreshold: String(spec.autoApproveThreshold ?? ''),
    mode: approval.mode ?? '',
    requiredApprovals: String(approval.requiredApprovals ?? ''),
    mustInclude: approval.mustInclude ?? [],
    onTimeout: approval.onTimeout ?? '',
    escalateTo: approval.escalateTo ?? [],
    opaPolicy: spec.opaPolicy ?? '',
    gateMinutes: toMinutesInput(timeouts.suspendGate),
    runMinutes: toMinutesInput(timeouts.execution),
  };
}

/** Rounds to two decimals, which is enough to preserve whole seconds. */
function toMinutesInput(seconds: number | string | undefined): string {
  return seconds ? String(Math.round(Number(seconds) / 0.6) / 100) : '';
}

/**
 * The form with what a schedule launches. It keeps the job id, which all of its runs have. An empty field would get the
 * pipeline's default, so a field is also filled in where the schedule differs without storing a value.
 */
export function scheduleToForm({
  spec = {},
  differences = [],
  owner,
}: Pick<ScheduleView, 'spec' | 'differences' | 'owner'>): LaunchForm {
  const form = specToForm({ spec });
  const getOwn = (name: (typeof differences)[number]['field']) =>
    differences.find(({ field }) => field === name)?.schedule ?? '';
  return {
    ...form,
    // A schedule from Git can have an unquoted `true` or `5`.
    parameters: Object.fromEntries(
      Object.entries(form.parameters).map(([name, value]) => [
        name,
        String(value),
      ]),
    ),
    owner: form.owner || (owner ?? ''),
    jobId: String(spec.jobId ?? ''),
    mode: form.mode || getOwn('mode'),
    opaPolicy: form.opaPolicy || getOwn('opaPolicy'),
    autoApproveThreshold: form.autoApproveThreshold || getOwn('threshold'),
    requiredApprovals: form.requiredApprovals || getOwn('requiredApprovals'),
    onTimeout: form.onTimeout || getOwn('onTimeout'),
    gateMinutes: form.gateMinutes || toMinutesInput(getOwn('gateSeconds')),
    runMinutes: form.runMinutes || toMinutesInput(getOwn('runSeconds')),
  };
}

/** The form with the change and the components of an earlier batch, without those that were merged or declined. */
export function batchToForm(
  { launch, targets }: Batch,
  params: URLSearchParams,
  pipeline?: PipelineView,
): LaunchForm {
  const spec = {
    ...launch,
    orchestration: { parameters: launch.parameters },
  };
  const rows = params.get('rows')?.split('.');
  const refs = targets
    .filter(
      (target, at) =>
        !isSettled(target) && (rows?.includes(String(at)) ?? true),
    )
    .map(({ entityRef }) => entityRef);
  return withTargets(pipeline, specToForm({ spec }), refs);
}

export function withPreselected(
  form: LaunchForm,
  pipeline?: PipelineView,
): LaunchForm {
  const preselected = (pipeline?.parameters ?? []).flatMap(
    ({ name, preselected: value }) =>
      value === undefined ? [] : [[name, value]],
  );
  return {
    ...form,
    parameters: { ...Object.fromEntries(preselected), ...form.parameters },
  };
}

/** An earlier run, or a schedule. */
type Source = Pick<ScheduleView, 'cluster' | 'namespace' | 'spec'>;

/** The approval settings of a copied run or schedule that the form has no fields for. */
export function getHiddenTerms({ spec = {} }: Partial<Source>): ApprovalRules {
  const { approval = {} }: Partial<AgentWorkloadSpec> = spec;
  const { approvers, allowSelfApproval } = approval;
  return {
    ...(approvers && { approvers }),
    ...(allowSelfApproval !== undefined && { allowSelfApproval }),
  };
}

/** Carries over the settings of a copied run or schedule that the form doesn't show. */
export function withHiddenFields(
  request: LaunchRequest,
  source: Partial<Source>,
): LaunchRequest {
  const { targetBucket }: Partial<AgentWorkloadSpec> = source.spec ?? {};
  const { cluster, namespace } = request;
  const isSamePlace =
    cluster === source.cluster && namespace === source.namespace;
  const approval = { ...getHiddenTerms(source), ...request.approval };
  return {
    ...request,
    // Each environment has its own bucket.
    ...(isSamePlace && targetBucket && { targetBucket }),
    ...(Object.keys(approval).length > 0 && { approval }),
  };
}

/** The parameters of the URL that fill in the form. */
export function getFormParams(params: URLSearchParams): URLSearchParams {
  const start = new URLSearchParams(params);
  start.delete('pipeline');
  return start;
}
