import {
  addAmounts,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyAction,
  PolicyInput,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { listAttemptAuthors } from '../../gate/authors';
import { isEmptyProposal, type Proposal } from '../../contract/proposal';
import {
  type Evidence,
  listNamedSteps,
  type StoredFile,
  listUpstreamArtifacts,
  canModelReadInternet,
} from '../../gate/evidence';
import {
  applyActionDescriptors,
  addRegistryAttributes,
  type ActionDescriptors,
} from '../../actions/actionDescriptors';
import type { RequestContent } from '../../contract/requestContent';
import { getRequestKey, REQUEST_STEP_NAME } from '../../run/requestKey';
import type { ObservedWorkload } from '../observed';
import { collectOutputs } from '../../run/readWorkflow';
import { type Run } from '../../run/Run';
import { getRunBucket } from '../getRunBucket';

type WorkloadFacts = Pick<
  ObservedWorkload,
  | 'workload'
  | 'spec'
  | 'cluster'
  | 'now'
  | 'settings'
  | 'environment'
  | 'connection'
  | 'kind'
  | 'target'
  | 'usage'
  | 'lineage'
>;

/** Builds what the policy sees at a gate: the evidence that approvers see, and the gate's terms. `readGateFacts` completes it. */
export function buildPolicyInput(options: {
  observed: WorkloadFacts;
  run: Run;
  gate: WorkloadGate;
  evidence: Evidence;
  files: readonly StoredFile[];
  descriptors?: ActionDescriptors;
  requestOutputs?: RequestContent['outputs'];
}): PolicyInput {
  const {
    observed,
    run,
    gate,
    evidence,
    descriptors = {},
    requestOutputs,
  } = options;
  const base = buildInputWithoutEvidence(observed, gate);
  const bucket = getRunBucket(observed) ?? '';
  const proposal =
    evidence.proposal && 'proposal' in evidence.proposal
      ? evidence.proposal.proposal
      : undefined;
  return {
    ...base,
    steps: {
      ...(evidence.values
        ? collectWholeOutputs(run, gate.nodeId)
        : evidence.outputs),
      ...(requestOutputs && {
        [REQUEST_STEP_NAME]: { outputs: requestOutputs },
      }),
    },
    artifacts: listUpstreamArtifacts(run, gate.nodeId).map(artifact => {
      const files = options.files.filter(
        ({ nodeId, artifact: name }) =>
          nodeId === artifact.nodeId && name === artifact.artifact,
      );
      const scheme = artifact.inCloudStorage ? 'gs' : 's3';
      return {
        step: artifact.step,
        name: artifact.artifact,
        uri: `${artifact.inPortal ? 'portal:' : `${scheme}://${bucket}`}/${
          artifact.key
        }`,
        ...(files.length > 0 && {
          bytes: files.reduce((sum, { bytes }) => sum + bytes, 0),
        }),
      };
    }),
    ...(proposal && toProposalInput(proposal, descriptors)),
    modelReadsInternet: canModelReadInternet(run, gate.nodeId),
  };
}

/** The part of the input that says which gate this is. It needs neither the run nor its files. */
export function buildInputWithoutEvidence(
  observed: WorkloadFacts,
  gate: WorkloadGate,
): PolicyInput {
  const { metadata } = observed.workload;
  const { spec, lineage } = observed;
  const { name, uid: workloadUid } = metadata;
  const authors = listAttemptAuthors(observed.workload, lineage);
  return {
    workload: {
      namespace: metadata.namespace,
      name: metadata.name,
      objective: spec.objective,
      ...(spec.owner !== undefined && { owner: spec.owner }),
      jobId: spec.jobId ?? metadata.name,
      targetUrls: spec.targetUrls ?? [],
    },
    pipeline: {
      name: spec.orchestration.workflowTemplateRef.name,
      approvedBefore: false,
    },
    ...(getRequestKey({ name, workloadUid, spec }) && { isRequest: true }),
    ...(observed.target && { target: observed.target }),
    gate: { name: gate.name, attempt: gate.attempt, terms: gate.terms },
    steps: {},
    artifacts: [],
    actions: [],
    ...(gate.terms.requester !== undefined && {
      requester: gate.terms.requester,
    }),
    ...(authors.length > 0 && { authors }),
    ...(lineage?.hasUnknownAuthor && { hasUnknownAuthor: true }),
    ...(observed.usage && { usage: observed.usage }),
    modelReadsInternet: true,
    cluster: observed.cluster,
    now: toLocalTime(observed.now, observed.settings.timeZone),
  };
}

/** The part of the policy's input that comes from the proposal. */
export function toProposalInput(
  proposal: Proposal,
  descriptors: ActionDescriptors,
): Pick<
  PolicyInput,
  'actions' | 'nothingProposed' | 'confidence' | 'confidenceBasis'
> {
  const { confidence, confidenceBasis } = proposal;
  const described = applyActionDescriptors(proposal, descriptors);
  return {
    actions: toPolicyActions(addRegistryAttributes(described, descriptors)),
    ...(isEmptyProposal(proposal) && { nothingProposed: true }),
    ...(confidence !== undefined && { confidence }),
    ...(confidenceBasis && { confidenceBasis }),
  };
}

/** The evidence has only the digests of the whole values. */
function collectWholeOutputs(
  { trace, nodes }: Run,
  nodeId: string,
): Run['outputs'] {
  return collectOutputs(
    listNamedSteps(trace, nodeId).map(({ id, displayName }) => ({
      displayName,
      outputs: nodes[id]?.outputs?.parameters ?? [],
    })),
  );
}

/** Actions as the policy sees them. Agents write amounts as numbers or as texts. */
export function toPolicyActions(
  actions: readonly PolicyAction[],
): PolicyAction[] {
  return actions.map(({ amount: _amount, ...action }) => {
    const { sums } = addAmounts([action]);
    const [money] = sums;
    return money
      ? {
          ...action,
          amount: { value: Number(money.value), currency: money.currency },
        }
      : action;
  });
}

/** Cached by time zone, because creating a formatter takes longer than building the rest of the policy input. */
const timeFormatters = new Map<string, Intl.DateTimeFormat>();

function getTimeFormatter(timeZone: string): Intl.DateTimeFormat {
  const formatter =
    timeFormatters.get(timeZone) ??
    new Intl.DateTimeFormat('en-GB', {
      timeZone,
      weekday: 'long',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
    });
  timeFormatters.set(timeZone, formatter);
  return formatter;
}

/** The local time for policies. */
export function toLocalTime(now: Date, timeZone: string): PolicyInput['now'] {
  const parts = getTimeFormatter(timeZone).formatToParts(now);
  const part = (type: string) =>
    parts.find(other => other.type === type)?.value ?? '';
  return {
    iso: now.toISOString(),
    weekday: part('weekday'),
    minuteOfDay: Number(part('hour')) * 60 + Number(part('minute')),
    timeZone,
  };
}
