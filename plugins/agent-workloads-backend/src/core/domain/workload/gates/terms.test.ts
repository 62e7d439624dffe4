import * as fc from 'fast-check';
import { aTemplate } from '../../../../testUtils';
import {
  checkFloor,
  readPipelineApproval,
  type ApprovalFloor,
} from '../../pipeline/floor';
import { applySpecDefaults } from '../spec';
import { computeEffectiveTerms } from './terms';
import { aWorkload } from '../../../../testUtils';
import type { AgentWorkloadSpec } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const SETTINGS = {
  defaultApprovers: ['group:default/on-call'],
  unknownRequester: 'twoApprovers' as const,
};

const termsFor = (
  spec: Partial<AgentWorkloadSpec>,
  {
    portal = {},
    pipeline = {},
  }: { portal?: ApprovalFloor; pipeline?: ApprovalFloor } = {},
) =>
  computeEffectiveTerms({
    spec: applySpecDefaults(aWorkload({ spec }).spec),
    pipelineFloor: pipeline,
    settings: { ...SETTINGS, approvalFloor: portal },
    requester: 'user:default/ada',
  });

describe('the stricter of wish and floor', () => {
  it.each<{
    why: string;
    spec: Partial<AgentWorkloadSpec>;
    floor: ApprovalFloor;
    want: object;
  }>([
    {
      why: 'a floor raises the mode',
      spec: { approval: { mode: 'Policy' } },
      floor: { mode: 'PolicyThenManual' },
      want: { mode: 'PolicyThenManual' },
    },
    {
      why: 'a workload may be stricter',
      spec: { approval: { mode: 'Manual' } },
      floor: { mode: 'Policy' },
      want: { mode: 'Manual' },
    },
    {
      why: 'approvers are the same in every letter case',
      spec: { approval: { approvers: ['group:default/risk'] } },
      floor: { approvers: ['group:default/Risk', 'group:default/board'] },
      want: { approvers: ['group:default/risk'] },
    },
    {
      why: 'the higher quorum counts',
      spec: { approval: { requiredApprovals: 1 } },
      floor: { requiredApprovals: 2 },
      want: { requiredApprovals: 2 },
    },
    {
      why: 'a higher wish for quorum stays',
      spec: { approval: { requiredApprovals: 3 } },
      floor: { requiredApprovals: 2 },
      want: { requiredApprovals: 3 },
    },
    {
      why: 'a workload can’t allow what the floor forbids',
      spec: { approval: { allowSelfApproval: true } },
      floor: { allowSelfApproval: false },
      want: { allowSelfApproval: false },
    },
    {
      why: 'a workload can’t allow itself what no floor speaks of',
      spec: { approval: { allowSelfApproval: true } },
      floor: {},
      want: { allowSelfApproval: false },
    },
    {
      why: 'a workload has what it asks for where the floor allows it',
      spec: { approval: { allowSelfApproval: true } },
      floor: { allowSelfApproval: true },
      want: { allowSelfApproval: true },
    },
    {
      why: 'a floor that allows does not allow by itself',
      spec: {},
      floor: { allowSelfApproval: true },
      want: { allowSelfApproval: false },
    },
    {
      why: 'rejecting is the strictest end',
      spec: { approval: { onTimeout: 'Hold' } },
      floor: { onTimeout: 'Reject' },
      want: { onTimeout: 'Reject' },
    },
    {
      why: 'the higher threshold counts',
      spec: { autoApproveThreshold: '0.10' },
      floor: { threshold: '0.90' },
      want: { threshold: '0.90' },
    },
    {
      why: 'a higher wish for the threshold stays',
      spec: { autoApproveThreshold: '1.00' },
      floor: { threshold: '0.90' },
      want: { threshold: '1.00' },
    },
    {
      why: 'strict outweighs permissive',
      spec: { opaPolicy: 'permissive' },
      floor: { opaPolicy: 'strict' },
      want: { opaPolicy: 'strict' },
    },
    {
      why: 'a workload may narrow the floor’s approvers',
      spec: {
        approval: { approvers: ['user:default/grace', 'user:default/eve'] },
      },
      floor: { approvers: ['user:default/grace', 'group:default/risk'] },
      want: { approvers: ['user:default/grace'] },
    },
    {
      why: 'approvers of one’s own choice become the floor’s',
      spec: { approval: { approvers: ['user:default/eve'] } },
      floor: { approvers: ['group:default/risk'] },
      want: { approvers: ['group:default/risk'] },
    },
    {
      why: 'where nobody is named the defaults decide',
      spec: { approval: {} },
      floor: {},
      want: { approvers: ['group:default/on-call'] },
    },
  ])('$why', ({ spec, floor, want }) => {
    expect(termsFor(spec, { portal: floor }).terms).toMatchObject(want);
  });

  it('applies the floor of the portal and that of the pipeline', () => {
    const { terms } = termsFor(
      {},
      { portal: { mode: 'Manual' }, pipeline: { requiredApprovals: 2 } },
    );
    expect(terms).toMatchObject({ mode: 'Manual', requiredApprovals: 2 });
  });

  it('says what was made stricter, and nothing when nothing was', () => {
    expect(termsFor({}).tightened).toEqual([]);
    expect(
      termsFor(
        { autoApproveThreshold: '0.10' },
        { portal: { threshold: '0.90' } },
      ).tightened,
    ).toEqual(['autoApproveThreshold is 0.90 instead of 0.10']);
  });

  it('asks for a second approver where the requester is unknown', () => {
    const { terms } = computeEffectiveTerms({
      spec: applySpecDefaults(aWorkload().spec),
      pipelineFloor: {},
      settings: { ...SETTINGS, approvalFloor: {} },
      requester: undefined,
    });
    expect(terms.requiredApprovals).toBe(2);
    expect(terms).not.toHaveProperty('requester');
  });

  it('does not lower the approvals of a workload whose requester is unknown', () => {
    const { terms } = computeEffectiveTerms({
      spec: applySpecDefaults({
        ...aWorkload().spec,
        approval: { requiredApprovals: 3 },
      }),
      pipelineFloor: {},
      settings: { ...SETTINGS, approvalFloor: {} },
      requester: undefined,
    });
    expect(terms.requiredApprovals).toBe(3);
  });

  it('leaves it at one where the config allows unknown requesters', () => {
    const { terms } = computeEffectiveTerms({
      spec: applySpecDefaults(aWorkload().spec),
      pipelineFloor: {},
      settings: {
        ...SETTINGS,
        approvalFloor: {},
        unknownRequester: 'allow',
      },
      requester: undefined,
    });
    expect(terms.requiredApprovals).toBe(1);
  });

  it('names the requester', () => {
    expect(termsFor({}).terms.requester).toMatch(/^user:/);
  });
});

