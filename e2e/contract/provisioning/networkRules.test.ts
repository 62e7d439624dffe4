import { describe, expect, it } from 'vitest';
import {
  listNetworkWarnings,
  listValueProblems,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  allowsAddress,
  listInternetGaps,
  readNetworkSettings,
  type NetworkPolicy,
} from '../engine/backend';
import {
  objectsOf,
  renderEnvironment,
} from '../../../scripts/lib/renderEnvironment';

// These tests only read rendered manifests. They connect to none of the addresses.
const VALUES = {
  cluster: 'production',
  namespace: 'team-a',
  title: 'Team A',
  owner: 'group:default/team-a',
  agentImage: 'registry.example/agent-steps:1',
  bucket: 'team-a-artifacts',
  pipeline: 'none',
  networkRules: 'strict',
  s3Endpoint: 'https://s3.example',
  s3Cidrs: ['198.51.100.0/24'],
  litellmUrl: 'http://litellm.models.svc:4000',
  serviceNamespaces: ['models'],
  serviceCidrs: ['10.20.0.0/24'],
  discoveredApiServer: { cidrs: ['10.0.0.5/32'], ports: [8443] },
};
const STEPS = {
  plain: {},
  model: { 'agent-workloads.io/reaches-model': 'true' },
  internet: { 'agent-workloads.io/reaches-internet': 'true' },
};
const PUBLIC = '203.0.113.9';
const PROXY = { proxyUrl: 'http://10.9.0.1:3128' };

function render(values: object) {
  const objects = objectsOf(renderEnvironment({ ...VALUES, ...values }));
  return {
    settings: readNetworkSettings(objects[0]?.metadata.labels),
    policies: objects.filter(
      ({ kind }) => kind === 'NetworkPolicy',
    ) as unknown as NetworkPolicy[],
  };
}

it.each([
  ['plain', PUBLIC, 443, {}, false],
  ['model', PUBLIC, 4000, {}, false],
  ['plain', '2001:db8::1', 443, {}, false],
  ['plain', '10.7.0.1', 443, {}, false],
  ['plain', '198.51.100.7', 443, {}, true],
  ['plain', '198.51.100.7', 22, {}, false],
  ['plain', '10.20.0.7', 443, {}, true],
  ['plain', '10.0.0.5', 8443, {}, true],
  ['plain', '10.0.0.5', 8443, { apiServerCidrs: ['10.1.0.0/28'] }, false],
  ['plain', '10.1.0.2', 8443, { apiServerCidrs: ['10.1.0.0/28'] }, true],
  ['plain', '10.7.0.1', 443, { s3Cidrs: [] }, false],
  ['internet', PUBLIC, 443, {}, true],
  ['internet', '10.7.0.1', 443, {}, false],
  ['internet', '168.63.129.16', 80, {}, false],
  ['internet', '10.20.0.7', 8080, {}, false],
  ['internet', '10.20.0.7', 8080, { allowedHosts: 'crm.corp:8080' }, true],
  ['internet', '10.9.0.1', 3128, PROXY, true],
  ['model', '10.9.0.1', 3128, PROXY, false],
  ['plain', '169.254.169.254', 53, { dnsPeers: ['gke-cloud-dns'] }, true],
  ['internet', '169.254.169.254', 80, { dnsPeers: ['gke-cloud-dns'] }, false],
  ['plain', '172.20.0.10', 53, { dnsPeers: ['eks-auto-mode'] }, true],
  ['plain', '169.254.10.11', 53, { dnsPeers: ['aks-local-dns'] }, true],
  ['plain', '10.3.0.10', 53, { dnsPeers: [{ cidr: '10.3.0.10/32' }] }, true],
  [
    'plain',
    '169.254.170.23',
    80,
    { s3Identity: { credentialsUrl: 'http://169.254.170.23/v1/credentials' } },
    true,
  ],
  ['plain', '10.7.0.1', 443, { networkRules: undefined }, false],
  ['plain', '10.7.0.1', 443, { networkRules: 'legacy' }, true],
] as const)(
  'a %s step reaches %s port %d with %j: %s',
  (step, address, port, values, expected) => {
    expect(
      allowsAddress(render(values).policies, STEPS[step], { address, port }),
    ).toBe(expected);
  },
);

