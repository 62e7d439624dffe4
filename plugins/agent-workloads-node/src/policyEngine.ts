import { createExtensionPoint } from '@backstage/backend-plugin-api';
import type { PolicyEvaluator } from './policyEvaluator';

/**
 * An engine, such as OPA, that evaluates whether an agent's proposed actions are allowed, denied or need human
 * review. Implement it to use your own engine. The backend creates it at startup, and stops it at shutdown.
 * @public
 */
export interface PolicyEngine extends PolicyEvaluator {
  /**
   * A health check. Rejects with an actionable message if the engine is unavailable. Omit it if the engine uses
   * no server.
   */
  probe?(options: { signal: AbortSignal }): Promise<void>;
  /** Releases the engine's resources, such as workers and connections. The backend calls it at shutdown. */
  stop(): Promise<void>;
}

/**
 * A function that creates a custom {@link PolicyEngine}, which evaluates agents' proposed actions. Register it with
 * {@link policyEnginesExtensionPoint}. Each evaluation must end within `timeoutMs`.
 * @public
 */
export type OpenPolicyEngine = (options: { timeoutMs: number }) => PolicyEngine;

/**
 * Lets a backend module register its own engine for the platform's policy, which decides whether agents' proposed
 * actions are allowed, denied or need human review. Pipelines' own Rego policies still apply.
 * @public
 */
export interface PolicyEnginesExtensionPoint {
  /** Registers an engine. The backend uses it if `agentWorkloads.policy.engine` is set to `name`. */
  addEngine(name: string, open: OpenPolicyEngine): void;
}

/**
 * The extension point with which a backend module registers its own engine for the platform's policy on agents'
 * proposed actions. Select the engine with `agentWorkloads.policy.engine` in app-config.
 * @public
 */
export const policyEnginesExtensionPoint =
  createExtensionPoint<PolicyEnginesExtensionPoint>({
    id: 'agent-workloads.policy-engines',
  });