it('wants the groups that the floor and the workload name', () => {
  const [mine, risk] = ['group:default/mine', 'group:default/risk'];
  const { terms } = termsFor(
    { approval: { mustInclude: [mine] } },
    { portal: { mustInclude: [risk] } },
  );
  expect(terms.mustInclude).toEqual(expect.arrayContaining([mine, risk]));
});

it.each<[string[], ApprovalFloor, string[] | undefined]>([
  [['friends'], {}, ['friends']],
  [['friends', 'leads'], { approvers: ['leads'] }, ['leads']],
  [['friends'], { approvers: ['leads'], escalateTo: ['board'] }, ['board']],
  [['friends'], { approvers: ['leads'] }, undefined],
])('escalates to %j under the floor %j: %j', (named, portal, escalateTo) => {
  const approval = { onTimeout: 'Escalate', escalateTo: named } as const;
  const { terms } = termsFor({ approval }, { portal });
  expect([terms.onTimeout, terms.escalateTo]).toEqual([
    escalateTo ? 'Escalate' : 'Reject',
    escalateTo,
  ]);
});

it('names nobody for an escalation that never happens', () => {
  const approval = { onTimeout: 'Hold' as const, escalateTo: ['friends'] };
  expect(termsFor({ approval }).terms).not.toHaveProperty('escalateTo');
});

it.each([
  [[], ['owners']],
  [['friends'], ['owners', 'friends']],
])("adds the target's owner to the approvers %j", (named, approvers) => {
  const approval = {
    mode: 'Policy',
    approvers: named,
    allowSelfApproval: true,
  } as const;
  const { terms } = computeEffectiveTerms({
    spec: applySpecDefaults(aWorkload({ spec: { approval } }).spec),
    pipelineFloor: {},
    settings: { ...SETTINGS, approvalFloor: { allowSelfApproval: true } },
    requester: 'user:default/ada',
    target: { owner: 'owners' },
  });
  expect(terms).toMatchObject({
    mode: 'Manual',
    approvers,
    mustInclude: ['owners'],
    allowSelfApproval: false,
  });
});

