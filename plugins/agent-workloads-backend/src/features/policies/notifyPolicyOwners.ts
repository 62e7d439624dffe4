import { findPipelineOwner } from '../../core/api/inventory/findPipelineOwner';
import { computeDigest } from '../../core/domain/digest';
import { truncate } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { PipelineKey } from '../../core/policy/findPolicy';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import { buildNotificationScope } from '../notifications';
import { listGovernors } from './policyAccess';

interface PolicyNotice {
  /** Absent for the platform's policy. */
  key?: PipelineKey;
  title: string;
  description: string;
  link: string;
}

/** Tells a pipeline's owner and its policy's last editor, or else the platform's owners. Rejects if it needs another try. */
export async function notifyPolicyOwners(
  services: CoreServices,
  store: ClusterStore,
  { key, title, description, link }: PolicyNotice,
): Promise<void> {
  const [change] = key
    ? await services.policyChanges.listRecent(store.clusterUid, key)
    : [];
  const owners = [
    ...(await findRecipients(services, key && findOwner(store, key))),
    ...(change ? [change.author] : []),
  ];
  services.logger.warn(`${title}. ${description}`, { cluster: store.name });
  if (owners.length === 0) return;
  await services.notifications.send({
    to: [...new Set(owners)],
    // If two replicas send it, Backstage keeps one.
    scope: buildNotificationScope('policy-upgrade', getPolicyId(store, key)),
    topic: 'rules-weekly',
    severity: 'high',
    link,
    title,
    description: truncate(description, 1_000),
  });
}

function getPolicyId(store: ClusterStore, key?: PipelineKey): string {
  return computeDigest(key ? [store.clusterUid, key] : 'platform');
}

/** Backstage silently drops a notification for a group without members, as it may be right after a start. */
async function findRecipients(
  { approvalsConfig, config, members, settings }: CoreServices,
  owner?: string,
): Promise<readonly string[]> {
  if (owner?.startsWith('user:')) return [owner];
  const governors = listGovernors({ approvalsConfig, config });
  const platformOwners =
    governors.length > 0 ? governors : settings.defaultApprovers;
  const candidates = [...(owner ? [[owner]] : []), platformOwners];
  const users = await members.expandToUsers(candidates.flat(), true);
  const found = candidates.find(refs => refs.some(ref => users.get(ref)?.size));
  if (found || users.size === 0) return found ?? [];
  throw new Error(
    `The catalog has no members of ${[...users.keys()].join(' or ')} to notify`,
  );
}

function findOwner(
  store: ClusterStore,
  { namespace, pipeline: name }: PipelineKey,
) {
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
