import type {
  PolicyEvaluator,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { toLocalTime } from '../../core/domain/gate/buildPolicyInput';
import type { RegoRule } from '../../core/domain/rules/parseRegoRules';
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

/**
 * The platform's limits on a pipeline's team rules. Read by evaluating a gate without actions, which works with every
 * engine.
 */
export async function readTeamRuleLimits(
  platform: PolicyEvaluator,
  { cluster, namespace, name }: PipelineRef,
  {
    now,
    timeZone,
    signal,
  }: { now: Date; timeZone: string; signal: AbortSignal },
): Promise<TeamFrame | undefined> {
  const { teamsMayOverrule } = await platform.evaluate(
    {
      workload: {
        namespace,
        name: '',
        objective: '',
        jobId: '',
        targetUrls: [],
      },
      pipeline: { name, approvedBefore: false },
      gate: { name: '', attempt: 1, terms: PLACEHOLDER_TERMS },
      ...{ steps: {}, artifacts: [], actions: [], cluster },
      modelReadsInternet: false,
      now: toLocalTime(now, timeZone),
    },
    { signal },
  );
  return teamsMayOverrule;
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
