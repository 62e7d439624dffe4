import { ConfigReader } from '@backstage/config';
import { readConfig } from './readConfig';

const ENTRY = {
  namespace: 'team',
  owner: 'group:default/team',
  approvers: ['group:default/risk'],
};

function read(entries: object[], clusters = ['prod'], approvalFloor = {}) {
  const agentWorkloads = {
    clusters: clusters.map(name => ({ name, inCluster: true })),
    approvalFloor,
    integrity: { key: 'k'.repeat(64) },
    connectedNamespaces: entries.map(entry => ({ ...ENTRY, ...entry })),
  };
  return readConfig(new ConfigReader({ agentWorkloads })).connectedNamespaces;
}

it('allows no template, parameter or neighboring folder that is not listed', () => {
  const templates = ['deploy', { name: 'train', parameters: '*' }];
  const artifacts = { bucket: 'argo', prefix: '/team' };
  expect(read([{}, { namespace: 'ml', templates, artifacts }])).toMatchObject([
    { cluster: 'prod', templates: [] },
    {
      templates: [{ parameters: [] }, { parameters: ['*'] }],
      artifacts: { prefix: 'team/' },
    },
  ]);
});

it.each([
  [undefined, 'team/'],
  ['', ''],
  ['prod/{namespace}', 'prod/team/'],
])('reads the prefix %j as %j', (prefix, expected) => {
  const [connection] = read([{ artifacts: { bucket: 'argo', prefix } }]);
  expect(connection?.artifacts?.prefix).toBe(expected);
});

it('gives a read-only connection all runs and no approvers', () => {
  const entries = [
    { readOnly: true },
    { readOnly: true, namespace: 'jobs', approvers: undefined },
  ];
  const expected = { readOnly: true, showAllRuns: true, approvers: [] };
  expect(read(entries)).toMatchObject([expected, expected]);
});

it.each([
  [
    [{ approvers: ['risk'] }],
    undefined,
    '[0].approvers[0] must be a full entity ref',
  ],
  [[{ template: ['deploy'] }], undefined, 'unknown setting: template'],
  [
    [{ templates: [{ name: 'deploy', launchers: ['group:risk'] }] }],
    undefined,
    'launchers[0] must be a full entity ref',
  ],
  [
    [{ templates: [{ name: 'deploy', launchers: [] }] }],
    undefined,
    'launchers must name at least one',
  ],
  [[{ approvers: undefined }], undefined, '[0].approvers must be a list'],
  [
    [{ readOnly: true, templates: ['deploy'] }],
    undefined,
    "[0].templates can't be set beside readOnly",
  ],
  [
    [
      {
        readOnly: 'true',
        approvalRules: [
          { name: 'all', match: { step: '*' }, approvers: ['{owner}'] },
        ],
      },
    ],
    undefined,
    "[0].approvalRules can't be set beside readOnly",
  ],
  [[{}, {}], undefined, '[1].namespace is connected twice'],
  [[{}], ['prod', 'test'], '[0].cluster must be one of prod, test'],
])('refuses %j', (entries, clusters, message) => {
  expect(() => read(entries, clusters)).toThrow(message);
});

describe('operators', () => {
  const operators = ['{owner}', 'user:default/ada'];

  it('can name the owner, and are absent by default', () => {
    const entries = [{ showAllRuns: true, operators }, { namespace: 'ml' }];
    expect(read(entries).map(each => each.operators)).toEqual([
      [ENTRY.owner, 'user:default/ada'],
      undefined,
    ]);
  });

  it.each([
    [{ readOnly: true }, "[0].operators can't be set beside readOnly"],
    [{}, '[0].operators needs showAllRuns: true'],
    [{ showAllRuns: false }, '[0].operators needs showAllRuns: true'],
    [
      { showAllRuns: true, operators: ['ci'] },
      '[0].operators[0] must be a full entity ref',
    ],
  ])('are refused with %j', (entry, message) => {
    expect(() => read([{ operators, ...entry }])).toThrow(message);
  });
});

describe('approval rules', () => {
  const rule = {
    name: 'production',
    match: { step: 'approve' },
    approvers: ['group:default/managers'],
  };

  it('takes one value or several', () => {
    const match = { step: 'a', parameters: { dry: false, ring: [1, '2*'] } };
    const [connection] = read([{ approvalRules: [{ ...rule, match }] }]);
    expect(connection?.approvalRules[0]?.match).toEqual({
      step: ['a'],
      parameters: { dry: ['false'], ring: ['1', '2*'] },
    });
  });

  it('takes beforeStart with a template and parameters', () => {
    const match = { template: 'deploy', parameters: { env: 'production' } };
    const approvalRules = [{ ...rule, beforeStart: true, match }];
    expect(read([{ approvalRules }])[0]?.approvalRules).toMatchObject([
      { beforeStart: true, match: { template: ['deploy'] } },
    ]);
  });

  it.each([
    [
      [
        {
          ...rule,
          beforeStart: true,
          match: { parameters: { env: 'production' } },
        },
      ],
      'must have a template, because the rule has beforeStart',
    ],
    [
      [
        {
          ...rule,
          beforeStart: true,
          match: { template: 'deploy', step: 'approve' },
        },
      ],
      "can't have a step, because the rule has beforeStart",
    ],
    [[rule, rule], 'a different name for each rule'],
    [[{ ...rule, match: undefined }], 'must have a template, a step or'],
    [[{ ...rule, match: { env: 'prod' } }], 'unknown setting: env'],
    [[{ ...rule, match: { step: [] } }], 'must not be empty'],
    [[{ ...rule, match: { step: 'deploy/approve' } }], 'must be one name'],
    [[{ ...rule, approvers: undefined }], 'must be a list of users'],
  ])('refuses %j', (approvalRules, message) => {
    expect(() => read([{ approvalRules }])).toThrow(message);
  });

  it("doesn't suggest a step for a beforeStart rule without a match", () => {
    const approvalRules = [{ ...rule, beforeStart: true, match: undefined }];
    expect(() => read([{ approvalRules }])).toThrow('set template: "*"');
    expect(() => read([{ approvalRules }])).not.toThrow('set step');
  });

  it("can't add approvers whom the floor excludes", () => {
    const floor = { approvers: ['group:default/risk'] };
    expect(() => read([{ approvalRules: [rule] }], undefined, floor)).toThrow(
      'whom the approval floor excludes',
    );
  });
});
