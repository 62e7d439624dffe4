import { approvalsSchema } from '../config/approvalsConfig';
import type { Portal } from '../portalActions/Portal';

/** The options of a portal that nobody asks to hold or run anything. */
export const IDLE_PORTAL = {
  portal: {
    work: { ofRun: async () => [] },
    registry: { pluginSources: ['agent-workloads', 'scaffolder'] },
  } as unknown as Portal,
  approvalsConfig: approvalsSchema.parse({}),
  portalUrl: 'https://portal.example',
};
