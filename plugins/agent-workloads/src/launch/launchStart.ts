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

const DEFAULT_SECONDS = 30 * 60;
const PARAMETER = 'parameters.';

/** Fields that a URL can fill in, by their names there. It also has `url` and `parameters.NAME`. */
const TEXTS = {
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

/** What was launched before, and what applies to empty fields. */
type Earlier = {
  spec: WorkloadDetail['spec'];
  terms?: ApprovalRules;
  /** Default: that of the resource. People did not choose it. */
  gateSeconds?: number;
};

/** Initial values of the form: those of the earlier run, replaced by those in the URL. */
export function startOf(
  params: URLSearchParams,
  earlier?: Earlier,
): LaunchForm {
  const before = earlier ? formOf(earlier) : EMPTY_FORM;
  const urls = params.getAll('url');
  const texts = Object.entries(TEXTS)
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
 * The form of an earlier run. Leaves out values that equal a default. Also leaves out the name and the job id, which
 * belong to that run.
 */
function formOf({
  spec: applied,
  terms = {},
  gateSeconds = DEFAULT_SECONDS,
}: Earlier): LaunchForm {
  // The cluster has validated it against the CRD.
  const spec = applied as unknown as AgentWorkloadSpec;
  const { approval = {}, timeouts = {} } = spec;
  const unless = (value: unknown = '', usual: unknown = '') =>
    String(value) === String(usual) ? '' : String(value);
  return {
    ...EMPTY_FORM,
    objective: spec.objective,
    targetUrls: spec.targetUrls?.length
      ? spec.targetUrls
      : EMPTY_FORM.targetUrls,
    owner: spec.owner ?? '',
    targetPrefix: spec.targetPrefix ?? '',
    parameters: spec.orchestration.parameters ?? {},
    autoApproveThreshold: unless(spec.autoApproveThreshold, terms.threshold),
    mode: unless(approval.mode, terms.mode),
    requiredApprovals: unless(
      approval.requiredApprovals,
      terms.requiredApprovals,
    ),
    mustInclude: unless(approval.mustInclude, terms.mustInclude)
      ? approval.mustInclude ?? []
      : [],
    // The same rule with other people is another rule.
    onTimeout: unless(approval.escalateTo, terms.escalateTo)
      ? approval.onTimeout ?? ''
      : unless(approval.onTimeout, terms.onTimeout),
    escalateTo: approval.escalateTo ?? [],
    opaPolicy: unless(spec.opaPolicy, terms.opaPolicy),
    gateMinutes: minutesOf(timeouts.suspendGate, gateSeconds),
    runMinutes: minutesOf(timeouts.execution),
  };
}

/** With two decimals, which are enough for each second. */
function minutesOf(
  seconds: number = DEFAULT_SECONDS,
  usual: number = DEFAULT_SECONDS,
): string {
  return seconds === usual ? '' : String(Math.round(seconds / 0.6) / 100);
}

/** The form with what a schedule launches. It keeps the job id, which all of its runs have. */
export function startOfSchedule(
  { spec = {} }: Pick<ScheduleView, 'spec'>,
  { terms, gateSeconds }: Pick<PipelineView, 'terms' | 'gateSeconds'> = {},
): LaunchForm {
  const { jobId = '' } = spec;
  const start = startOf(new URLSearchParams(), { spec, terms, gateSeconds });
  return { ...start, jobId: String(jobId) };
}

/** The form with the change and the components of an earlier batch, without those that were merged or declined. */
export function startOfBatch(
  { launch, targets }: Batch,
  params: URLSearchParams,
  pipeline?: PipelineView,
): LaunchForm {
  const spec = {
    ...launch,
    orchestration: { parameters: launch.parameters },
    timeouts: { suspendGate: pipeline?.gateSeconds, ...launch.timeouts },
  };
  const rows = params.get('rows')?.split('.');
  const refs = targets
    .filter(
      (target, at) =>
        !isSettled(target) && (rows?.includes(String(at)) ?? true),
    )
    .map(({ entityRef }) => entityRef);
  return withTargets(pipeline, formOf({ ...pipeline, spec }), refs);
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

/** Who may approve what was launched before. The form has no fields for it. */
export function hiddenTerms({ spec = {} }: Partial<Source>): ApprovalRules {
  const { approval = {} }: Partial<AgentWorkloadSpec> = spec;
  const { approvers, allowSelfApproval } = approval;
  return {
    ...(approvers && { approvers }),
    ...(allowSelfApproval !== undefined && { allowSelfApproval }),
  };
}

/** Adds what was launched before, and what the form does not show. */
export function withHidden(
  request: LaunchRequest,
  source: Partial<Source>,
): LaunchRequest {
  const { targetBucket }: Partial<AgentWorkloadSpec> = source.spec ?? {};
  const { cluster, namespace } = request;
  const isSamePlace =
    cluster === source.cluster && namespace === source.namespace;
  const approval = { ...hiddenTerms(source), ...request.approval };
  return {
    ...request,
    // Each environment has its own bucket.
    ...(isSamePlace && targetBucket && { targetBucket }),
    ...(Object.keys(approval).length > 0 && { approval }),
  };
}

/** The parameters of the URL that fill in the form. `step` is left over from links of earlier versions. */
export function formParams(params: URLSearchParams): URLSearchParams {
  const start = new URLSearchParams(params);
  start.delete('pipeline');
  start.delete('step');
  return start;
}
