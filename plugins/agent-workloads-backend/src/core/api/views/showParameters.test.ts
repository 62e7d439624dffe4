import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { aTemplate, aWorkflow } from '../../../testUtils';
import { putWaiting } from '../../wiring/__testUtils__/putWorkloads';
import { startApi } from '../../wiring/__testUtils__/startApi';

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(() => api.stop());

it('shows defaults and outputs masked, and only to those who may read artifacts', async () => {
  const value = 'postgres://shop:hunter2hunter2@db/shop';
  const parameters = [
    { name: 'job_id', value: 'job' },
    { name: 'max_pages', value },
  ];
  const template = api.store.put(
    aTemplate({ spec: { arguments: { parameters } } }),
  );
  api.store.put(
    aWorkflow('waiting', {
      status: {
        storedWorkflowTemplateSpec: template.spec,
        outputs: { parameters: [{ name: 'database', value }] },
      },
    }),
  );
  putWaiting(api.store);
  const read = async (path: string) => {
    const { body } = await request(api.server)
      .get(`/api/agent-workloads/workloads/embedded/demo/competitors${path}`)
      .set('Authorization', mockCredentials.user.header('user:default/grace'));
    return body;
  };
  const masked = expect.stringMatching(/^postgres:(?!.*hunter2)/);
  const change = { name: 'max_pages', effect: 'unknown' };
  expect((await read('/attempts/1')).parameters).toEqual([
    { name: 'max_pages', value: masked },
  ]);
  expect((await read('/attempts/1')).outputs.parameters).toEqual([
    { name: 'database', value: masked },
  ]);
  expect((await read('')).controls.parameterChanges).toEqual([
    { ...change, default: masked },
  ]);
  api.decisions['agentworkload.artifact.read'] = {
    result: AuthorizeResult.DENY,
  };
  await api.forget();
  const hidden = await read('/attempts/1');
  expect(hidden.parameters).toBeUndefined();
  expect(hidden.outputs).toBeUndefined();
  expect(hidden.outputsProblem).toContain('agentworkload.artifact.read');
  expect(hidden.parametersProblem).toContain('agentworkload.artifact.read');
  expect((await read('')).controls.parameterChanges).toEqual([change]);
});
