import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export const isSameEnvironment = (
  a: EnvironmentRef,
  b: EnvironmentRef,
): boolean => a.cluster === b.cluster && a.namespace === b.namespace;
