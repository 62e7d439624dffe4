import type { RegoEngine } from '../../core/policy/RegoEngine';
import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { ApprovalRequests, RequestStore } from '../requests';
import { AuthorizedPolicies } from './AuthorizedPolicies';
import { AuthorizedRules } from './AuthorizedRules';
import { createUpgradeNotifier } from './createUpgradeNotifier';
import { addPolicyRoutes } from './router';
import { RuleDigests } from './RuleDigests';
import { RuleOffers } from './RuleOffers';
import { AutoApprovalStore } from './AutoApprovalStore';
import { RuleRequests } from './RuleRequests';

const DIGEST_TASK = 'send-team-rule-digests';

/** The policy editor with its trials, and team rules. `rego` is an engine of its own, so that no trial delays a gate. */
export function policiesFeature(rego: RegoEngine): Feature {
  return createFeature({
    deps: [
      'approverValidator',
      'actionsRegistry',
      'approvalsConfig',
      'auditor',
      'auth',
      'callers',
      'clock',
      'clusters',
      'db',
      'gateEvaluations',
      'gateSeconds',
      'orphanedPolicies',
      'liveWorkloads',
      'logger',
      'members',
      'namespacePermissions',
      'notifications',
      'policy',
      'policyChanges',
      'policyUpgrade',
      'execution',
      'portalUrl',
      'scheduler',
      'sealer',
      'settings',
    ],
    init(services, extensions) {
      const { db, execution, scheduler } = services;
      const autoApprovals = new AutoApprovalStore(db, execution.restores);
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
        requests: new ApprovalRequests({
          ...services,
          requestStore: new RequestStore(db),
        }),
      });
      ruleRequests.register();
      extensions.setAutoApprovalLedger(autoApprovals);
      extensions.addPruner(before => autoApprovals.prune(before));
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
    },
  });
}
