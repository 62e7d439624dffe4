import type {
  PolicyEvaluator,
  PolicyInput,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { PolicyVerdicts } from '../admission/recheckApproval';
import type { PipelineKey } from './findPolicy';
import type { PipelinePolicies } from './PipelinePolicies';

interface Services {
  policy: PolicyEvaluator;
  policyTimeoutMs: number;
  clusterClients: ReadonlyArray<{
    store: { name: string };
    pipelinePolicies: PipelinePolicies;
  }>;
}

/** Asks the platform's and the pipeline's policy, as they are now. */
export async function evaluatePolicies(
  { policy, policyTimeoutMs, clusterClients }: Services,
  { cluster, ...key }: PipelineKey & { cluster: string },
  input: PolicyInput,
): Promise<PolicyVerdicts> {
  const client = clusterClients.find(({ store }) => store.name === cluster);
  if (!client) throw new Error(`The config has no cluster "${cluster}"`);
  const signal = AbortSignal.timeout(policyTimeoutMs);
  const [platform, pipelineVerdict] = await Promise.all([
    policy.evaluate(input, { signal }),
    client.pipelinePolicies.evaluate(key, input, { signal }),
  ]);
  return { platform, pipelineVerdict };
}
