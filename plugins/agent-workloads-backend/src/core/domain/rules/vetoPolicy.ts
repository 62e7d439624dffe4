import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { RegoRule } from './parseRegoRules';

/*
 * A policy that only denies some requests allows all others, as does the one that is created for a pipeline's first team
 * rule. Its author has said nothing about which requests need a person, so its `allow` is no approval. Such a policy never
 * asks for a review, and it allows a request of which it knows nothing.
 */

export function mayAskForReview(rules: readonly RegoRule[]): boolean {
  return rules.some(({ body }) => body.includes('"review"'));
}

/** A request at the same gate and time, from somebody else, for an action that no policy names. */
export function toUnknownRequest(input: PolicyInput): PolicyInput {
  const { workload, pipeline, gate, modelReadsInternet, cluster, now } = input;
  const { namespace, name, jobId } = workload;
  const requester = 'user:default/unknown';
  return {
    workload: { namespace, name, jobId, objective: 'Unknown', targetUrls: [] },
    pipeline,
    isRequest: true,
    gate: { ...gate, terms: { ...gate.terms, requester } },
    steps: {},
    artifacts: [],
    actions: [{ id: 'unknown', title: 'Unknown', destructive: false }],
    modelReadsInternet,
    requester,
    cluster,
    now,
  };
}

/** Takes a decision as the policy wrote it, so that an error which only the unknown request causes changes nothing. */
export function allowsEverything(decision: unknown): boolean {
  const { verdict, actions } = Object(decision);
  return (
    verdict === 'allow' &&
    Object.values(actions ?? []).every(each => Object(each).verdict === 'allow')
  );
}
