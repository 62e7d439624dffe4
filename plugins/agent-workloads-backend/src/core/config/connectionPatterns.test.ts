import {
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConfigReader } from '@backstage/config';
import {
  connectByPattern,
  findPattern,
} from '../domain/pipeline/connected/patterns';
import { readConfig } from './readConfig';

const ENTRY = {
  namespace: 'jobs-*',
  owner: 'group:default/platform',
  approvers: ['{owner}'],
};
const CONSENT = { [LABELS.connected]: 'true' };

function read(entries: object[], section: object = {}) {
  return readConfig(
    new ConfigReader({
      agentWorkloads: {
        clusters: [{ name: 'main', kubeconfig: 'kubeconfig' }],
        integrity: { key: 'k'.repeat(32) },
        approvals: { namespace: 'requests' },
        connectedNamespaces: entries.map(entry => ({ ...ENTRY, ...entry })),
        ...section,
      },
    }),
  );
}

function connect(entry: object, namespace: object) {
  const [pattern] = read([entry]).connectionPatterns;
  return (
    pattern &&
    connectByPattern(pattern, { name: 'jobs-a', labels: CONSENT, ...namespace })
  );
}

it("takes a namespace's title from its annotation", () => {
  const annotations = { [ANNOTATIONS.title]: 'Billing jobs' };
  expect(connect({}, { annotations })?.title).toBe('Billing jobs');
  expect(connect({}, {})).not.toHaveProperty('title');
});

it.each([
  ['jobs-eu-a', 'jobs-eu-*'],
  ['jobs-a', '*'],
  ['kube-system', undefined],
  ['default', undefined],
  ['agent-workloads-system', undefined],
  ['requests', undefined],
])('gives %s the pattern %s', (name, expected) => {
  const { connectionPatterns } = read([
    { namespace: 'jobs-eu-*' },
    { namespace: '*' },
    {},
  ]);
  expect(findPattern(connectionPatterns, name)?.namespace).toBe(expected);
});

it.each([
  [undefined, CONSENT, true],
  [undefined, {}, false],
  [undefined, { [LABELS.connected]: 'false' }, false],
  [undefined, { ...CONSENT, [LABELS.environment]: 'true' }, false],
  ['app.kubernetes.io/part-of=kubeflow-profile', CONSENT, false],
  [
    'app.kubernetes.io/part-of=kubeflow-profile',
    { 'app.kubernetes.io/part-of': 'kubeflow-profile' },
    true,
  ],
  ['team', { team: '' }, true],
  ['constructor', {}, false],
])(
  'with the label %s, connects a Namespace that has %j: %s',
  (label, labels, expected) => {
    expect(connect({ label }, { labels }) !== undefined).toBe(expected);
  },
);

it.each([
  ['group:default/Payments', 'group:default/payments'],
  [' payments\n', 'group:default/payments'],
  ['group:payments', 'group:default/payments'],
  ['eu/payments', 'group:eu/payments'],
  ['user:default/ada', ENTRY.owner],
  ['ada@example.com', ENTRY.owner],
  ['group:default/a,group:default/b', ENTRY.owner],
  ['a'.repeat(64), ENTRY.owner],
  ['', ENTRY.owner],
])('reads the owner %j as %s', (value, expected) => {
  const annotations = { [ANNOTATIONS.owner]: value };
  expect(connect({}, { annotations })?.owner).toBe(expected);
});

it('puts the owner and the name only where the entry refers to them', () => {
  const match = { step: '*' };
  const entry = {
    approvalRules: [
      { name: 'own', match, approvers: ['{owner}'] },
      { name: 'release', match, approvers: ['group:default/release'] },
    ],
    templates: [{ name: '*', launchers: ['{owner}', 'ci'] }],
    artifacts: { bucket: 'argo', prefix: 'jobs/{namespace}' },
  };
  const annotations = { [ANNOTATIONS.owner]: 'payments' };
  const owner = 'group:default/payments';
  expect(connect(entry, { annotations })).toMatchObject({
    approvers: [owner],
    approvalRules: [
      { approvers: [owner] },
      { approvers: ['group:default/release'] },
    ],
    templates: [{ launchers: [owner, 'ci'] }],
    artifacts: { prefix: 'jobs/jobs-a/' },
    catalogEntities: false,
  });
});

it('limits each namespace to its own folder of the bucket', () => {
  const { artifacts } = connect({ artifacts: { bucket: 'argo' } }, {}) ?? {};
  expect(artifacts?.prefix).toBe('jobs-a/');
});

const aRule = (...approvers: string[]) => ({
  approvalRules: [{ name: 'rule', match: { step: '*' }, approvers }],
});
const provisioning = {
  namespaces: ['team-*', 'sandbox', '*-env', 'agent-workloads-*'],
};

it.each([
  [{ namespace: 'team-jobs-*' }, { provisioning }, 'overlaps team-*'],
  [{ namespace: '*-jobs' }, { provisioning }, 'overlaps team-*'],
  [{ namespace: 'sand*x' }, { provisioning }, 'overlaps sandbox'],
  [{}, { provisioning }, 'overlaps *-env'],
  [{ namespace: 'kube-*' }, {}, 'matches only namespaces of Kubernetes'],
  [{ namespace: 'Jobs-*' }, {}, 'or a pattern such as jobs-*'],
  [{ namespace: 'jobs', label: 'team' }, {}, 'applies only to a pattern'],
  [{ artifacts: { bucket: 'a', prefix: '' } }, {}, 'must have {namespace}'],
  [{ artifacts: { bucket: 'a', prefix: 'jobs' } }, {}, 'must have {namespace}'],
  [{ artifacts: { bucket: 'a', prefix: 7 } }, {}, 'must be of the type string'],
  [{ label: 'a=b,c=d' }, {}, 'must be one label'],
  [
    aRule('{owner}', 'group:default/release'),
    {},
    "can't have {owner} beside others",
  ],
  [
    aRule('{owner}'),
    { approvalFloor: { approvers: [ENTRY.owner] } },
    'Name a group instead',
  ],
])('refuses %j beside %j', (entry, section, message) => {
  expect(() => read([entry], section)).toThrow(message);
});

it('accepts a pattern that no environment can match', () => {
  const entries = [{ namespace: 'jobs-*-argo' }];
  expect(read(entries, { provisioning }).connectionPatterns).toHaveLength(1);
});

it("makes the Namespace's owner an operator, and its next owner instead", () => {
  const entry = { showAllRuns: true, operators: ['{owner}'] };
  const [pattern] = read([entry]).connectionPatterns;
  const listOperators = (owner: string) =>
    pattern &&
    connectByPattern(pattern, {
      name: 'jobs-a',
      labels: CONSENT,
      annotations: { [ANNOTATIONS.owner]: owner },
    })?.operators;
  expect(['', 'payments', 'data'].map(listOperators)).toEqual([
    [ENTRY.owner],
    ['group:default/payments'],
    ['group:default/data'],
  ]);
});
