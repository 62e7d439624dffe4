import type {
  AgentWorkloadSpec,
  LaunchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson, sha256Hex } from '../../domain/digest';

const MAX_WORKLOAD_NAME = 52;
const SUFFIX_LENGTH = 5;
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/** The id of a launch. The same user, cluster, namespace and key give the same id. */
export function computeLaunchId(launch: {
  by: string;
  cluster: string;
  namespace: string;
  key: string;
}): string {
  return sha256Hex(canonicalJson(launch));
}

/** The name if the requester gave none. It depends on the launch id, so a retry finds the first workload. */
export function generateWorkloadName(
  pipeline: string,
  launchId: string,
  maxLength = MAX_WORKLOAD_NAME,
): string {
  const base = pipeline
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, maxLength - SUFFIX_LENGTH - 1)
    .replace(/^-+|-+$/g, '');
  const suffix = Array.from(
    Buffer.from(launchId, 'hex').subarray(0, SUFFIX_LENGTH),
    byte => ALPHABET[byte % ALPHABET.length],
  ).join('');
  return `${base || 'workload'}-${suffix}`;
}

/**
 * The CRD requires two decimals, e.g. `0.90` for `0,9`. Other input is left for the CRD to reject.
 */
function withTwoDecimals(confidence: string): string {
  return /^(\d|\d?[.,]\d{1,2})$/.test(confidence)
    ? Number(confidence.replace(',', '.')).toFixed(2)
    : confidence;
}

/** Builds the spec from a request. The requester is not part of it. */
export function buildLaunchSpec(
  request: LaunchRequest,
  owner: string | undefined,
): AgentWorkloadSpec {
  const { threshold, opaPolicy, ...approval } = request.approval ?? {};
  const { name, kind } = request.pipeline;
  const { targetUrls, autoApproveThreshold = threshold } = request;
  const spec: AgentWorkloadSpec = {
    objective: request.objective,
    owner,
    jobId: request.jobId,
    // Forms send an empty list for a pipeline without target URLs, which the CRD rejects.
    targetUrls: targetUrls?.length ? targetUrls : undefined,
    targetBucket: request.targetBucket,
    targetPrefix: request.targetPrefix,
    orchestration: {
      type: 'argo',
      workflowTemplateRef: { name, kind: kind ?? 'WorkflowTemplate' },
      parameters: request.parameters,
    },
    autoApproveThreshold:
      autoApproveThreshold && withTwoDecimals(autoApproveThreshold),
    opaPolicy: request.opaPolicy ?? opaPolicy,
    approval: request.approval && approval,
    timeouts: request.timeouts,
  };
  // Removes undefined fields: the seal must match what the API server stores.
  return JSON.parse(JSON.stringify(spec));
}
