import { stringifyError } from '@backstage/errors';
import {
  summarizeFindings,
  type UpgradeFinding,
} from '../../core/domain/gate/unconfirmedPolicy';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import {
  getPolicyFileNames,
  type PipelineKey,
} from '../../core/policy/findPolicy';
import { createControllerService } from '../../core/runtime/createControllerService';
import type { Service } from '../../core/runtime/Service';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import { buildPolicyPageLink } from './buildPolicyPageLink';
import { notifyPolicyOwners } from './notifyPolicyOwners';

/** Checks the policies of a cluster after the upgrade to OPA, and tells the owners of those that are affected. */
export function createUpgradeNotifier(
  services: CoreServices,
  store: ClusterStore,
): Service {
  const { clock, logger, policyUpgrade } = services;

  async function notifyPipelineOwners(
    key: PipelineKey,
    findings: UpgradeFinding[],
  ) {
    const { namespace, pipeline } = key;
    const summary = summarizeFindings(
      getPolicyFileNames(pipeline).text,
      findings,
    );
    await notifyPolicyOwners(services, store, {
      key,
      title: `Check the policy of ${pipeline} in ${namespace}`,
      description: `Policies are now evaluated by OPA itself, and ${summary}. It auto-approves nothing until you correct or confirm it.`,
      link: buildPolicyPageLink(store, key),
    });
  }

  const notifyPlatformOwners = (description: string) =>
    notifyPolicyOwners(services, store, {
      title: 'Check the platform policy',
      description,
      link: '/agent-workloads/setup',
    });

  return createControllerService(
    {
      clock,
      concurrency: 1,
      timeoutMs: 3_600_000,
      async reconcile(key) {
        if (key === 'platform')
          await policyUpgrade.announcePlatform(notifyPlatformOwners);
        else await policyUpgrade.announce(store, notifyPipelineOwners);
        return {};
      },
      onError: (_key, error) =>
        logger.warn('Failed to check policies after the upgrade', {
          cluster: store.name,
          error: stringifyError(error),
        }),
    },
    enqueue => {
      ['platform', 'pipelines'].forEach(key => enqueue(key));
      return [];
    },
  );
}
