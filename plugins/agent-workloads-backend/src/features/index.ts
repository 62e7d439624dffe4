import { initAttestation } from './attestation/feature';
import { initBackfills } from './backfills/feature';
import { initBatches } from './batches/feature';
import { initBudgets } from './budgets/feature';
import { initCleanup } from './cleanup/feature';
import { initCost } from './cost/feature';
import { initCronSuspension } from './cronSuspension/feature';
import { initEmergencyStop } from './emergencyStop/feature';
import { initExternalRuns } from './externalRuns/feature';
import { initInsights } from './insights/feature';
import { initJobs } from './jobs/feature';
import { initLogs } from './logs/feature';
import { initMcp } from './mcp/feature';
import { initNetwork } from './network/feature';
import { initNotifications } from './notifications/feature';
import { initPolicies } from './policies/feature';
import { initProvisioning } from './provisioning/feature';
import { initPullRequests } from './pullRequests/feature';
import { initRequests } from './requests/feature';
import { initRestore } from './restore/feature';
import { initSchedules } from './schedules/feature';
import { initSetup } from './setup/feature';
import type { StartLimits } from '../core/admission/admit';
import type { CoreServices } from '../core/wiring/createCoreServices';
import type { ExtensionRegistry } from '../core/wiring/ExtensionRegistry';
import type { Signer } from './attestation/Signer';
import { initRetry } from './retry/feature';

/** Plugs the features of the backend plugin into its core. */
export function initFeatures(
  services: CoreServices,
  extensions: ExtensionRegistry,
  signer: Signer | undefined,
): StartLimits {
  initAttestation(services, extensions, signer);
  initBackfills(services, extensions);
  const budget = initBudgets(services, extensions);
  const batchQueue = initBatches(services, extensions);
  initCleanup(services, extensions);
  initCost(services, extensions);
  initCronSuspension(services, extensions);
  initEmergencyStop(services, extensions);
  initExternalRuns(services, extensions);
  initInsights(services, extensions);
  initJobs(services, extensions);
  initLogs(services, extensions);
  initMcp(services);
  initNetwork(services, extensions);
  initNotifications(services, extensions);
  initPolicies(services, extensions);
  initProvisioning(services, extensions);
  initPullRequests(services, extensions);
  initRequests(services, extensions);
  initRestore(services, extensions);
  initRetry(services, extensions);
  initSchedules(services, extensions);
  initSetup(services, extensions);
  return { budget, batchQueue };
}
