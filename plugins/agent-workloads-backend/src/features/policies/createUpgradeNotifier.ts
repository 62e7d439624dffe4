import { stringifyError } from '@backstage/errors';
import {
  computeDigest,
  createControllerService,
  findPipelineOwner,
  getPolicyFileNames,
  summarizeFindings,
  truncate,
  type ClusterStore,
  type CoreServices,
  type PipelineKey,
  type Service,
  type UpgradeFinding,
} from '../../core';
import {
  buildNotificationScope,
  neutralizeMarkup,
  TOPICS,
} from '../notifications';
import { buildPolicyPageLink } from './buildPolicyPageLink';

/** Checks the policies of a cluster after the upgrade to OPA, and tells the owners of those that are affected. */
export function createUpgradeNotifier(
  services: CoreServices,
  store: ClusterStore,
): Service {
  const { approvalsConfig, clock, logger, policyUpgrade, settings } = services;
  const { governors } = approvalsConfig;
  const platformOwners =
    governors.length > 0 ? governors : settings.defaultApprovers;

  /** Backstage silently drops a notification for a group without members, as it may be right after a start. */
  async function findRecipients(owner?: string): Promise<readonly string[]> {
    if (owner?.startsWith('user:')) return [owner];
    const candidates = [...(owner ? [[owner]] : []), platformOwners];
    const users = await services.members.expandToUsers(candidates.flat(), true);
    const found = candidates.find(refs =>
      refs.some(ref => users.get(ref)?.size),
    );
    if (found || users.size === 0) return found ?? [];
    throw new Error(
      `The catalog has no members of ${[...users.keys()].join(
        ' or ',
      )} to notify`,
    );
  }

  async function send(
    owners: readonly string[],
    subject: unknown,
    notice: { title: string; description: string; link: string },
  ) {
    logger.warn(`${notice.title}. ${notice.description}`, {
      cluster: store.name,
    });
    if (owners.length === 0) return;
    await services.notifications.send({
      recipients: { type: 'entity', entityRef: [...new Set(owners)] },
      payload: {
        // If two replicas send it, Backstage keeps one.
        scope: buildNotificationScope('policy-upgrade', computeDigest(subject)),
        topic: TOPICS.rules,
        severity: 'high',
        link: notice.link,
        title: neutralizeMarkup(notice.title),
        description: neutralizeMarkup(truncate(notice.description, 1_000)),
      },
    });
  }

  function findOwner({ namespace, pipeline: name }: PipelineKey) {
    const template =
      store.templates.get({ namespace, name }) ??
      store.clusterTemplates?.get({ namespace: '', name });
    try {
      return findPipelineOwner(store, namespace, template);
    } catch {
      // The annotation is no entity ref, so the platform's owners are told instead.
      return undefined;
    }
  }

  async function notifyPipelineOwners(
    key: PipelineKey,
    findings: UpgradeFinding[],
  ) {
    const { namespace, pipeline } = key;
    const [change] = await services.policyChanges.listRecent(
      store.clusterUid,
      key,
    );
    const owners = [
      ...(await findRecipients(findOwner(key))),
      ...(change ? [change.author] : []),
    ];
    const summary = summarizeFindings(
      getPolicyFileNames(pipeline).text,
      findings,
    );
    await send(owners, [store.clusterUid, key], {
      title: `Check the policy of ${pipeline} in ${namespace}`,
      description: `Policies are now evaluated by OPA itself, and ${summary}. It auto-approves nothing until you correct or confirm it.`,
      link: buildPolicyPageLink(store, key),
    });
  }

  const notifyPlatformOwners = async (description: string) =>
    send(await findRecipients(), 'platform', {
      title: 'Check the platform policy',
      description,
      link: '/agent-workloads/setup',
    });

  return createControllerService(
    {
      ...{ clock, concurrency: 1, timeoutMs: 3_600_000 },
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
      ['platform', 'pipelines'].forEach(enqueue);
      return [];
    },
  );
}
