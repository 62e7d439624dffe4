import { approvalsSchema } from '../core/config/approvalsConfig';
import type { ExecutionServices } from '../core/execution/ExecutionServices';

/** The options of a portal that nobody asks to hold or run anything. */
export const IDLE_EXECUTION = {
  execution: {
    actionStore: { listByRun: async () => [] },
    registry: { pluginSources: ['agent-workloads', 'scaffolder'] },
  } as unknown as ExecutionServices,
  approvalsConfig: approvalsSchema.parse({}),
  portalUrl: 'https://portal.example',
};
