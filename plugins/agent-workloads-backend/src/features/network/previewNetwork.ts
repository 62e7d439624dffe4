import { isIPv6 } from 'node:net';
import {
  agentWorkloadEnvironmentReadPermission,
  LABELS,
  listNetworkWarnings,
  type NetworkPreview,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NamespaceRef } from '../../core/api/permissions/namespaceResource';
import { getSharedValues } from '../../core/config/provisioningConfig';
import { readNetworkSettings } from '../../core/domain/pipeline/network/isolation';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { assertNotConnected } from '../../core/kube/namespaces/requireNamespace';
import { findStoreWarning } from '../../core/storage/artifacts/selectStore';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { NetworkServices } from './services';
import { tryRead } from './readEnvironmentNetwork';

type Values = Readonly<Record<string, unknown>>;

/** A new environment gets the platform's rules. An existing one keeps its verdicts, and its rules unless asked. */
function chooseRules(
  labels: Record<string, string> | undefined,
  given: Values,
  shared: Values,
): Pick<NetworkPreview['values'], 'networkRules' | 'requireTrial'> {
  if (labels?.[LABELS.environment] !== 'true')
    return {
      networkRules: shared.networkRules === 'legacy' ? 'legacy' : 'strict',
      requireTrial: shared.requireTrial !== false,
    };
  const { hasStrictRules, requiresTrial } = readNetworkSettings(labels);
  const isStrict = hasStrictRules || given.networkRules === 'strict';
  return {
    networkRules: isStrict ? 'strict' : 'legacy',
    requireTrial: requiresTrial || shared.requireTrial === true,
  };
}

/** Says which network rules an environment would get with these values, and what is wrong with them. Changes nothing. */
export async function previewNetwork(
  context: CallContext<NetworkServices>,
  ref: NamespaceRef,
  given: Values,
): Promise<NetworkPreview> {
  const store = getClusterOrThrow(context.clusters, ref.cluster);
  await context.namespacePermissions.assertAllowed(
    context.credentials,
    agentWorkloadEnvironmentReadPermission,
    [ref],
  );
  assertNotConnected(store, ref.namespace);
  const { network } = store;
  const [namespace, apiServer] = await Promise.all([
    network.readNamespace(ref.namespace),
    tryRead(network.readApiServerEndpoints()),
  ]);
  const shared = getSharedValues(context, ref.cluster);
  const { addresses = [], ports = [] } =
    'value' in apiServer ? apiServer.value : {};
  const values = {
    ...chooseRules(namespace?.metadata.labels, given, shared),
    discoveredApiServer: {
      cidrs: addresses.map(
        address => `${address}/${isIPv6(address) ? 128 : 32}`,
      ),
      ports,
    },
  };
  const join = (key: string) => [
    ...new Set([shared[key] ?? [], given[key] ?? []].flat()),
  ];
  const merged: Values = {
    ...shared,
    ...given,
    ...values,
    namespace: ref.namespace,
    serviceNamespaces: join('serviceNamespaces'),
    serviceCidrs: join('serviceCidrs'),
    // It belongs to the shared store.
    s3Identity:
      (given.s3Endpoint ?? shared.s3Endpoint) === shared.s3Endpoint
        ? shared.s3Identity
        : undefined,
  };
  const storeWarning = findStoreWarning(context.config, {
    ...ref,
    s3Endpoint: merged.installS3
      ? 'http://versitygw:9000'
      : String(merged.s3Endpoint ?? ''),
  });
  const warnings = listNetworkWarnings(merged);
  if (storeWarning) warnings.unshift(storeWarning);
  if ('problem' in apiServer && values.networkRules === 'strict')
    warnings.push(
      `The API server's addresses couldn't be read: ${apiServer.problem}`,
    );
  return { values, warnings };
}
