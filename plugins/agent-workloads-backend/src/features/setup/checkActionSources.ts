import {
  PLUGIN_ID,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { PLUGIN_SOURCES_KEY } from '../../core';

const REQUIRED_PLUGIN_SOURCES = [
  [PLUGIN_ID, 'MCP clients can’t request approvals'],
  ['scaffolder', 'approved templates can’t run'],
] as const;

/** Backstage lists only the actions of plugins that its config names. */
export function checkActionSources(
  pluginSources: readonly string[],
): SetupLine {
  const what = 'Backstage lists the actions of its plugins';
  const missing = REQUIRED_PLUGIN_SOURCES.filter(
    ([id]) => !pluginSources.includes(id),
  );
  if (missing.length === 0) return { what, healthy: true };
  return {
    what,
    healthy: false,
    reason: `Add ${missing
      .map(([id]) => id)
      .join(
        ' and ',
      )} to ${PLUGIN_SOURCES_KEY} in the config. Until then, ${missing
      .map(([, effect]) => effect)
      .join(', and ')}`,
  };
}
