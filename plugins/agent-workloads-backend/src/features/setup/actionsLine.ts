import {
  PLUGIN_ID,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { PLUGIN_SOURCES } from '../../core/config/configValues';

const NEEDED = [
  [PLUGIN_ID, 'AI tools can’t ask for approvals'],
  ['scaffolder', 'the portal can’t run approved templates'],
] as const;

/** Backstage lists only the actions of plugins that its config names. */
export function actionsLine(pluginSources: readonly string[]): SetupLine {
  const what = 'Backstage lists the actions of its plugins';
  const missing = NEEDED.filter(([id]) => !pluginSources.includes(id));
  if (missing.length === 0) return { what, healthy: true };
  return {
    what,
    healthy: false,
    reason: `Add ${missing
      .map(([id]) => id)
      .join(' and ')} to ${PLUGIN_SOURCES} in the config. Until then, ${missing
      .map(([, effect]) => effect)
      .join(', and ')}`,
  };
}
