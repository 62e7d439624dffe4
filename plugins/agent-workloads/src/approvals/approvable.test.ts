import type {
  GateDossier,
  ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aDossier, aGate } from '../../dev/examples';
import { getReasonToOpenGate } from './approvable';

const selected = {
  id: 'd',
  by: 'user:default/grace',
  decision: 'approve' as const,
  at: '2026-12-01T12:00:00Z',
  selection: { excluded: ['a'] },
};
const pay = (parameters = {}) => ({
  id: 'a',
  title: 'Pay',
  parameters,
  destructive: false,
});
type Facts = NonNullable<Parameters<typeof aDossier>[2]>;

const dossier = (
  actions: ProposedAction[],
  facts: Facts = [],
  gate: Partial<GateDossier['gate']> = {},
) =>
  aDossier(
    { ...aGate(0), viewer: { mayDecide: true }, ...gate },
    { actions, questions: [] },
    facts,
  );
const one = [pay()];

it.each<[string, GateDossier, ReturnType<typeof getReasonToOpenGate>]>([
  ['a simple proposal', dossier(one), undefined],
  [
    'another person',
    dossier(one, [], { viewer: { mayDecide: false } }),
    'cannot',
  ],
  ['an invalid proposal', dossier(one, [], { problem: 'x' }), 'problem'],
  [
    'a selection of another approver',
    dossier(one, [], { decisions: [selected] }),
    'selection',
  ],
  [
    'a question',
    {
      ...dossier(one),
      questions: [{ id: 'q', text: 'Why?', type: 'string' }],
    },
    'question',
  ],
  ...(['unclear', 'same', 'changed'] as const).map(
    (kind): [string, GateDossier, 'perhapsDone'] => [
      `an action that an earlier attempt may have done (${kind})`,
      dossier(one, [{ before: { attempt: 1, kind } }]),
      'perhapsDone',
    ],
  ),
  [
    'an attempt after others that nobody knows',
    dossier(one, [], {
      policy: {
        verdict: 'review',
        engine: 'test',
        evaluatedAt: '',
        inputDigest: '',
        reasons: [{ code: 'earlier-unknown', message: 'Nobody knows' }],
      },
    }),
    'perhapsDone',
  ],
  [
    'an incomplete result',
    dossier(one, [], {
      policy: {
        verdict: 'review',
        engine: 'test',
        evaluatedAt: '',
        inputDigest: '',
        reasons: [{ code: 'incomplete', message: 'Out of budget' }],
      },
    }),
    'incomplete',
  ],
  [
    'a destructive action',
    dossier([{ id: 'a', title: 'Delete', destructive: true }]),
    'destructive',
  ],
  [
    'an action that does not say whether it can be undone',
    dossier([pay(), { id: 'b', title: 'Delete' }]),
    'maybeDestructive',
  ],
  [
    'an amount that is not readable',
    dossier([pay({ amount: '9,000', currency: 'EUR' })]),
    'amount',
  ],
  [
    'an earlier objection',
    dossier(one, [{ objection: { kind: 'rejected', at: selected.at } }]),
    'objection',
  ],
  [
    'an objection to another action of the same kind',
    dossier(one, [
      {
        objection: {
          kind: 'rejected',
          at: selected.at,
          otherAction: { isSameKind: true },
        },
      },
    ]),
    'objection',
  ],
  [
    'an objection to another kind of action',
    dossier(one, [
      {
        objection: {
          kind: 'rejected',
          at: selected.at,
          otherAction: { isSameKind: false },
        },
      },
    ]),
    undefined,
  ],
  [
    'an action that runs with the permissions of the approver',
    dossier([{ ...pay(), use: 'bank:pay' }], [{ portal: { title: 'Pay' } }]),
    'permissions',
  ],
  ['three actions', dossier([pay(), pay(), pay()]), undefined],
  [
    'more actions than a row can show',
    dossier([pay(), pay(), pay(), pay()]),
    'details',
  ],
  [
    'a parameter that is too long for a row',
    dossier([pay({ text: 'Dear customer, '.repeat(20) })]),
    'details',
  ],
  [
    'what the policy denies now',
    dossier([pay(), pay()], [{}, { verdict: 'deny', runs: undefined }]),
    'details',
  ],
  [
    'less actions than proposed, because some are done',
    dossier(
      [pay(), pay(), pay(), pay()],
      [{ before: { attempt: 1, kind: 'done' }, runs: undefined }],
    ),
    undefined,
  ],
  ['no action', dossier([]), 'details'],
])('says whether a list is enough for %s', (_what, gate, want) => {
  expect(getReasonToOpenGate(gate, [])).toBe(want);
});

it.each([
  ['evidence', 'download', 'evidence'],
  ['screenshots', 'image', 'evidence'],
  ['report', 'markdown', 'evidence'],
  ['proposal', 'json', undefined],
] as const)(
  'says whether a list is enough with the artifact %s',
  (artifact, view, want) => {
    const workload = { cluster: 'c', namespace: 'n', name: 'w' };
    const file = {
      workload,
      attempt: 1,
      nodeId: 'n',
      step: 's',
      contentType: '',
      artifact,
      view,
    };
    expect(getReasonToOpenGate(dossier(one), [file])).toBe(want);
  },
);

it('needs the page if the files could not be listed', () => {
  expect(getReasonToOpenGate(dossier(one), undefined)).toBe('problem');
});
