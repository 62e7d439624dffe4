import { AuthorizedPolicies } from './AuthorizedPolicies';
import { AuthorizedRules } from './AuthorizedRules';
import { createUpgradeNotifier } from './createUpgradeNotifier';
import { addPolicyRoutes } from './router';
import { RuleDigests } from './RuleDigests';
import { RuleOffers } from './RuleOffers';
import { RuleRequests } from './RuleRequests';
import type { CoreServices, ExtensionRegistry } from '../../core';

const DIGEST_TASK = 'send-team-rule-digests';
/** A trial evaluates many gates at once. */
const TRIAL_TIMEOUT_MS = 30_000;

/** The policy editor with its trials, and team rules. */
export function initPolicies(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  const { autoApprovals, scheduler } = services;
  // An engine of its own, so that no trial delays a gate.
  const rego = services.openRegoEngine(TRIAL_TIMEOUT_MS);
  const base = {
    ...services,
    rego,
    autoApprovalStore: autoApprovals,
    platform: services.policy,
  };
  const options = { ...base, policies: new AuthorizedPolicies(base) };
  const ruleRequests = new RuleRequests({
    ...options,
    governors: services.approvalsConfig.governors,
    services,
  });
  ruleRequests.register();
  extensions.addRoutes((router, helpers) =>
    addPolicyRoutes(router, {
      ...helpers,
      policies: options.policies,
      rules: new AuthorizedRules(options),
      offers: new RuleOffers({ ...options, ruleRequests }),
    }),
  );
  extensions.addClusterController(store =>
    createUpgradeNotifier(services, store),
  );
  const digests = new RuleDigests(options);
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
        fn: () => digests.send(),
      }),
    stop: () => rego.stop(),
  });
}
