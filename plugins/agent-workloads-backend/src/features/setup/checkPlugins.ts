import type { DiscoveryService } from '@backstage/backend-plugin-api';
import {
  PLUGIN_ID,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { PLUGIN_SOURCES_KEY } from '../../core/config/configValues';
import { describeFetchError } from '../../core/domain/text';
import { skippedCheck } from '../provisioning';
import type { Usage } from './readUsage';

const TIMEOUT_MS = 5_000;

type Discovery = Pick<DiscoveryService, 'getBaseUrl'>;

/** Backstage's client for notifications exists with or without the plugin, and fails only when it sends one. */
export async function checkNotifications(
  discovery: Discovery,
): Promise<SetupLine> {
  const what = 'Backstage’s notifications plugin is installed';
  try {
    if (await isInstalled(discovery, 'notifications'))
      return { what, healthy: true };
  } catch (error) {
    return skippedCheck(describeFetchError(error), what);
  }
  return {
    what: 'Nobody gets notifications',
    healthy: true,
    warning: true,
    reason:
      'Backstage’s notifications plugin isn’t installed. Add @backstage/plugin-notifications-backend to the backend, and @backstage/plugin-notifications to the app. See docs/how-to/notifications.md',
  };
}

/** Backstage lists only the actions of plugins that its config names. Agents can work without them. */
export async function checkActionSources(
  discovery: Discovery,
  pluginSources: readonly string[],
  { onlyConnected, hasRequests }: Omit<Usage, 'hasGates'>,
): Promise<SetupLine[]> {
  if (onlyConnected) return [];
  const missing = new Map<string, string>();
  if (!pluginSources.includes(PLUGIN_ID))
    missing.set(PLUGIN_ID, 'MCP clients can’t use this plugin’s tools');
  if (
    !pluginSources.includes('scaffolder') &&
    (await isInstalled(discovery, 'scaffolder').catch(() => true))
  )
    missing.set('scaffolder', 'approved templates can’t run');
  const what = 'Backstage lists the actions of its plugins';
  if (missing.size === 0) return [{ what, healthy: true }];
  const ids = [...missing.keys()].join(' and ');
  const effects = [...missing.values()].join(', and ');
  const reason = `Add ${ids} to ${PLUGIN_SOURCES_KEY} in the config. Until then, ${effects}`;
  return [
    hasRequests
      ? { what, healthy: false, reason }
      : {
          what: `Backstage doesn’t list the actions of ${ids}`,
          healthy: true,
          warning: true,
          reason,
        },
  ];
}

/**
 * Every backend plugin serves its public keys without credentials, and Backstage's own auth service looks for a plugin
 * the same way. Throws if the answer says neither, such as the sign-in page of a gateway.
 */
async function isInstalled(
  discovery: Discovery,
  pluginId: string,
): Promise<boolean> {
  const baseUrl = await discovery.getBaseUrl(pluginId);
  const response = await fetch(`${baseUrl}/.backstage/auth/v1/jwks.json`, {
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const body: unknown = await response.json().catch(() => undefined);
  if (response.status === 404) return false;
  if (response.ok && body && typeof body === 'object' && 'keys' in body)
    return true;
  throw new Error(
    `the plugin’s address answered with status ${response.status}, but not as a Backstage plugin does`,
  );
}