it("keeps the proxy's namespace out of the rules for services", () => {
  const { policies } = render({
    proxyUrl: 'http://squid.egress.svc:3128',
    serviceNamespaces: ['models', 'egress'],
  });
  const withProxy = policies.filter(({ spec }) =>
    JSON.stringify(spec).includes('name":"egress"'),
  );
  expect(withProxy.map(({ metadata }) => metadata.name)).toEqual([
    'steps-to-internet',
  ]);
});

describe('the form and the environment’s page', () => {
  it.each([
    { serviceCidrs: ['10.0.0.0/8', 'fd00::/8'] },
    {
      installS3: true,
      s3Server: 'versitygw',
      installPostgres: true,
      installBrowserless: true,
      installLitellm: true,
    },
  ])('find nothing open with %j', values => {
    expect(listNetworkWarnings({ ...VALUES, ...values })).toEqual([]);
    expect(listInternetGaps(render(values))).toEqual([]);
  });

  it.each([
    ['s3Cidrs', { s3Cidrs: [] }],
    ['litellmCidrs', { litellmUrl: 'https://models.example' }],
    ['postgresCidrs', { postgresDsn: 'postgresql://db.example/x' }],
    ['apiServerCidrs', { discoveredApiServer: undefined }],
    [
      's3Identity.cidrs',
      { s3Identity: { credentialsUrl: 'https://sts.example' } },
    ],
    ['noProxy', { proxyUrl: 'http://squid.models.svc:3128' }],
    [
      'noProxy',
      {
        ...PROXY,
        litellmUrl: 'https://models.example',
        litellmCidrs: ['192.0.2.0/24'],
      },
    ],
  ])('both name %s if the internet is open with %j', (name, values) => {
    const expected = [expect.stringContaining(name)];
    expect(listNetworkWarnings({ ...VALUES, ...values })).toEqual(expected);
    expect(listInternetGaps(render(values))).toEqual(expected);
  });
});

it.each([
  ['http://minio.storage.svc.cluster.local:9000', /would block.*Add storage/],
  ['http://localhost:9000', /the pod itself/],
  ['https://s3.example/team-a', /Argo uses only https:\/\/s3.example of/],
  ['https://files.s3.eu-west-1.amazonaws.com', /includes a bucket/],
])('warns about the S3 endpoint %s', (s3Endpoint, warning) => {
  expect(listNetworkWarnings({ ...VALUES, s3Endpoint })).toEqual([
    expect.stringMatching(warning),
  ]);
});

it.each([
  [{ serviceCidrs: ['0.0.0.0/0'] }, '0.0.0.0/0 opens the internet'],
  [
    { serviceCidrs: [], proxyUrl: 'http://proxy.corp.example:3128' },
    'would block the proxy',
  ],
])('warns about %j', (values, warning) => {
  expect(listNetworkWarnings({ ...VALUES, ...values })).toEqual([
    expect.stringContaining(warning),
  ]);
});

it.each(['10.0.0.1', '10.300.0.0/24', '10.0.0.0/33'])(
  'names the invalid range %s',
  cidr => {
    expect(() => render({ apiServerCidrs: [cidr] })).toThrow(
      `but has "${cidr}"`,
    );
  },
);

it('reports unknown and invalid values of the platform', () => {
  expect(
    listValueProblems({
      nodeSelector: { pool: 'batch' },
      apiServerCidr: ['10.0.0.1/32'],
      quota: { cpus: 4 },
      labels: { 'agent-workloads.io/reaches-internet': 'true' },
    }),
  ).toEqual([
    expect.stringMatching(/^apiServerCidr is unknown/),
    expect.stringMatching(/^quota.cpus is unknown/),
    expect.stringMatching(/^labels: .*reaches-internet can't be set/),
  ]);
});
