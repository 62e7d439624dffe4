import { ConfigReader } from '@backstage/config';
import type { JsonObject } from '@backstage/types';
import { readConfig } from './readConfig';

const GOOD = {
  clusters: [
    { name: 'embedded', kubeconfig: '/data/kubeconfig', context: 'embedded' },
  ],
  integrity: { key: 'k'.repeat(32) },
};
const read = (overrides: JsonObject = {}) =>
  readConfig(new ConfigReader({ agentWorkloads: { ...GOOD, ...overrides } }));

it('fills in defaults', () => {
  expect(read()).toMatchObject({
    clusters: [
      {
        name: 'embedded',
        access: {
          kind: 'kubeconfig',
          path: '/data/kubeconfig',
          context: 'embedded',
        },
      },
    ],
    namespaces: [],
    clusterTemplates: false,
    policy: { engine: 'built-in', timeoutMs: 5000 },
    reconciler: {
      concurrency: 4,
      leaderElection: true,
      lease: { namespace: 'agent-workloads-system' },
    },
    settings: {
      unknownRequester: 'twoApprovers',
      longestHoldSeconds: 604_800,
      timeZone: 'UTC',
      approvalFloor: {},
    },
  });
});

it('lets no gate wait longer than its run may', () => {
  const reconciler = { longestHoldSeconds: 3600 };
  expect(() => read({ reconciler, defaults: { gateSeconds: 7200 } })).toThrow(
    'agentWorkloads.defaults.gateSeconds must be a number from 30 to 3600',
  );
});

it('finds namespaces by label instead', () => {
  const namespaceSelector = 'agent-workloads.io/environment=true';
  expect(read({ namespaceSelector })).toMatchObject({
    namespaces: [],
    namespaceSelector,
  });
  expect(read({ namespaceSelector: null }).namespaceSelector).toBeUndefined();
});

