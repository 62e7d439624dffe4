import type { Connection } from '../core/domain/pipeline/connected/Connection';

export function aConnectedNamespace(
  overrides: Partial<Connection> = {},
): Connection {
  return {
    cluster: 'embedded',
    namespace: 'demo',
    owner: 'group:default/platform',
    approvers: ['group:default/approvers'],
    requiredApprovals: 1,
    approvalRules: [],
    templates: [],
    timedGates: [],
    excludedSteps: [],
    ...overrides,
  };
}