describe('the floor of a pipeline, which a launcher may have written', () => {
  const selfApproval = { approval: { allowSelfApproval: true } };
  const adam = 'user:default/adam';
  const eve = 'user:default/eve';
  const rita = 'user:default/rita';

  it.each<[string, ApprovalFloor, ApprovalFloor, boolean]>([
    ['can’t allow it', {}, { allowSelfApproval: true }, false],
    [
      'can’t allow what the portal forbids',
      { allowSelfApproval: false },
      { allowSelfApproval: true },
      false,
    ],
    [
      'can forbid what the portal allows',
      { allowSelfApproval: true },
      { allowSelfApproval: false },
      false,
    ],
    [
      'need not speak of what the portal allows',
      { allowSelfApproval: true },
      {},
      true,
    ],
  ])('self-approval: it %s', (_why, portal, pipeline, want) => {
    const { terms } = termsFor(selfApproval, { portal, pipeline });
    expect(terms.allowSelfApproval).toBe(want);
  });

  it.each([
    ['narrows the portal’s approvers', [adam, eve], [eve, rita], [], [eve]],
    ['can’t name others instead', [adam], [rita], [], [adam]],
    ['is not left by a workload', [adam, eve], [eve], [adam], [eve]],
    ['is not left by naming strangers', [adam, eve], [eve], [rita], [eve]],
    ['names its own where the portal names none', [], [rita], [], [rita]],
  ])('approvers: it %s', (_why, portal, pipeline, wished, want) => {
    const { terms } = termsFor(
      { approval: { approvers: wished } },
      { portal: { approvers: portal }, pipeline: { approvers: pipeline } },
    );
    expect(terms.approvers).toEqual(want);
  });

  it.each<[string, ApprovalFloor]>([
    ['names people to escalate to', { escalateTo: ['group:default/mine'] }],
    [
      'names a group that must take part',
      { mustInclude: ['group:default/mine'] },
    ],
  ])(
    'adds nobody to the approvers of the portal if it %s',
    (_how, pipeline) => {
      const risk = ['group:default/risk'];
      const { terms } = termsFor(
        {
          approval: {
            onTimeout: 'Escalate',
            escalateTo: ['group:default/mine'],
          },
        },
        { portal: { approvers: risk }, pipeline },
      );
      expect([terms.approvers, terms.escalateTo ?? []]).toEqual([risk, []]);
    },
  );

  it('never adds an approver, whatever it and the workload say', async () => {
    const people = fc.uniqueArray(fc.constantFrom(adam, eve, rita));
    await fc.assert(
      fc.property(people, people, people, (portal, pipeline, wished) => {
        fc.pre(portal.length > 0);
        const { terms } = termsFor(
          { approval: { approvers: wished } },
          { portal: { approvers: portal }, pipeline: { approvers: pipeline } },
        );
        expect(terms.approvers).not.toHaveLength(0);
        expect(portal).toEqual(expect.arrayContaining(terms.approvers ?? []));
      }),
    );
  });
});

describe('a floor', () => {
  it.each<[string, unknown, string]>([
    ['a misspelt key', { modus: 'Manual' }, 'is not a known key'],
    ['an unknown mode', { mode: 'Sometimes' }, 'must be one of'],
    ['a number as threshold', { threshold: 0.9 }, 'must be a string'],
    ['a quorum of none', { requiredApprovals: 0 }, 'integer from 1'],
    ['approvers that are no refs', { approvers: ['risk'] }, 'entity refs'],
    ['a user as a group', { mustInclude: ['user:default/ada'] }, 'group:'],
    ['a text for a truth', { allowSelfApproval: 'no' }, 'true or false'],
    ['a list', [], 'must be an object'],
  ])('with %s is refused', (_why, floor, message) => {
    expect(
      checkFloor(floor)
        .map(p => p.message)
        .join(),
    ).toContain(message);
  });

  it.each<[string, string | undefined, object]>([
    ['no annotation sets none', undefined, {}],
    ['a good one is read', '{"mode":"Manual"}', { floor: { mode: 'Manual' } }],
    [
      'what is not JSON is a problem',
      '{',
      { unreadable: [{ what: 'floor', message: 'it is not JSON' }] },
    ],
    [
      'what says nothing we know is a problem',
      '{"mode":1}',
      {
        unreadable: [
          { what: 'floor', message: expect.stringContaining('mode must be') },
        ],
      },
    ],
  ])('%s', (_why, text, want) => {
    const annotations: Record<string, string> =
      text === undefined ? {} : { 'agent-workloads.io/approval-floor': text };
    const template = aTemplate({ metadata: { annotations } });
    const nothing = { floor: {}, defaults: {}, unreadable: [] };
    expect(readPipelineApproval(template)).toEqual({ ...nothing, ...want });
  });
});
