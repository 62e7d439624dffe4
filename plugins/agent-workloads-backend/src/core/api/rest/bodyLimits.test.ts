import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { startApi } from '../../wiring/__testUtils__/startApi';

let api: Awaited<ReturnType<typeof startApi>>;
beforeAll(async () => {
  api = await startApi();
});
afterAll(() => api.stop());

async function refuse(path: string, body: string | object): Promise<string> {
  const response = await request(api.server)
    .post(`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .type('json')
    .send(body)
    .expect(400);
  return response.body.error.message;
}

const launch = (more: object) =>
  refuse('/workloads', {
    cluster: 'embedded',
    namespace: 'demo',
    objective: 'Compare prices',
    targetUrls: ['https://shop.example/'],
    pipeline: { name: 'visual-analysis-template' },
    ...more,
  });

it.each([
  '/clusters/embedded/manifests/plan',
  '/clusters/embedded/pipelines/lint',
  '/pipelines/embedded/demo/a/form/previews',
  '/environments/embedded/demo/network-preview',
  '/approvals',
])('states the limit of nesting at %s', async path => {
  const deep = `${'{"a":'.repeat(5000)}1${'}'.repeat(5000)}`;
  expect(await refuse(path, `{"manifests":[${deep}]}`)).toBe(
    'manifests has more than 64 nested levels. Send flatter data, or a file',
  );
});

it('states the limit of a name, and quotes only its start', async () => {
  const parameters = { ['a '.repeat(100_000)]: 'x' };
  expect(await launch({ parameters })).toMatch(
    /^The name .{40} has more than 512 characters/,
  );
});

it('quotes no more than a line of a name within the limit', async () => {
  const message = await launch({ parameters: { ['a'.repeat(500)]: 'x' } });
  expect(message).toContain('aaa…');
  expect(message).not.toContain('a'.repeat(161));
});

it('states the length of a threshold', async () => {
  expect(await launch({ autoApproveThreshold: '9'.repeat(17) })).toMatch(
    /autoApproveThreshold .* 16 characters/,
  );
});
