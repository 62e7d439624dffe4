import { EventEmitter } from 'node:events';
import type { AgentWorkloadsConfig } from '../core/config/readConfig';
import { RegoEngine } from '../core/policy/RegoEngine';
import type { Feature } from '../core/wiring/createFeature';
import { attestationFeature } from './attestation/feature';
import { loadSigner } from './attestation/Signer';
import { batchesFeature } from './batches/feature';
import type { UsageEvents } from './cost';
import { costFeature } from './cost/feature';
import { insightsFeature } from './insights/feature';
import { budgetsFeature } from './budgets/feature';
import { emergencyStopFeature } from './emergencyStop/feature';
import { logsFeature } from './logs/feature';
import { mcpFeature } from './mcp/feature';
import { notificationsFeature } from './notifications/feature';
import { policiesFeature } from './policies/feature';
import { provisioningFeature } from './provisioning/feature';
import { requestsFeature } from './requests/feature';
import { schedulesFeature } from './schedules/feature';
import { setupFeature } from './setup/feature';
import { targetsFeature } from './targets/feature';

/** A trial evaluates many gates at once. */
const TRIAL_TIMEOUT_MS = 30_000;

/** The features of the backend plugin. Throws if a feature's config is invalid. */
export function createFeatures(
  config: AgentWorkloadsConfig,
  unknownKeys: readonly string[],
): Feature[] {
  const { settings } = config.policy;
  const usageEvents: UsageEvents = new EventEmitter();
  return [
    attestationFeature(loadSigner(config.signing)),
    // Before batches, so that a run that waits for budget takes no slot.
    budgetsFeature(),
    batchesFeature(),
    costFeature(usageEvents),
    insightsFeature(),
    emergencyStopFeature(),
    logsFeature(),
    mcpFeature(),
    notificationsFeature(),
    policiesFeature(new RegoEngine({ settings, timeoutMs: TRIAL_TIMEOUT_MS })),
    provisioningFeature(config.provisioning),
    requestsFeature(),
    schedulesFeature(),
    setupFeature(unknownKeys),
    targetsFeature(),
  ];
}
