import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadLogReadPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  redactText,
  type Disclosure,
} from '../../domain/run/masking/redactText';
import type { RunMessage } from '../../domain/run/masking/RunMessage';
import type { WorkloadResource } from '../permissions/resource';
import type { AllowedWorkloads } from '../permissions/WorkloadPermissions';

export const CONTENT_PERMISSIONS = {
  values: agentWorkloadArtifactReadPermission,
  logs: agentWorkloadLogReadPermission,
};

/** The workloads whose values and logs a caller may see. Default: none. */
export type ContentAccess = Partial<Record<keyof Disclosure, AllowedWorkloads>>;

/**
 * The one rule for what specs, schedules, names and messages show. In a connected namespace, a stored value needs
 * `agentworkload.artifact.read`, and a line of a log needs `agentworkload.log.read`.
 */
export function getDisclosure(
  { values, logs }: ContentAccess,
  resource: WorkloadResource,
  isConnected: boolean,
): Disclosure {
  return {
    values: !isConnected || (values?.includes(resource) ?? false),
    logs: !isConnected || (logs?.includes(resource) ?? false),
  };
}

/** Stands for a text that the caller may not see. */
export const HIDDEN_TEXT = '*** (hidden)';

export function redactMessage(
  message: RunMessage,
  disclosure: Disclosure,
): string {
  return redactText(message, disclosure, HIDDEN_TEXT);
}
