import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { agentWorkloadReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  createConditionExports,
  createPermissionRule,
} from '@backstage/plugin-permission-node';
import { z } from 'zod';
import { anAdministrator } from '../../../testUtils/anAdministrator';
import { agentWorkloadResourceRef } from './resource';
import { WorkloadPermissions } from './WorkloadPermissions';

const isNamed = createPermissionRule({
  name: 'IS_NAMED',
  description: 'Workloads whose name starts with a text',
  resourceRef: agentWorkloadResourceRef,
  paramsSchema: z.object({ prefix: z.string() }),
  apply: ({ name }, { prefix }) => name.startsWith(prefix),
  toQuery: ({ prefix }) => ({ column: 'name', values: [prefix] }),
});

it('lets the rules of a portal check the names of workloads', async () => {
  const { conditions, createConditionalDecision } = createConditionExports({
    resourceRef: agentWorkloadResourceRef,
    rules: { isNamed },
  });
  const permissions = new WorkloadPermissions({
    permissions: mockServices.permissions.mock({
      authorizeConditional: async () => [
        createConditionalDecision(
          agentWorkloadReadPermission,
          conditions.isNamed({ prefix: 'public-' }),
        ),
      ],
    }),
    roles: { resolve: async () => anAdministrator() },
    rules: { getRuleByName: () => isNamed },
  });
  const { readable } = await permissions.authorize(mockCredentials.user(), {
    readable: agentWorkloadReadPermission,
  });
  const place = { cluster: 'embedded', namespace: 'demo' };
  expect(readable.includes({ ...place, name: 'public-prices' })).toBe(true);
  expect(readable.includes({ ...place, name: 'salaries' })).toBe(false);
  expect(readable.getFilter()).toEqual({
    allOf: [{ column: 'name', values: ['public-'] }],
  });
});
