import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import { aDecision, aGate } from '../../../../testUtils/aGate';
import type { ApprovalRule } from '../../pipeline/connected/Connection';
import { replacePlaceholders } from '../../pipeline/connected/patterns';
import type { GateSite } from '../../run/GateSite';
import { RUN_KINDS } from '../../run/runKind';
import { applySpecDefaults } from '../spec';
import {
  evaluateGate,
  hasQuorum,
  listPendingApprovers,
} from '../../gate/evaluateGate';
import { computeConfigDigest, computeGateTerms } from './gateTerms';
import { describeMembership } from '../../gate/requirements';

const CALLS = {
  references: [],
  unread: [],
  unstored: {},
  hasComputedName: false,
  isMalformed: false,
};
const PRODUCTION: ApprovalRule = {
  name: 'production',
  match: { parameters: { env: ['prod*'] } },
  approvers: ['managers'],
  requiredApprovals: 2,
};
const TEST: ApprovalRule = {
  name: 'test',
  match: { parameters: { env: ['test'] } },
  approvers: ['testers'],
  requiredApprovals: 1,
};

function getTerms({
  env = ['production'] as Array<string | undefined>,
  rules = [PRODUCTION],
  site = {} as Partial<GateSite>,
  requiredApprovals = 1,
  approvalFloor = {},
  sealed = {},
  open = undefined as Parameters<typeof computeGateTerms>[2],
  id = 'gate',
  run = {},
  source = {},
}) {
  return computeGateTerms(
    {
      terms: aGate({ terms: sealed }).terms,
      spec: applySpecDefaults({
        objective: '',
        orchestration: { workflowTemplateRef: { name: 'release' } },
      }),
      settings: {
        approvalFloor,
        defaultApprovers: [],
        unknownRequester: 'allow',
      },
      connection: aConnectedNamespace({
        approvers: ['team'],
        approvalRules: rules,
        requiredApprovals,
      }),
      lookup: () => undefined,
      run: {
        kind: RUN_KINDS.connected,
        gates: [],
        needsLock: false,
        listScopes: () =>
          env.map(value => ({
            name: 'stage',
            values: [{ name: 'env', value }],
          })),
        readGateSite: () => ({
          templates: ['release'],
          steps: ['approve', 'stage'],
          questions: [],
          hasTemplate: true,
          isComplete: true,
          startsInside: false,
          enteredInside: [],
          listReleased: () => ({ steps: [], isComplete: true }),
          listCalls: () => CALLS,
          overridable: [],
          earlierOutputs: [],
          ...site,
        }),
        ...run,
      },
      ...source,
    },
    { id },
    open,
  );
}

type Options = Parameters<typeof getTerms>[0];

const matching = (match: Partial<ApprovalRule['match']>) => [
  { ...PRODUCTION, match: { parameters: {}, ...match } },
];

it.each<[string, Options, true?]>([
  ['env is prod*', { env: [' Production\n', 'staging'] }],
  [
    'the template is re* and the step is stage',
    { rules: matching({ template: ['re*'], step: ['other', 'stage'] }) },
  ],
  [
    'env is prod* in an enclosing step or in the run',
    { env: ['staging', 'production'] },
    true,
  ],
  ["the value of env can't be read", { env: ['staging', undefined] }, true],
  ['env has no value', { env: [] }, true],
  ['env has no value at this gate', { env: [''] }, true],
  [
    'this gate asks for env',
    { env: ['staging'], site: { questions: ['env'] } },
    true,
  ],
  [
    'the run references no template',
    { rules: matching({ template: ['other'] }), site: { hasTemplate: false } },
    true,
  ],
  [
    "the gate's step is unknown",
    { rules: matching({ step: ['other'] }), site: { isComplete: false } },
    true,
  ],
  [
    'the run starts at an inner group',
    { rules: matching({ step: ['other'] }), site: { startsInside: true } },
    true,
  ],
  [
    'an earlier step set env to prod*',
    {
      env: ['staging'],
      site: { earlierOutputs: [{ name: 'env', value: 'production' }] },
    },
    true,
  ],
])('applies a rule because %s', (...[reason, options, uncertain]) => {
  const { match: _, ...rule } = PRODUCTION;
  expect(getTerms(options).rules).toEqual([{ ...rule, reason, uncertain }]);
});

