import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Clock } from '../runtime/Clock';
import { findRuleOrigin } from '../domain/rules/origins';
import type { PipelineVerdict } from '../domain/rules/overruleWithTeamRules';
import type { ClusterStore } from '../kube/ClusterStore';
import { readPolicy, type PipelineKey } from './findPolicy';
import {
  buildOrphanedPolicyReason,
  type OrphanedPolicies,
} from './OrphanedPolicies';
import type { PolicyChangeStore } from './PolicyChangeStore';
import type { RegoEngine } from './RegoEngine';

/** An idle worker thread is stopped after this time. */
const IDLE_TIMEOUT_MS = 60_000;

interface Options {
  store: Pick<
    ClusterStore,
    | 'readPolicies'
    | 'findPolicyCopies'
    | 'clusterUid'
    | 'templates'
    | 'clusterTemplates'
  >;
  orphanedPolicies: Pick<OrphanedPolicies, 'findPossiblePredecessors'>;
  policyChanges: Pick<PolicyChangeStore, 'getLatest'>;
  openEngine(): RegoEngine;
  clock: Clock;
}

/**
 * Evaluates the policies that pipeline owners write. Each environment has its own worker thread, so a policy that never
 * terminates can only delay gates of the same environment.
 */
export class PipelinePolicies {
  readonly #options: Options;
  readonly #engines = new Map<string, { rego: RegoEngine; rest(): void }>();

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Returns undefined if the pipeline has no policy, and rejects if its policy is unusable. Reads the source each time,
   * so changes apply immediately.
   */
  async evaluate(
    key: PipelineKey,
    input: PolicyInput,
    { signal }: { signal: AbortSignal },
  ): Promise<PipelineVerdict | undefined> {
    const { orphanedPolicies, store, policyChanges } = this.#options;
    const { policies, found } = await readPolicy(store, key);
    if (!found) {
      const predecessors = await orphanedPolicies.findPossiblePredecessors(
        store,
        key,
        policies,
      );
      return predecessors.length > 0
        ? {
            verdict: 'review',
            reasons: [buildOrphanedPolicyReason(predecessors)],
          }
        : undefined;
    }
    if ('problem' in found) throw new Error(found.problem);
    const rego = this.#getEngine(key.namespace);
    const verdict = await rego.decide(found, input, signal);
    const rules = await rego.evaluateTeamRules(found, input, signal);
    if (rules.length === 0) return verdict;
    const last = await policyChanges.getLatest(store.clusterUid, key);
    return {
      ...verdict,
      rules: rules.map(rule => ({
        ...rule,
        origin: findRuleOrigin(last, found.text, rule.name),
      })),
    };
  }

  async stop(): Promise<void> {
    const engines = [...this.#engines.values()];
    this.#engines.clear();
    engines.forEach(({ rest }) => rest());
    await Promise.all(engines.map(({ rego }) => rego.stop()));
  }

  #getEngine(namespace: string): RegoEngine {
    const running = this.#engines.get(namespace);
    running?.rest();
    const rego = running?.rego ?? this.#options.openEngine();
    const rest = this.#options.clock.schedule(() => {
      this.#engines.delete(namespace);
      void rego.stop();
    }, IDLE_TIMEOUT_MS);
    this.#engines.set(namespace, { rego, rest });
    return rego;
  }
}
