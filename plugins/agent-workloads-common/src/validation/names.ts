import { findForbiddenCharacter } from './characters';

const MAX_JOB_ID = 63;
/** Leaves room for `-<attempt>` and the suffixes of pod names within 63 characters. */
const MAX_OBJECT_NAME = 52;
/** Leaves room for `-<minutes since 1970>` in the names of its workloads. */
const MAX_SCHEDULE_NAME = 43;

function validateDnsLabel(
  what: string,
  value: string,
  maxLength: number,
): string | undefined {
  if (value === '') {
    return `${what} is empty`;
  }
  const forbidden = findForbiddenCharacter(value);
  if (forbidden) {
    return `${what} contains ${forbidden}; use lower-case letters, digits and "-"`;
  }
  if (value.length > maxLength) {
    return `${what} is ${value.length} characters long; at most ${maxLength} are allowed`;
  }
  if (!/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(value)) {
    return `${what} must consist of lower-case letters, digits and "-", and start and end with a letter or digit`;
  }
  return undefined;
}

/**
 * Validates a workload's `spec.jobId`, the ID that all of its runs share. It must be a DNS label, because it becomes
 * part of S3 keys and Kubernetes labels, and identifies the agent's saved state.
 * @returns what is wrong with it, or undefined
 * @public
 */
export function validateJobId(value: string): string | undefined {
  return validateDnsLabel('The job id', value, MAX_JOB_ID);
}

/**
 * Validates the name of an AgentWorkload. The names of its Workflows start with it.
 * @returns what is wrong with it, or undefined
 * @public
 */
export function validateObjectName(value: string): string | undefined {
  return validateDnsLabel('The name', value, MAX_OBJECT_NAME);
}

/**
 * Validates the name of an AgentWorkloadSchedule. The names of its workloads start with it.
 * @returns what is wrong with it, or undefined
 * @public
 */
export function validateScheduleName(value: string): string | undefined {
  return validateDnsLabel('The name', value, MAX_SCHEDULE_NAME);
}