it.each<Options>([
  { env: ['staging', 'test'] },
  { rules: matching({ template: ['other'], step: ['approve'] }) },
  { rules: matching({ template: ['release'], step: ['other'] }) },
])('keeps the terms of the namespace for %j', options => {
  expect(getTerms(options)).toStrictEqual(getTerms({ rules: [] }));
});

it('gives no approvers to a run without a valid start', () => {
  const sealed = { approvers: [] };
  expect(getTerms({ sealed })).toEqual(aGate({ terms: sealed }).terms);
});

it.each<Options>([
  { run: { kind: RUN_KINDS.environment } },
  { source: { run: undefined } },
  { source: { connection: undefined } },
])('keeps the sealed terms of case %#', options => {
  expect(getTerms(options)).toEqual(aGate().terms);
});

// Each voter is written as their groups.
it.each<[Options, string[], string[]]>([
  [{}, [], ['2 approvals from managers']],
  [{}, ['team', 'team', 'managers'], ['1 approval from managers']],
  [{}, ['managers', 'managers'], []],
  [
    { requiredApprovals: 3 },
    ['managers', 'managers'],
    ['1 approval from team, managers'],
  ],
  [
    { approvalFloor: { mustInclude: ['team'] } },
    ['managers', 'managers'],
    ['an approval from team'],
  ],
  [{ rules: [TEST], env: [] }, ['testers'], ['1 approval from team']],
  [
    { rules: [TEST, PRODUCTION], env: [] },
    ['team managers'],
    ['1 approval from testers', '1 approval from managers'],
  ],
  [
    { rules: [TEST, PRODUCTION], env: [] },
    ['team managers', 'testers managers'],
    [],
  ],
])('counts the approvals of case %#', (options, voters, missing) => {
  const gate = aGate({ terms: getTerms(options) });
  const decisions = voters.map((groups, index) =>
    aDecision(gate, {
      by: `user:default/voter-${index}`,
      ...describeMembership(gate.terms, ref => groups.includes(ref)),
    }),
  );
  expect(hasQuorum(gate.terms, decisions)).toBe(missing.length === 0);
  expect(
    evaluateGate(
      { ...gate, decisions, evidence: 'same' },
      undefined,
      new Date(gate.openedAt),
    ),
  ).toMatchObject({ missing });
});

it('waits only for those whose approval is needed', () => {
  expect(listPendingApprovers(aGate({ terms: getTerms({}) }))).toEqual([
    'managers',
  ]);
});

const releasing = (
  ...values: Array<string | undefined>
): Partial<GateSite> => ({
  listReleased: () => ({
    steps: values.map(value => ({
      path: ['run', 'deploy'],
      reference: 'shared',
      arguments: new Map([['env', value]]),
    })),
    isComplete: true,
  }),
});
const EXCEPT = matching({
  parameters: { env: { except: ['dev', 'staging'] } },
});
const STAGE = matching({ template: ['release'], step: ['production'] });
const INCOMPLETE = { listReleased: () => ({ steps: [], isComplete: false }) };

