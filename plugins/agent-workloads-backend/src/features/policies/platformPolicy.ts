import type {
  PolicyEvaluator,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { toLocalTime } from '../../core/domain/gate/buildPolicyInput';
import type { RegoRule } from '../../core/domain/rules/parseRegoRules';
import { splitByUsage } from './domain/ruleUsage';
import type { PipelineRef } from './authorizePipelineRead';

const PLACEHOLDER_TERMS = {
  mode: 'PolicyThenManual',
  requiredApprovals: 1,
  allowSelfApproval: false,
  onTimeout: 'Reject',
  threshold: '1.00',
  opaPolicy: 'strict',
} as const;

/** The frame for a pipeline. It is the policy's answer to a gate without actions, so it works with every engine. */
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

/** The rules that count in the platform's policy, or who has them. */
export async function listPlatformRules(
  platform: PolicyEvaluator,
): Promise<{ rules: RegoRule[]; server?: string }> {
  const source = (await platform.source?.()) ?? { server: platform.engine };
  return 'text' in source
    ? { rules: splitByUsage(source.text).used }
    : { rules: [], ...source };
}
