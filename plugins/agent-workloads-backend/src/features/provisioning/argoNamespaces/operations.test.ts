import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { startApi } from '../../../core/wiring/__testUtils__/startApi';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { InMemoryObjects, refusal } from '../__testUtils__/InMemoryObjects';
import { ARGO_ROLES } from './buildArgoNamespace';
import { CREATING_LABEL, CREATOR_ROLE } from './writeArgoNamespace';

const NAME = 'jobs-payments';
const objects = new InMemoryObjects();
let api: Awaited<ReturnType<typeof startApi>>;

const post = (path: string, values: object = {}) =>
  request(api.server)
    .post(`/api/agent-workloads/clusters/embedded/argo-namespaces${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .send({ namespace: NAME, title: 'Payments', owner: 'payments', ...values });

beforeAll(async () => {
  api = await startApi({ provisioning: { objects, namespaces: [] } });
  api.store.network.readNamespace = async name =>
    objects.get('Namespace', name);
});
afterAll(() => api.stop());
beforeEach(() => {
  jest
    .spyOn(api.services.members, 'expandToUsers')
    .mockImplementation(
      async refs =>
        new Map(
          refs.map(ref => [
            ref,
            ref.endsWith('/typo') ? undefined : new Set<string>(),
          ]),
        ),
    );
  objects.stored.clear();
  objects.allowed = () => true;
  api.store.patterns.splice(0, Infinity, {
    ...aConnectedNamespace({ namespace: 'jobs-*' }),
    label: { key: 'acme.io/argo' },
    excludedNamespaces: [],
  });
});

it('says what to do without a pattern', async () => {
  api.store.patterns.length = 0;
  expect((await post('/plan')).text).toContain('must add a pattern');
});

it.each([
  [{ namespace: 'team-a' }, 'Choose one like jobs-*'],
  [{ owner: 'user:default/ada' }, 'must be a group'],
  [{ owner: 'typo' }, 'The catalog has no group group:default/typo'],
  [{ group: 'system:authenticated' }, 'group'],
])('refuses %j', async (values, message) => {
  expect(await post('', values)).toMatchObject({
    status: 400,
    text: expect.stringContaining(message),
  });
  expect(objects.get('Namespace', NAME)).toBeUndefined();
});

it('plans without the optional role, but creates nothing', async () => {
  objects.allowed = () => false;
  expect((await post('/plan')).body.applyProblem).toContain(
    'argo-namespaces.yaml',
  );
  expect((await post('')).status).toBe(403);
  expect(objects.get('Namespace', NAME)).toBeUndefined();
});

it('consents only in the last write, finishes after a failure, and then refuses the name', async () => {
  const readLabels = () => objects.get('Namespace', NAME)?.metadata.labels;
  jest.spyOn(objects, 'merge').mockRejectedValueOnce(refusal(500, 'down'));
  expect((await post('', { group: 'typo' })).text).toContain(
    'submit the same form again',
  );
  expect(Object.keys(readLabels() ?? {})).not.toContain('acme.io/argo');
  expect((await post('', { owner: 'others' })).status).toBe(409);

  api.store.connect(
    aConnectedNamespace({ namespace: NAME, pattern: 'jobs-*' }),
  );
  expect((await post('')).body).toEqual({
    connected: true,
    exampleName: 'example',
  });
  expect(readLabels()).toMatchObject({
    'acme.io/argo': 'true',
    'pod-security.kubernetes.io/enforce': 'baseline',
  });
  expect(Object.keys(readLabels() ?? {})).not.toContain(CREATING_LABEL);
  expect(
    ARGO_ROLES.map(role => objects.get('RoleBinding', role, NAME)),
  ).toMatchObject([
    { subjects: [{ kind: 'Group', name: `system:serviceaccounts:${NAME}` }] },
    { subjects: [{ kind: 'ServiceAccount', name: 'argo-http' }] },
  ]);
  for (const binding of [CREATOR_ROLE, 'team'])
    expect(objects.get('RoleBinding', binding, NAME)).toBeUndefined();
  for (const path of ['', '/plan']) expect((await post(path)).status).toBe(409);
});