it.each<[string, Options, 'applies' | 'in doubt' | 'exempt']>([
  [
    'a later step gets production',
    { env: ['staging'], site: releasing('dev', 'production') },
    'in doubt',
  ],
  [
    'a later value is unknown',
    { env: ['staging'], site: releasing(undefined) },
    'in doubt',
  ],
  [
    'the later steps are unknown',
    { env: ['staging'], site: INCOMPLETE },
    'in doubt',
  ],
  [
    'later steps get staging',
    { env: ['staging'], site: releasing('staging') },
    'exempt',
  ],
  [
    "a later step that calls the rule's template",
    {
      rules: matching({ template: ['shared'], step: ['production'] }),
      site: releasing('production'),
    },
    'in doubt',
  ],
  ['no exception', { rules: EXCEPT, env: ['production-eu'] }, 'applies'],
  [
    'an exception in another case',
    { rules: EXCEPT, env: ['Staging'] },
    'applies',
  ],
  [
    'only exceptions',
    { rules: EXCEPT, env: ['dev', 'staging'], site: releasing('dev') },
    'exempt',
  ],
  [
    'only exceptions, in later steps',
    { rules: EXCEPT, env: [], site: releasing('dev') },
    'exempt',
  ],
  ['no value for an exception', { rules: EXCEPT, env: [] }, 'in doubt'],
  [
    'an exception beside an outer value',
    { rules: EXCEPT, env: ['dev', 'prod'] },
    'in doubt',
  ],
  [
    'an exception beside an empty value',
    { rules: EXCEPT, env: ['dev', ''] },
    'in doubt',
  ],
  [
    'an exception beside a later value',
    { rules: EXCEPT, env: ['dev'], site: releasing('prod') },
    'in doubt',
  ],
  [
    "an inner group of the rule's template",
    { rules: STAGE, site: { enteredInside: [{ name: 'release' }] } },
    'in doubt',
  ],
  [
    'an inner group of another template',
    { rules: STAGE, site: { enteredInside: [{ name: 'shared' }] } },
    'exempt',
  ],
  [
    'an inner group of a template that has the step',
    {
      rules: matching({ step: ['production'] }),
      site: { enteredInside: [{ name: 'release', steps: ['production'] }] },
    },
    'in doubt',
  ],
  [
    "an inner group of a template that can't be read",
    {
      rules: matching({ step: ['production'] }),
      site: { enteredInside: [{ name: 'release' }] },
    },
    'in doubt',
  ],
  [
    'an inner group of a template without the step',
    {
      rules: matching({ step: ['production'] }),
      site: { enteredInside: [{ name: 'release', steps: ['staging'] }] },
    },
    'exempt',
  ],
])('judges a gate with %s', (_what, options, expected) => {
  const [rule] = getTerms(options).rules ?? [];
  const applies = rule?.uncertain ? 'in doubt' : 'applies';
  expect(rule ? applies : 'exempt').toBe(expected);
});

describe('a gate that is open', () => {
  const staging = { env: ['staging'] };
  const beforeProduction = { ...staging, site: releasing('production') };
  const getDigest = (approvalRules: ApprovalRule[]) =>
    computeConfigDigest(
      aConnectedNamespace({
        approvers: ['team'],
        approvalRules,
        requiredApprovals: 1,
      }),
    );

  it('keeps its rules when an argument becomes known', () => {
    const terms = getTerms({ ...staging, site: releasing(undefined) });
    const open = { terms, configDigest: getDigest([PRODUCTION]) };
    expect(getTerms({ ...staging, site: releasing('staging'), open })).toEqual(
      terms,
    );
  });

  it("takes a Namespace's new owner only where it named the old one", () => {
    const ownedBy = (owner: string, ...approvalRules: ApprovalRule[]) =>
      replacePlaceholders(
        aConnectedNamespace({ pattern: 'jobs-*', owner, approvalRules }),
      );
    const rules = [
      PRODUCTION,
      { ...PRODUCTION, name: 'own', approvers: ['{owner}'] },
    ];
    const before = ownedBy('payments', ...rules);
    const terms = getTerms({
      ...staging,
      site: releasing(undefined),
      source: { connection: before },
    });
    const after = getTerms({
      ...staging,
      site: releasing('staging'),
      open: { terms, configDigest: computeConfigDigest(before) },
      source: { connection: ownedBy('finance', ...rules) },
    });
    expect(after.rules).toEqual([
      terms.rules?.[0],
      { ...terms.rules?.[1], approvers: ['finance'] },
    ]);
  });

  it('keeps its votes if a release ignored a computed name', () => {
    const rules = matching({ template: ['restore'] });
    const site = {
      ...INCOMPLETE,
      listCalls: () => ({ ...CALLS, hasComputedName: true }),
    };
    const terms = getTerms({ rules });
    expect(getTerms({ rules, site }).rules).toHaveLength(1);
    for (const configDigest of [undefined, getDigest(rules)])
      expect(getTerms({ rules, site, open: { terms, configDigest } })).toEqual(
        terms,
      );
  });

  it('keeps the matching of 0.5.0 until the config changes', () => {
    const terms = getTerms(staging);
    for (const configDigest of [undefined, getDigest([PRODUCTION])])
      expect(
        getTerms({ ...beforeProduction, open: { terms, configDigest } }),
      ).toEqual(terms);
    const open = { terms, configDigest: getDigest([]) };
    expect(getTerms({ ...beforeProduction, open }).rules).toHaveLength(1);
  });

  it.each([
    ['the number of approvals', { requiredApprovals: 2 }],
    [
      'a new exception',
      {
        rules: matching({
          parameters: { env: { except: ['staging'] }, region: ['*'] },
        }),
      },
    ],
  ])('is matched again after a change of %s', (_, change) => {
    const open = { terms: getTerms(staging) };
    expect(
      getTerms({ ...beforeProduction, ...change, open }).rules,
    ).toHaveLength(1);
  });

  it('takes a rule that was added since it opened', () => {
    const open = {
      terms: getTerms({ rules: [TEST] }),
      configDigest: getDigest([TEST]),
    };
    expect(getTerms({ rules: [TEST, PRODUCTION], open }).rules).toMatchObject([
      { name: 'production' },
    ]);
  });
});

