import { createExtensionPoint } from '@backstage/backend-plugin-api';
import type { PolicyEvaluator } from './policyEvaluator';

/** A policy evaluator with a lifecycle. The backend creates it at startup, and stops it at shutdown. @public */
export interface PolicyEngine extends PolicyEvaluator {
  /**
   * A health check. Rejects with an actionable message if the engine is unavailable. Omit it if the engine uses
   * no server.
   */
  probe?(options: { signal: AbortSignal }): Promise<void>;
  /** Releases the engine's resources, such as workers and connections. The backend calls it at shutdown. */
  stop(): Promise<void>;
}

/** A factory for a policy engine. Each evaluation must end within `timeoutMs`. @public */
export type OpenPolicyEngine = (options: { timeoutMs: number }) => PolicyEngine;

/** Lets backend modules register their own policy engines. @public */
export interface PolicyEnginesExtensionPoint {
  /** Registers an engine. The backend uses it if `agentWorkloads.policy.engine` is set to `name`. */
  addEngine(name: string, open: OpenPolicyEngine): void;
}

/** The extension point for registering a custom policy engine. @public */
export const policyEnginesExtensionPoint =
  createExtensionPoint<PolicyEnginesExtensionPoint>({
    id: 'agent-workloads.policy-engines',
  });
