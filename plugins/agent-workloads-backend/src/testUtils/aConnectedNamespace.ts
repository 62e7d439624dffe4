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

/** What the config makes of `readOnly: true`. */
export const READ_ONLY: Partial<Connection> = {
  readOnly: true,
  showAllRuns: true,
  approvers: [],
  approvalRules: [],
  templates: [],
};
