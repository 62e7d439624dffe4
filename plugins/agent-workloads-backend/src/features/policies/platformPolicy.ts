import type {
  PolicyEvaluator,
  PolicyInput,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { RegoRule } from '../../core/domain/rules/parseRegoRules';
import { toLocalTime } from '../../core/domain/workload/gates/buildPolicyInput';
import { splitRulesByUsage } from './domain/ruleUsage';
import type { PipelineRef } from './authorizePipelineRead';

const PLACEHOLDER_TERMS = {
  mode: 'PolicyThenManual',
  requiredApprovals: 1,
  allowSelfApproval: false,
  onTimeout: 'Reject',
  threshold: '1.00',
  opaPolicy: 'strict',
} as const;

/** The input of a gate without actions. A policy's limits are read from its decision there, which works with every engine. */
export function buildEmptyGateInput(
  { cluster, namespace, name }: PipelineRef,
  { now, timeZone }: { now: Date; timeZone: string },
): PolicyInput {
  return {
    workload: { namespace, name: '', objective: '', jobId: '', targetUrls: [] },
    pipeline: { name, approvedBefore: false },
    gate: { name: '', attempt: 1, terms: PLACEHOLDER_TERMS },
    steps: {},
    artifacts: [],
    actions: [],
    cluster,
    modelReadsInternet: false,
    now: toLocalTime(now, timeZone),
  };
}

/** The platform's limits on a pipeline's team rules. */
export async function readTeamRuleLimits(
  platform: PolicyEvaluator,
  ref: PipelineRef,
  { signal, ...time }: { now: Date; timeZone: string; signal: AbortSignal },
): Promise<TeamFrame | undefined> {
  const input = buildEmptyGateInput(ref, time);
  return (await platform.evaluate(input, { signal })).teamsMayOverrule;
}

/** The effective rules of the platform's policy, or the server that holds them. */
export async function listPlatformRules(
  platform: PolicyEvaluator,
): Promise<{ rules: RegoRule[]; server?: string }> {
  const source = (await platform.source?.()) ?? { server: platform.engine };
  return 'text' in source
    ? { rules: splitRulesByUsage(source.text).used }
    : { rules: [], ...source };
}
