import {
  ANNOTATIONS,
  SECRET_SOURCES,
  secretCommand,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  matchesGlob,
  type KubeObject,
  type ProvisioningConfig,
} from '../../../core';
import { getNamespaceSecrets } from '../apply/secretValues';

/**
 * Names the Secrets that differ from the config that they were filled from, because applying an environment keeps
 * existing values. Only warnings: the old values may still work.
 */
export function checkConfigSecrets(
  config: ProvisioningConfig,
  namespace: string,
  secrets: readonly KubeObject[],
): SetupLine[] {
  // A comparison with other entries would let a team test guesses of their values.
  const entries = matchesGlob(config.namespaces, namespace)
    ? getNamespaceSecrets(config, namespace)
    : {};
  return secrets.flatMap(({ metadata: { name, annotations }, data }) => {
    const source = annotations?.[ANNOTATIONS.secretSource];
    if (!source?.startsWith(SECRET_SOURCES.configPrefix)) return [];
    const entry = source.slice(SECRET_SOURCES.configPrefix.length);
    const path = `agentWorkloads.provisioning.secrets.${entry}`;
    const line = {
      what: `The Secret ${name} doesn't match the config`,
      healthy: true,
      warning: true,
    };
    const values = Object.hasOwn(entries, entry) ? entries[entry] : undefined;
    if (!values)
      return {
        ...line,
        reason: `It comes from ${path}, which doesn't exist or isn't allowed in this namespace. Correct the config, or select "Change this environment" and choose another source`,
      };
    const stored = new Map(Object.entries(data ?? {}));
    const keys = Object.entries(values).flatMap(([key, value]) =>
      stored.get(key) === Buffer.from(value).toString('base64') ? [] : key,
    );
    if (keys.length === 0) return [];
    const command = secretCommand(namespace, { name, keys }, { exists: true });
    const differing = keys.join(' and ');
    return {
      ...line,
      reason: `It differs from ${path} in ${differing}. Update whichever is outdated. If that is the Secret, then restart the services that use it`,
      ...(command && { cure: [command] }),
    };
  });
}