it.each([
  [{ namespaceSelector: 'a=b', namespaces: ['demo'] }, /can't be set together/],
  [{ namespaceSelector: 'a="b"' }, /must be a label selector/],
])('refuses %j', (overrides, message) => {
  expect(() => read(overrides)).toThrow(message);
});

it('gives every start an identity of its own in elections', () => {
  expect(read().reconciler.identity).not.toBe(read().reconciler.identity);
});

it.each([false, 'false'])('treats inCluster: %j as unset', inCluster => {
  const clusters = [{ name: 'a', kubeconfig: 'kubeconfig', inCluster }];
  expect(read({ clusters }).clusters).toMatchObject([
    { access: { kind: 'kubeconfig' } },
  ]);
});

it('reads every way to a cluster', () => {
  const clusters = [
    { name: 'a', kubeconfig: 'relative/kubeconfig' },
    { name: 'b', inCluster: true },
    {
      name: 'c',
      url: 'https://10.0.0.1',
      serviceAccountToken: 't',
      caData: 'Y2E=',
    },
  ];
  expect(read({ clusters }).clusters.map(({ access }) => access.kind)).toEqual([
    'kubeconfig',
    'inCluster',
    'token',
  ]);
});

it.each([
  {},
  { namespaces: ['team-a', 'team-b'] },
  { namespaceSelector: 'agent-workloads.io/environment=true' },
])('has its Lease where every portal has it, with %j', overrides => {
  expect(read(overrides).reconciler.lease).toEqual({
    namespace: 'agent-workloads-system',
    name: 'agent-workloads-default',
  });
});

it('has its Lease elsewhere where that is asked for', () => {
  const { lease } = read({
    instance: 'b',
    reconciler: { leaseNamespace: 'portals' },
  }).reconciler;
  expect(lease).toEqual({ namespace: 'portals', name: 'agent-workloads-b' });
});

it('takes numbers and booleans as texts, as environment variables give them', () => {
  const reconciler = { concurrency: '8', leaderElection: 'No' };
  expect(read({ clusterTemplates: 'true', reconciler })).toMatchObject({
    clusterTemplates: true,
    reconciler: { concurrency: 8, leaderElection: false },
  });
});

it('signs nothing if the variable for the signing key is not set', () => {
  expect(read({ signing: {} }).signing).toBeUndefined();
  expect(() => read({ signing: { generate: true } })).toThrow('must have key');
});

it.each<[JsonObject, boolean]>([
  [{}, false],
  [{ staticClients: [] }, false],
  [{ staticClients: [{ clientId: 'bot' }] }, true],
  [{ clientIdMetadataDocuments: { enabled: true } }, true],
  [{ experimentalClientIdMetadataDocuments: { enabled: true } }, true],
  [{ experimentalDynamicClientRegistration: { enabled: true } }, true],
  [
    {
      clientIdMetadataDocuments: { enabled: false },
      experimentalClientIdMetadataDocuments: { enabled: true },
    },
    false,
  ],
])('knows whether OAuth is on with %j', (auth, expected) => {
  const config = readConfig(new ConfigReader({ auth, agentWorkloads: GOOD }));
  expect(config.approvals.isOAuthEnabled).toBe(expected);
  expect(config.approvals.requiredClaim).toBe(
    expected ? 'interactive' : undefined,
  );
});

it.each([
  ['browser', 'browser'],
  [false, undefined],
  ['false', undefined],
])('with OAuth, reads requiredClaim: %j as %j', (requiredClaim, expected) => {
  const config = new ConfigReader({
    auth: { clientIdMetadataDocuments: { enabled: true } },
    agentWorkloads: { ...GOOD, approvals: { requiredClaim } },
  });
  expect(readConfig(config).approvals.requiredClaim).toBe(expected);
});

it('refuses to require a claim that every token has', () => {
  expect(() => read({ approvals: { requiredClaim: 'sub' } })).toThrow(
    'approvals.requiredClaim must be a claim that your sign-in resolver adds',
  );
});

it('names all wrong values at once', () => {
  expect(() => read({ instance: 'A b', namespaces: 'demo' })).toThrow(
    'Config agentWorkloads.namespaces must be of the type array. Config agentWorkloads.instance must be a DNS label',
  );
});

it('turns days of retention into time', () => {
  expect(
    read({ history: { retention: { days: 2 } } }).history.retentionMs,
  ).toBe(172_800_000);
});

it('lets a later config file go back to the built-in engine', () => {
  const layer = (context: string, policy: JsonObject) => ({
    context,
    data: { agentWorkloads: { ...GOOD, policy } },
  });
  const config = ConfigReader.fromConfigs([
    layer('cluster', { engine: 'opa', opa: { url: 'http://opa:8181' } }),
    layer('local', { engine: 'built-in', opa: null }),
  ]);
  expect(readConfig(config).policy).toMatchObject({ engine: 'built-in' });
});

it('reads where an OPA server is', () => {
  const opa = { url: 'http://opa.policies:8181', token: 't0ken' };
  expect(
    read({ policy: { engine: 'opa', opa, timeoutMs: 900 } }).policy,
  ).toEqual({ engine: 'opa', opa, timeoutMs: 900 });
});

it.each<[string, JsonObject, RegExp]>([
  [
    'no cluster',
    { clusters: [] },
    /agentWorkloads\.clusters must contain at least one/,
  ],
  [
    'two clusters of one name',
    { clusters: [...GOOD.clusters, ...GOOD.clusters] },
    /clusters must have a different name for each/,
  ],
  [
    'a cluster with two ways in',
    { clusters: [{ name: 'a', inCluster: true, url: 'https://x' }] },
    /clusters\[0\] must have exactly one/,
  ],
  [
    'a cluster of no name',
    { clusters: [{ name: 'A B', inCluster: true }] },
    /clusters\[0\]\.name must be a DNS label/,
  ],
  [
    'only inCluster: false',
    { clusters: [{ name: 'a', inCluster: false }] },
    /must have exactly one of/,
  ],
  [
    'a URL that is none',
    { clusters: [{ name: 'a', url: 'ftp://x', serviceAccountToken: 't' }] },
    /url must be an http/,
  ],
  [
    'a short key',
    { integrity: { key: 'short' } },
    /integrity\.key must have at least 32/,
  ],
  ['no key', { integrity: {} }, /integrity must have key, or keyFile/],
  [
    'OPA without its address',
    { policy: { engine: 'opa' } },
    /policy\.opa\.url must be the http/,
  ],
  [
    'an address of OPA that holds a password',
    { policy: { engine: 'opa', opa: { url: 'http://me:secret@opa:8181' } } },
    /policy\.opa\.url must be .* without user/,
  ],
  [
    'an address of OPA with a query',
    { policy: { engine: 'opa', opa: { url: 'http://opa:8181/?x=1' } } },
    /policy\.opa\.url must be/,
  ],
  [
    'a token that no header can carry',
    { policy: { engine: 'opa', opa: { url: 'http://opa', token: 'a\nb' } } },
    /policy\.opa\.token must contain only ASCII/,
  ],
  [
    'settings that the OPA server would not see',
    {
      policy: {
        engine: 'opa',
        opa: { url: 'http://opa:8181' },
        settings: { allowed_domains: ['shop.example'] },
      },
    },
    /policy\.settings has no effect.*data\.agent_workloads\.settings/,
  ],
  [
    'a policy file beside an OPA server',
    {
      policy: { engine: 'opa', opa: { url: 'http://opa' }, file: 'a.rego' },
    },
    /policy\.file has no effect/,
  ],
  [
    'an OPA server that nobody asks',
    { policy: { opa: { url: 'http://opa:8181' } } },
    /policy\.opa has no effect.*engine: opa/,
  ],
  [
    'a time zone that is none',
    { policy: { timeZone: 'Mars/North' } },
    /policy\.timeZone must be an IANA/,
  ],
  [
    'an unknown rule for unknown requesters',
    { unknownRequester: 'maybe' },
    /unknownRequester must be one of/,
  ],
  [
    'a misspelt floor',
    { approvalFloor: { modus: 'Manual' } },
    /approvalFloor\.modus is not a known key/,
  ],
  [
    'a floor below the ground',
    { approvalFloor: { requiredApprovals: 0 } },
    /approvalFloor\.requiredApprovals must be/,
  ],
  [
    'a key without its secret',
    { artifacts: { s3: { accessKeyId: 'a' } } },
    /artifacts\.s3 must have both/,
  ],
  [
    'a template of endpoints that gives no URL',
    { artifacts: { environmentEndpoint: '{service}.{namespace}:9000' } },
    /artifacts\.environmentEndpoint must be an http\(s\) URL/,
  ],
  [
    'an endpoint that is none',
    { artifacts: { s3: { endpoint: 'minio:9000' } } },
    /artifacts\.s3\.endpoint must be/,
  ],
  [
    'no hands',
    { reconciler: { concurrency: 0 } },
    /reconciler\.concurrency must be a number from 1 to 64/,
  ],
  [
    'a number that is none',
    { reconciler: { concurrency: true } },
    /reconciler\.concurrency must be a number/,
  ],
  [
    'a list in place of a flag',
    { clusterTemplates: [true] },
    /clusterTemplates must be true or false/,
  ],
  [
    'a namespace that is none',
    { namespaces: ['a/b'] },
    /namespaces\[0\] must be the name of a namespace/,
  ],
])('stops the start with path and reason: %s', (_what, overrides, message) => {
  expect(() => read(overrides)).toThrow(message);
});
