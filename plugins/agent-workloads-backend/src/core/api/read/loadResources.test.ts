import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  agentWorkloadReadPermission,
  ANNOTATIONS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '../permissions/policyConditions';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import { putLaunched } from '../../wiring/__testUtils__/putWorkloads';
import { startApi } from '../../wiring/__testUtils__/startApi';

let api: Awaited<ReturnType<typeof startApi>>;
beforeAll(async () => {
  api = await startApi();
  await api.history.upsert(anArchivedAttempt(api.store));
  putLaunched(api.store, 'live');
  const { metadata, ...forged } = putLaunched(api.store, 'forged');
  const annotations = {
    [ANNOTATIONS.requestedBy]: JSON.stringify({
      by: 'user:default/ada',
      at: metadata.creationTimestamp,
      mac: 'f'.repeat(64),
    }),
  };
  api.store.put({ ...forged, metadata: { ...metadata, annotations } });
});
afterAll(() => api.stop());

describe('when the permission framework asks whether a workload is of ada', () => {
  const decision = createAgentWorkloadConditionalDecision(
    agentWorkloadReadPermission,
    agentWorkloadConditions.isRequester({ users: ['user:default/ada'] }),
  );

  it.each([
    ['embedded/demo/live', AuthorizeResult.ALLOW],
    ['embedded/demo/gone', AuthorizeResult.ALLOW],
    ['embedded/demo/forged', AuthorizeResult.DENY],
    ['embedded/demo/missing', AuthorizeResult.DENY],
    ['other/demo/live', AuthorizeResult.DENY],
    ['embedded/demo', AuthorizeResult.DENY],
    ['embedded/demo/live/more', AuthorizeResult.DENY],
    ['embedded//live', AuthorizeResult.DENY],
  ])('%s gets %s', async (resourceRef, result) => {
    const { resourceType, conditions } = decision;
    const { body } = await request(api.server)
      .post(
        '/api/agent-workloads/.well-known/backstage/permissions/apply-conditions',
      )
      .set('Authorization', mockCredentials.service.header())
      .send({ items: [{ id: '1', resourceRef, resourceType, conditions }] });
    expect(body.items).toEqual([{ id: '1', result }]);
  });
});
