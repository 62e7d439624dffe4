import { approvalsSchema } from '../core/config/approvalsConfig';
import type { Portal } from '../core/execution/Portal';

/** The options of a portal that nobody asks to hold or run anything. */
export const IDLE_PORTAL = {
  portal: {
    work: { ofRun: async () => [] },
    registry: { pluginSources: ['agent-workloads', 'scaffolder'] },
  } as unknown as Portal,
  approvalsConfig: approvalsSchema.parse({}),
  portalUrl: 'https://portal.example',
};
