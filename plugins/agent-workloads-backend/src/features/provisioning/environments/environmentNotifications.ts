import { hasRunEnded } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ServiceUnavailableError, stringifyError } from '@backstage/errors';
import { toEnvironmentView } from '../../../core/api/inventory/Environments';
import type { NamespaceRef } from '../../../core/api/permissions/namespaceResource';
import type { WorkloadResource } from '../../../core/api/permissions/resource';
import { truncate } from '../../../core/domain/text';
import { computeStanding } from '../../../core/domain/workload/standing';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { findEnvironment } from '../../../core/kube/templates';
import type { ProvisioningServices } from '../services';
import { toLiveSchedule } from '../../schedules';
import {
  MAX_NOTIFICATION_RECIPIENTS,
  buildNotificationScope,
} from '../../notifications';
import { listDependentEnvironments, UNKNOWN_DATA_LOSS } from './dataLoss';

/** A run or schedule that ends when its environment is removed. */
interface AffectedResource extends WorkloadResource {
  kind: keyof typeof IMPACT_PHRASES;
}

const IMPACT_PHRASES = {
  waiting: [
    'of your runs was waiting for approval',
    'of your runs were waiting for approval',
  ],
  running: ['of your runs was in progress', 'of your runs were in progress'],
  schedule: ['of your schedules was deleted', 'of your schedules were deleted'],
} as const;

const MAX_NAME_LIST_LENGTH = 200;

// * Notifies people when they get an environment, and of what they lose when one is removed. A failed notification fails
// no operation.

/** Notifies the owner of a new environment, or both owners when ownership changes. */
export async function notifyOwnerChange(
  services: ProvisioningServices,
  environment: NamespaceRef & {
    title: string;
    owner: string;
    previousOwner?: string;
  },
  by: string,
): Promise<void> {
  const { members, notifications } = services;
  const { cluster, namespace, title, owner, previousOwner } = environment;
  await sendOrWarn(services, { cluster, namespace }, async () => {
    const getName = await members.loadDisplayNames([by, owner]);
    const query = new URLSearchParams({ cluster, namespace });
    // A deleted environment can have had the same name, and the caches may lack the new one.
    const { network } = getClusterOrThrow(services.clusters, cluster);
    const { uid = '' } =
      (await network.readNamespace(namespace))?.metadata ?? {};
    await notifications.send({
      to: previousOwner ? [owner, previousOwner] : owner,
      except: by,
      scope: buildNotificationScope('environment', cluster, namespace, uid),
      topic: 'environment-given',
      link: `/agent-workloads?${query}`,
      title: `${getName(by)} gave ${getName(owner)} the environment ${title}`,
      description: `Its pipelines run in the namespace ${namespace} of the cluster ${cluster}.`,
    });
  });
}

/** If repeated, Backstage replaces the notifications because of their scope. */
export async function notifyRemoval(
  services: ProvisioningServices,
  ref: NamespaceRef,
  by: string,
  dataLoss: readonly string[] = [UNKNOWN_DATA_LOSS],
): Promise<void> {
  const store = getClusterOrThrow(services.clusters, ref.cluster);
  if (!store.workloads.synced)
    throw new ServiceUnavailableError(
      `The cluster "${ref.cluster}" hasn't responded yet, so it's unknown who the removal affects. Try again in a moment`,
    );
  await sendOrWarn(services, ref, () =>
    sendRemoval(services, store, ref, by, dataLoss),
  );
}

async function sendOrWarn(
  services: ProvisioningServices,
  ref: NamespaceRef,
  send: () => Promise<void>,
): Promise<void> {
  try {
    await send();
  } catch (error) {
    services.logger.warn(
      `Failed to send notifications about an environment: ${stringifyError(
        error,
      )}`,
      { ...ref },
    );
  }
}

async function sendRemoval(
  services: ProvisioningServices,
  store: ClusterStore,
  { cluster, namespace }: NamespaceRef,
  by: string,
  dataLoss: readonly string[],
): Promise<void> {
  const { members, notifications } = services;
  const configMap = findEnvironment(store, namespace);
  const { title = namespace, owner: team } = configMap
    ? toEnvironmentView(store, configMap)
    : {};
  const affected = listAffectedResources(services, store, namespace);
  const getRefs = ({ owner, requester }: Partial<WorkloadResource>) =>
    [owner, requester].flatMap(ref => ref ?? []);
  const dependents = listDependentEnvironments(store, namespace).map(other => ({
    owner: toEnvironmentView(store, other).owner,
  }));
  const usersByRef = await members.expandToUsers(
    [{ owner: team }, ...dependents, ...affected].flatMap(getRefs),
  );
  const people = new Set(
    [...usersByRef.values()].flatMap(all => [...(all ?? [])]),
  );
  people.delete(by.toLowerCase());
  const recipientsByText = new Map<string, string[]>();
  for (const person of people) {
    const text = describeImpact(
      affected.filter(resource =>
        getRefs(resource).some(ref => usersByRef.get(ref)?.has(person)),
      ),
    );
    recipientsByText.set(text, [...(recipientsByText.get(text) ?? []), person]);
  }
  const getName = await members.loadDisplayNames([by]);
  const query = new URLSearchParams({ archived: 'true', cluster, namespace });
  for (const [description, entityRef] of recipientsByText)
    await notifications.send({
      to: entityRef.slice(0, MAX_NOTIFICATION_RECIPIENTS),
      // A later environment can have the same name.
      scope: buildNotificationScope(
        'removal',
        store.clusterUid,
        configMap?.metadata.uid ?? namespace,
      ),
      topic: 'environment-removed',
      severity: 'high',
      link: `/agent-workloads?${query}`,
      title: `${getName(by)} removed the environment ${title}`,
      description: [description, ...dataLoss].join(' '),
    });
}

function listAffectedResources(
  { liveWorkloads, sealer }: ProvisioningServices,
  store: ClusterStore,
  namespace: string,
): AffectedResource[] {
  const runs = store.workloads
    .list(namespace)
    .filter(({ status }) => !hasRunEnded(computeStanding(status)))
    .map(workload => liveWorkloads.getSnapshot(store, workload));
  const schedules = store.schedules.cache
    .list(namespace)
    .filter(({ spec }) => !spec.suspend)
    .map(schedule => toLiveSchedule(sealer, store, schedule));
  return [
    ...runs.map(({ resource, openGates }) => ({
      ...resource,
      kind: openGates.length > 0 ? ('waiting' as const) : ('running' as const),
    })),
    ...schedules.map(({ resource }) => ({
      ...resource,
      kind: 'schedule' as const,
    })),
  ];
}

function describeImpact(affected: readonly AffectedResource[]): string {
  const sentences = Object.entries(IMPACT_PHRASES).flatMap(
    ([kind, [singular, plural]]) => {
      const names = affected
        .filter(resource => resource.kind === kind)
        .map(({ name }) => name);
      const phrase = names.length === 1 ? singular : plural;
      return names.length > 0
        ? [
            `${names.length} ${phrase}: ${truncate(
              names.join(', '),
              MAX_NAME_LIST_LENGTH,
            )}.`,
          ]
        : [];
    },
  );
  return [...sentences, 'Its runs stay in History.'].join(' ');
}
