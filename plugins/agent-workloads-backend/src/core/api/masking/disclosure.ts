import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadLogReadPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  redactText,
  type Disclosure,
} from '../../domain/run/masking/redactText';
import type { WorkloadResource } from '../permissions/resource';
import type { AllowedWorkloads } from '../permissions/WorkloadPermissions';

export const CONTENT_PERMISSIONS = {
  values: agentWorkloadArtifactReadPermission,
  logs: agentWorkloadLogReadPermission,
};

/** The workloads whose values and logs a caller may see. Default: none. */
export type ContentAccess = Partial<Record<keyof Disclosure, AllowedWorkloads>>;

/** What a caller may see of a run, and why not the rest. */
export interface CallerDisclosure extends Disclosure {
  findRefusal?(): string | undefined;
}

/**
 * The one rule for what specs, schedules, names and messages show. In a connected namespace, a stored value needs
 * `agentworkload.artifact.read`, and a line of a log needs `agentworkload.log.read`.
 */
export function getDisclosure(
  { values, logs }: ContentAccess,
  resource: WorkloadResource,
  isConnected: boolean,
): CallerDisclosure {
  const showsValues = !isConnected || (values?.includes(resource) ?? false);
  return {
    values: showsValues,
    logs: !isConnected || (logs?.includes(resource) ?? false),
    findRefusal: () =>
      (showsValues ? logs : values)?.findRefusal(resource, 'read this'),
  };
}

/** Stands for a text that the caller may not see. */
export function describeHidden({ findRefusal }: CallerDisclosure): string {
  const refusal = findRefusal?.();
  return refusal ? `*** (${toClause(refusal)})` : '***';
}

/** A refusal as a part of another sentence. */
function toClause(refusal: string): string {
  return refusal.replace(/^\w/, letter => letter.toLowerCase());
}

export function redactMessage(message: string, disclosure: Disclosure): string {
  return redactText(message, disclosure, describeHidden(disclosure));
}
