import { createPolicyScanner } from './createPolicyScanner';
import { addPolicyRoutes } from './router';
import type { PolicyServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { registerAddRule } from './ruleRequests';
import { sendRuleDigests } from './sendRuleDigests';

const DIGEST_TASK = 'send-team-rule-digests';
/** A trial evaluates many gates at once. */
const TRIAL_TIMEOUT_MS = 30_000;

/** The policy editor with its trials, and team rules. */
export function initPolicies(
  services: PolicyServices,
  extensions: ExtensionRegistry,
): void {
  const { autoApprovals, scheduler } = services;
  const rego = services.openRegoEngine(TRIAL_TIMEOUT_MS);
  const own = { ...services, rego };
  registerAddRule(own);
  extensions.addRoutes((router, helpers) =>
    addPolicyRoutes(own, router, helpers),
  );
  extensions.addClusterController(store =>
    createPolicyScanner(services, store),
  );
  // If the task is running already, the next run tells the authors.
  autoApprovals.spotChecks.onPause = () =>
    void scheduler.triggerTask(DIGEST_TASK).catch(() => {});
  extensions.addService({
    start: () =>
      scheduler.scheduleTask({
        id: DIGEST_TASK,
        // A digest is due once a week. The task runs more often to retry what failed.
        frequency: { minutes: 15 },
        timeout: { minutes: 10 },
        fn: () => sendRuleDigests(own),
      }),
    stop: () => rego.stop(),
  });
}
