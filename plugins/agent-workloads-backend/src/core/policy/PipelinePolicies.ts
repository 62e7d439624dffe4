import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Clock } from '../runtime/Clock';
import { applyPolicyErrors } from '../domain/rules/policyErrors';
import { findRuleOrigin } from '../domain/rules/origins';
import type { PipelineVerdict } from '../domain/rules/overruleWithTeamRules';
import type { ClusterStore } from '../kube/ClusterStore';
import { evaluateUnconfirmed } from './evaluateUnconfirmed';
import { readPolicy, type PipelineKey } from './findPolicy';
import {
  buildOrphanedPolicyReason,
  type OrphanedPolicies,
} from './OrphanedPolicies';
import type { PolicyChangeStore } from './PolicyChangeStore';
import type { PolicyHolds } from './PolicyHolds';
import { PolicyInterruptedError } from './PolicyWorker';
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
  policyHolds: Pick<PolicyHolds, 'isHeld'>;
  openEngine(): RegoEngine;
  clock: Clock;
}

/** Lets the questions about one gate share a read, so that one version of the policy answers them all. */
export interface SharedPolicyRead {
  result?: Awaited<ReturnType<typeof readPolicy>>;
}

/** A worker thread, and the environment that used it last. */
interface Engine {
  rego: RegoEngine;
  namespace: string;
  users: number;
  cancelStop?(): void;
}

/**
 * Evaluates the policies that pipeline owners write. No two environments use a worker thread at the same time, so a
 * policy that never terminates can only delay gates of the same environment. Idle threads are shared, because each
 * takes about 40 MB.
 */
export class PipelinePolicies {
  readonly #options: Options;
  readonly #engines = new Set<Engine>();

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Returns undefined if the pipeline has no policy, and rejects if its policy is unusable. Reads the source each time,
   * so changes apply immediately, except for calls with the same `read`.
   */
  async evaluate(
    key: PipelineKey,
    input: PolicyInput,
    { signal, read = {} }: { signal: AbortSignal; read?: SharedPolicyRead },
  ): Promise<PipelineVerdict | undefined> {
    const { orphanedPolicies, store, policyHolds } = this.#options;
    read.result ??= await readPolicy(store, key);
    const { policies, found } = read.result;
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
    const isHeld = await policyHolds.isHeld(store, key, found.text);
    return this.#withEngine(key.namespace, async rego => {
      const decide = () => rego.decide(found, input, signal);
      if (isHeld)
        return evaluateUnconfirmed(
          { file: found.name, source: 'pipeline' },
          signal,
          decide,
        );
      const decision = await decide();
      const team = await rego
        .decideTeamRules(found, input, signal)
        .catch(error => {
          // Team rules only allow more, so people can decide without them.
          if (signal.aborted || !(error instanceof PolicyInterruptedError))
            throw error;
          return undefined;
        });
      if (!team) return { ...decision, areRulesSkipped: true };
      const { rules, errors } = team;
      const verdict = applyPolicyErrors(decision, errors);
      if (rules.length === 0) return verdict;
      const last = await this.#options.policyChanges.getLatest(
        store.clusterUid,
        key,
      );
      return {
        ...verdict,
        rules: rules.map(rule => ({
          ...rule,
          origin: findRuleOrigin(last, found.text, rule.name),
        })),
      };
    });
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#engines].map(engine => this.#stop(engine)));
  }

  async #withEngine(
    namespace: string,
    use: (rego: RegoEngine) => Promise<PipelineVerdict>,
  ): Promise<PipelineVerdict> {
    const { clock, openEngine } = this.#options;
    const engines = [...this.#engines];
    const engine: Engine = engines.find(one => one.namespace === namespace) ??
      engines.find(({ users }) => users === 0) ?? {
        rego: openEngine(),
        namespace,
        users: 0,
      };
    this.#engines.add(engine);
    engine.cancelStop?.();
    engine.namespace = namespace;
    engine.users += 1;
    try {
      return await use(engine.rego);
    } finally {
      engine.users -= 1;
      if (engine.users === 0 && this.#engines.has(engine))
        engine.cancelStop = clock.schedule(
          () => void this.#stop(engine),
          IDLE_TIMEOUT_MS,
        );
    }
  }

  #stop(engine: Engine): Promise<void> {
    this.#engines.delete(engine);
    engine.cancelStop?.();
    return engine.rego.stop();
  }
}
