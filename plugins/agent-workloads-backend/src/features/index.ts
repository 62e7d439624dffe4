import type { AgentWorkloadsConfig } from '../core/config/readConfig';
import { RegoEngine } from '../core/policy/RegoEngine';
import type { Feature } from '../core/wiring/createFeature';
import { attestationFeature } from './attestation/feature';
import { loadSigner } from './attestation/Signer';
import { batchesFeature } from './batches/feature';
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
  return [
    attestationFeature(loadSigner(config.signing)),
    batchesFeature(),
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