describe('a start gate', () => {
  const START = {
    ...TEST,
    name: 'start',
    beforeStart: true,
    match: { parameters: {} },
  };
  const getRules = (phase: string, options: Options) =>
    getTerms({
      id: 'start_2',
      run: {
        gates: [
          { id: 'gate', phase },
          { id: 'start_2', phase },
        ],
      },
      ...options,
    }).rules?.map(({ name, uncertain }) => (uncertain ? `${name}?` : name));

  it.each<[string, string, Options, string[]?]>([
    ['a passed gate', 'Succeeded', { rules: [PRODUCTION] }, ['production']],
    [
      'its own rule and a passed gate',
      'Succeeded',
      { rules: [PRODUCTION, START] },
      ['start', 'production'],
    ],
    [
      'a passed gate without a rule',
      'Succeeded',
      { rules: [START] },
      ['start?'],
    ],
    [
      "a gate that wasn't passed",
      'Running',
      { rules: [PRODUCTION, START] },
      ['start'],
    ],
  ])('stands for %s', (_, phase, options, expected) => {
    expect(getRules(phase, options)).toEqual(expected);
  });

  it("gives its rules to no other gate, and takes none of that gate's", () => {
    const run = { gates: [{ id: 'other', phase: 'Succeeded' }] };
    expect(getTerms({ rules: [START], run }).rules).toBeUndefined();
  });

  it.each([
    ['start_1', true, 'Reject'],
    ['start_1', false, 'Hold'],
    ['gate', true, 'Hold'],
  ])('at %s, expires only with a lock (%s)', (id, needsLock, onTimeout) => {
    expect(getTerms({ id, run: { needsLock } })).toMatchObject({ onTimeout });
  });
});

it.each([
  [undefined, 'twoApprovers', 1],
  [{ authors: ['user:default/grace'] }, 'twoApprovers', 1],
  [{ authors: [], hasUnknownAuthor: true }, 'twoApprovers', 2],
  [{ authors: [], hasUnknownAuthor: true }, 'refuse', 2],
  [{ authors: [], hasUnknownAuthor: true }, 'allow', 1],
])(
  'with the lineage %j and unknownRequester: %s, a gate needs %d approvals',
  (lineage, unknownRequester, requiredApprovals) => {
    const settings = {
      approvalFloor: {},
      defaultApprovers: [],
      unknownRequester,
    };
    const sealed = { requester: 'user:default/ada' };
    expect(
      getTerms({ rules: [], sealed, source: { lineage, settings } }),
    ).toMatchObject({
      ...sealed,
      requiredApprovals,
    });
  },
);
