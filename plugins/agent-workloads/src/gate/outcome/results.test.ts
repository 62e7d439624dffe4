import { aDossier, aGate } from '../../../dev/examples';
import {
  listActionsForTotal,
  listGatesToContinue,
  getActionOutcomes,
} from './results';

const pay = (id: string) => ({ id, title: `Pay ${id}` });
const approved = (id: string) => ({ proposed: pay(id), runs: pay(id) });
const NOBODY = { name: 'review', decisions: [] };
const GATES = [
  { gate: NOBODY, actions: ['T-1', 'T-2', 'T-3', 'T-4'].map(approved) },
];

it('says what was done, what failed or is unknown, and what should not have been done', () => {
  // The page reuses equal parts of an answer, so both reports can be the same object.
  const twice = { id: 'T-4', ok: true };
  const done = [
    { id: 'T-1', ok: true },
    { id: 'T-2', ok: false, message: 'The card has expired' },
    { id: 'T-9', ok: true },
    twice,
    twice,
  ];
  const states = getActionOutcomes(GATES, [
    { nodeId: 'a', step: 'pay', done },
  ]).map(({ title, state }) => [title, state]);
  expect(states).toEqual([
    ['T-9', 'notApproved'],
    ['Pay T-4', 'repeated'],
    ['Pay T-2', 'failed'],
    ['Pay T-3', 'notReported'],
    ['Pay T-1', 'done'],
  ]);
});

it('says what was only recorded, and who left something out', () => {
  const approval = (by: string, ...excluded: string[]) =>
    ({
      id: by,
      by,
      at: '',
      decision: 'approve',
      selection: { excluded },
    }) as const;
  const gates = [
    {
      gate: {
        name: 'first',
        decisions: [
          approval('adam', 'T-3', 'T-6'),
          approval('anna', 'T-3', 'T-6'),
        ],
      },
      actions: [
        approved('T-1'),
        approved('T-2'),
        { proposed: pay('T-3') },
        { proposed: pay('T-4'), verdict: 'deny' as const },
        { proposed: pay('T-5'), before: { attempt: 1, kind: 'done' as const } },
        { proposed: pay('T-6') },
      ],
    },
    { gate: NOBODY, actions: [approved('T-6')] },
  ];
  const done = [
    { id: 'T-1', ok: true },
    { id: 'T-2', ok: true, recorded: true },
    { id: 'T-6', ok: true },
  ];
  const outcomes = getActionOutcomes(gates, [
    { nodeId: 'a', step: 'pay', done },
  ]);
  expect(
    outcomes.map(({ id, state, because }) => [id, state, because]),
  ).toEqual([
    ['T-1', 'done', undefined],
    ['T-6', 'done', undefined],
    ['T-2', 'recorded', undefined],
    ['T-3', 'leftOut', { kind: 'excluded', person: 'adam' }],
    ['T-4', 'leftOut', { kind: 'denied' }],
    ['T-5', 'leftOut', { kind: 'earlier', attempt: '1' }],
  ]);
  expect(listActionsForTotal(outcomes)).toEqual([pay('T-1'), pay('T-6')]);
});

it('has no total if something ran that nobody approved', () => {
  const done = ['T-1', 'T-9'].map(id => ({ id, ok: true }));
  expect(
    listActionsForTotal(
      getActionOutcomes(GATES, [{ nodeId: 'a', step: 'pay', done }]),
    ),
  ).toEqual([]);
});

it('says how far the portal is, and what is left to the program that asked', () => {
  const own = (id: string, state: 'perhapsDone' | 'waiting') => ({
    ...approved(id),
    portal: { title: 'Pay', result: { state } },
  });
  const actions = [
    approved('T-1'),
    own('T-2', 'waiting'),
    own('T-3', 'perhapsDone'),
  ];
  const outcomes = getActionOutcomes([{ gate: NOBODY, actions }], [], {
    isRequest: true,
  });
  expect(outcomes.map(({ id, state }) => [id, state])).toEqual([
    ['T-3', 'perhapsDone'],
    ['T-2', 'waiting'],
    ['T-1', 'handedOver'],
  ]);
});

it('keeps the result of an action that several gates approved, in any order', () => {
  const portal = { title: 'Pay', otherGates: ['other'] };
  const result = { state: 'running' } as const;
  const gates = [{ ...portal, result }, portal].map(each => ({
    gate: NOBODY,
    actions: [{ ...approved('T-1'), portal: each }],
  }));
  expect(getActionOutcomes(gates, [])).toMatchObject([result]);
  expect(getActionOutcomes(gates.reverse(), [])).toMatchObject([result]);
});

it('offers Continue once for an action that several gates share', () => {
  const gate = (id: string, resolvedAt: string) =>
    aDossier(aGate(0, { resolvedAt }), { actions: [pay(id)] }, [
      { portal: { title: 'Pay', result: { state: 'waiting' } } },
    ]);
  const [first, last, other] = [gate('a', '1'), gate('a', '2'), gate('b', '3')];
  expect(listGatesToContinue([last, first, other])).toEqual([last, other]);
  const own = { ...first, mayContinue: true };
  expect(listGatesToContinue([own, last])).toEqual([own]);
});
