import {
  ANNOTATIONS,
  SECRET_SOURCES,
  secretCommand,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ProvisioningConfig } from '../../../core/config/provisioningConfig';
import { matchesGlob } from '../../../core/domain/matchesGlob';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { getNamespaceSecrets } from '../apply/secretValues';

const STALE = "doesn't match the config";

export const isStaleSecretLine = ({ what }: SetupLine): boolean =>
  what.endsWith(STALE);

/**
 * Names the Secrets that differ from the config that they were filled from, because only an update renews
 * them, and not all of them. Only warnings: the old values may still work.
 */
export function checkConfigSecrets(
  config: ProvisioningConfig,
  namespace: string,
  secrets: readonly KubeObject[],
  isRenewable: (
    secret: KubeObject,
    values: Readonly<Record<string, string>>,
  ) => boolean,
): SetupLine[] {
  // A comparison with other entries would let a team test guesses of their values.
  const entries = matchesGlob(config.namespaces, namespace)
    ? getNamespaceSecrets(config, namespace)
    : {};
  return secrets.flatMap(secret => {
    const {
      metadata: { name, annotations },
      data,
    } = secret;
    const source = annotations?.[ANNOTATIONS.secretSource];
    if (!source?.startsWith(SECRET_SOURCES.configPrefix)) return [];
    const entry = source.slice(SECRET_SOURCES.configPrefix.length);
    const path = `agentWorkloads.provisioning.secrets.${entry}`;
    const line = {
      what: `The Secret ${name} ${STALE}`,
      healthy: true,
      warning: true,
    };
    const values = Object.hasOwn(entries, entry) ? entries[entry] : undefined;
    if (!values)
      return {
        ...line,
        reason: `It comes from ${path}, which doesn't exist or isn't allowed in this namespace. Correct the config, or select "Change this environment" and choose another source. If you have given the Secret its own values, remove its annotation instead`,
        cure: [
          `kubectl -n ${namespace} annotate secret ${name} ${ANNOTATIONS.secretSource}-`,
        ],
      };
    const stored = new Map(Object.entries(data ?? {}));
    const keys = Object.entries(values).flatMap(([key, value]) =>
      stored.get(key) === Buffer.from(value).toString('base64') ? [] : key,
    );
    if (keys.length === 0) return [];
    const differing = keys.join(' and ');
    // The command would make the values somebody else's, so that no later update could renew them.
    if (isRenewable(secret, values))
      return {
        ...line,
        reason: `The Secret ${name} differs from ${path} in ${differing}. To renew it, select "Update all" under Pipelines, or "Change this environment"`,
      };
    const command = secretCommand(namespace, { name, keys }, { exists: true });
    return {
      ...line,
      reason: `The Secret ${name} differs from ${path} in ${differing}. Update whichever is outdated. If that is the Secret, then restart the services that use it`,
      ...(command && { cure: [command] }),
    };
  });
}
