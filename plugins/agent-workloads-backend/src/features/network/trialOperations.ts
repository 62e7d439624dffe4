import {
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadManifestApplyPermission,
  type EnvironmentTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError } from '@backstage/errors';
import {
  assertNamespacesAllowed,
  isAllowedIn,
} from '../../core/api/permissions/NamespacePermissions';
import type { NamespaceRef } from '../../core/api/permissions/namespaceResource';
import { getSharedValues } from '../../core/config/provisioningConfig';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { requireEnvironment } from '../../core/kube/namespaces/requireNamespace';
import { findEnvironment } from '../../core/kube/templates';
import { findStoreWarning } from '../../core/storage/artifacts/selectStore';
import type { TrialRecord } from '../../core/storage/TrialStore';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { NetworkServices } from './services';
import { listUntestedSecrets } from '../provisioning';
import {
  checkNetwork,
  describeUntestedIsolation,
  warning,
} from './checkNetwork';
import { digestSettings } from './digestSettings';
import {
  readEnvironmentNetwork,
  type EnvironmentNetwork,
} from './readEnvironmentNetwork';
import { refreshTrial } from './refreshTrial';
import { startTrial } from './startTrial';
import type { TrialFollower } from './TrialFollower';

async function openEnvironment(
  context: CallContext<NetworkServices>,
  ref: NamespaceRef,
) {
  const { cluster, namespace } = ref;
  const store = getClusterOrThrow(context.clusters, cluster);
  const { visible, testable } = await context.namespacePermissions.authorize(
    context.credentials,
    {
      visible: agentWorkloadEnvironmentReadPermission,
      testable: agentWorkloadManifestApplyPermission,
    },
  );
  const isVisible = isAllowedIn(visible, ref);
  if (isVisible) requireEnvironment(store, namespace);
  if (!isVisible || !findEnvironment(store, namespace))
    throw new NotFoundError(
      `There is no environment ${cluster}/${namespace}, or you don't have permission to view it`,
    );
  const environment = await readEnvironmentNetwork(store, namespace);
  return { environment, testable };
}

function getState(record: TrialRecord | undefined): EnvironmentTrial['state'] {
  if (!record) return 'NotRun';
  if (record.running) return 'Running';
  return record.checks.every(({ healthy }) => healthy) ? 'Succeeded' : 'Failed';
}

async function toTrialView(
  context: CallContext<NetworkServices>,
  environment: EnvironmentNetwork,
  record: TrialRecord | undefined,
): Promise<Omit<EnvironmentTrial, 'mayStart'>> {
  const { store, namespace } = environment;
  const state = getState(record);
  const network =
    getSharedValues(context, store.name).testIsolation === false &&
    !environment.settings.requiresTrial
      ? [await describeUntestedIsolation(environment)]
      : checkNetwork(environment, record?.proof);
  // A trial has tried the store, so it knows better.
  const storeWarning =
    state === 'NotRun' &&
    findStoreWarning(context.config, {
      cluster: store.name,
      namespace,
      s3Endpoint: findEnvironment(store, namespace)?.data?.s3_endpoint,
    });
  if (storeWarning) network.push(warning('Gates may not open', storeWarning));
  const hasChanged =
    record?.settingsDigest !== undefined &&
    record.settingsDigest !== digestSettings(environment);
  // For a Secret, the environment's own checks say what to do.
  if (
    state === 'Succeeded' &&
    (hasChanged || listUntestedSecrets(context, environment, record).length > 0)
  )
    return { state: 'NotRun', isExpired: true, checks: [], network };
  return {
    state,
    startedAt: record?.startedAt,
    checks: record?.checks ?? [],
    network,
  };
}

export async function getEnvironmentTrial(
  context: CallContext<NetworkServices>,
  ref: NamespaceRef,
): Promise<EnvironmentTrial> {
  const { environment, testable } = await openEnvironment(context, ref);
  const record = await refreshTrial(context, environment);
  return {
    ...(await toTrialView(context, environment, record)),
    mayStart: testable.includes(ref),
  };
}

/** Replaces a trial that still runs, because the environment may have changed since it started. */
export async function startEnvironmentTrial(
  context: CallContext<NetworkServices>,
  ref: NamespaceRef,
  follower: TrialFollower,
): Promise<EnvironmentTrial> {
  const { environment, testable } = await openEnvironment(context, ref);
  assertNamespacesAllowed([ref], testable, 'test the environment');
  const previous = await refreshTrial(context, environment);
  const record = await startTrial(context, environment, previous);
  if (record?.running) follower.follow(environment);
  return {
    ...(await toTrialView(context, environment, record)),
    mayStart: true,
  };
}
