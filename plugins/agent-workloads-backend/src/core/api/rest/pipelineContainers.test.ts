import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { aTemplate } from '../../../testUtils';
import type { ArgoWorkflowSpec } from '../../domain/argo/types';
import { startApi } from '../../wiring/__testUtils__/startApi';

let api: Awaited<ReturnType<typeof startApi>>;
const get = (name: string) =>
  request(api.server).get(
    `/api/agent-workloads/pipelines/embedded/demo/${name}/containers`,
  );
function putTemplate(
  name: string,
  labels: Record<string, string>,
  spec: ArgoWorkflowSpec,
): void {
  const template = aTemplate();
  api.store.put({
    ...template,
    metadata: { ...template.metadata, name, labels },
    spec,
  });
}

beforeAll(async () => {
  api = await startApi();
  putTemplate(
    'library',
    {},
    {
      templates: [
        {
          name: 'pay',
          script: { image: 'python:3', command: ['python'], source: 'pay()\n' },
        },
      ],
    },
  );
  putTemplate(
    'refunds',
    { [LABELS.pipeline]: 'true' },
    {
      entrypoint: 'main',
      arguments: { parameters: [{ name: 'tag', value: '2' }] },
      templateDefaults: {
        container: { image: 'agent:{{workflow.parameters.tag}}' },
      },
      templates: [
        {
          name: 'main',
          steps: [
            [{ name: 'a', template: 'propose' }],
            [{ name: 'b', templateRef: { name: 'library', template: 'pay' } }],
            [{ name: 'c', template: 'missing' }],
          ],
        },
        {
          name: 'propose',
          container: {
            command: ['sh', '-c'],
            args: ['API_KEY=hunter22 agent'],
          },
        },
        { name: 'unused', container: { image: 'old:1' } },
      ],
    },
  );
});
afterAll(() => api.stop());

it('lists the masked commands of the steps that a run can reach', async () => {
  expect((await get('refunds')).body).toEqual({
    items: [
      { step: 'propose', image: 'agent:2', command: 'API_KEY=*** agent' },
      { step: 'pay', image: 'python:3', command: 'python\npay()' },
    ],
    hasMore: true,
  });
});

it('hides a template that is no pipeline', async () => {
  expect((await get('library')).status).toBe(404);
});

it('shows only images to a caller who may not apply pipelines', async () => {
  api.decisions['agentworkload.pipeline.apply'] = {
    result: AuthorizeResult.DENY,
  };
  await api.forget();
  expect((await get('refunds')).body.items[0]).toEqual({
    step: 'propose',
    image: 'agent:2',
  });
});
