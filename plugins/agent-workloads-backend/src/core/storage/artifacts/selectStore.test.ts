import { listConfigSecrets } from '../../config/listConfigSecrets';
import { aStoresConfig } from './__testUtils__/aStoresConfig';
import { findStoreWarning, selectStore } from './selectStore';

const SHARED = 'https://shared.example';
const TEAM = 'https://team.example';
const AWS = 'https://s3.eu-west-1.amazonaws.com';
const teamStore = {
  endpoint: TEAM,
  podEndpoint: 'http://s3.team-storage:9000',
  namespaces: ['team-a*'],
  clusters: ['prod'],
  accessKeyId: 'team',
  secretAccessKey: 'team-secret',
};
const config = aStoresConfig(
  {
    s3: { endpoint: SHARED, podEndpoint: 'http://s3.internal' },
    stores: [teamStore, { endpoint: AWS, namespaces: ['team-a'] }],
  },
  {
    sharedServices: [
      { cluster: 'prod', values: { s3Endpoint: 'http://s3.storage:9000' } },
      { cluster: 'test', values: { s3Endpoint: TEAM } },
    ],
  },
);
const teamA = { cluster: 'prod', namespace: 'team-a' };

it.each([
  [undefined, SHARED],
  [SHARED, SHARED],
  ['http://s3.internal', SHARED],
  ['http://s3.storage:9000', SHARED],
  ['https://TEAM.example:443/', TEAM],
  ['http://s3.team-storage:9000', TEAM],
  ['https://s3.us-east-2.amazonaws.com', AWS],
])(
  'reads the files at %s from %s, without a warning',
  (s3Endpoint, endpoint) => {
    const selection = selectStore(config, { ...teamA, s3Endpoint });
    expect(selection).toMatchObject({ s3: { endpoint } });
    expect(selection.warning).toBeUndefined();
  },
);

it.each([
  [{ s3Endpoint: TEAM, namespace: 'team-b' }, 'may not read'],
  [{ s3Endpoint: TEAM, cluster: 'test' }, 'may not read'],
  [{ s3Endpoint: `${TEAM}:8443` }, "doesn't know"],
  [{ s3Endpoint: `${TEAM}.other.example` }, "doesn't know"],
  [{ s3Endpoint: 'http://s3.storage:9000', cluster: 'test' }, "doesn't know"],
  [{ s3Endpoint: 'no URL' }, "doesn't know"],
  [
    { s3Endpoint: 'https://me:password@other.example' },
    'store https://other.example,',
  ],
])('uses no listed credentials for %j, and warns', (environment, warning) => {
  expect(selectStore(config, { ...teamA, ...environment })).toMatchObject({
    s3: { endpoint: SHARED },
    warning: expect.stringContaining(warning),
  });
});

it('knows that a shared store without an endpoint is AWS', () => {
  expect(
    findStoreWarning(aStoresConfig({ s3: {} }), { ...teamA, s3Endpoint: AWS }),
  ).toBeUndefined();
});

it.each([
  ['http://versitygw:9000', 'artifacts.environmentEndpoint'],
  [TEAM, 'artifacts.s3'],
])('names the missing config for %s', (s3Endpoint, key) => {
  expect(
    findStoreWarning(aStoresConfig({}), { ...teamA, s3Endpoint }),
  ).toContain(`Set agentWorkloads.${key}`);
});

it('redacts the secrets of listed stores', () => {
  expect(listConfigSecrets(config)).toContain('team-secret');
});

it.each([
  [{ namespaces: undefined }, 'stores[0].namespaces must list the namespaces'],
  [{ endpoint: undefined }, 'stores[0].endpoint is missing'],
  [{ secretAccessKey: undefined }, 'stores[0] must have both'],
  [{ cluster: 'prod' }, 'stores[0] has an unknown setting: cluster'],
])('refuses a store with %p', (change, message) => {
  expect(() =>
    aStoresConfig({ stores: [{ ...teamStore, ...change }] }),
  ).toThrow(message);
});
