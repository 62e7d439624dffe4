import { aGate } from '../../../testUtils/aGate';
import {
  getPriorMatch,
  computeActionDigest,
  encodeDoneBefore,
  listRepeatReviewReasons,
  type PriorAction,
} from './doneBefore';
import { listManualReviewReasons } from './listManualReviewReasons';

const refund = (id: string, amount = 20) => ({
  id,
  title: `Refund ${amount}`,
  parameters: { amount },
});
const did = (
  attempt: number,
  action: ReturnType<typeof refund>,
  isOutcomeUnknown = false,
): PriorAction => ({
  attempt,
  id: action.id,
  contentDigests: new Set([computeActionDigest(action)]),
  isOutcomeUnknown,
});

it.each<
  [
    string,
    PriorAction[],
    ReturnType<typeof refund>[],
    ReturnType<typeof getPriorMatch>[],
  ]
>([
  ['nothing', [], [refund('a')], [undefined]],
  [
    'the same action',
    [did(2, refund('a'))],
    [refund('a'), refund('b', 5)],
    [{ attempt: 2, kind: 'done' }, undefined],
  ],
  [
    'perhaps the same action',
    [did(1, refund('a'), true)],
    [refund('a')],
    [{ attempt: 1, kind: 'unclear' }],
  ],
  [
    'an action with the same parameters',
    [did(2, refund('x'))],
    [refund('a')],
    [{ attempt: 2, kind: 'same' }],
  ],
  [
    'one of two equal actions',
    [did(2, refund('x'))],
    [refund('a'), refund('b')],
    [{ attempt: 2, kind: 'same' }, undefined],
  ],
  [
    'an action that stands beside an equal one',
    [did(2, refund('b'))],
    [refund('a'), refund('b')],
    [undefined, { attempt: 2, kind: 'done' }],
  ],
  [
    'the action with another amount',
    [did(2, refund('a', 40))],
    [refund('a')],
    [{ attempt: 2, kind: 'changed' }],
  ],
  [
    'an action whose parameters nobody can read any more',
    [
      {
        attempt: 2,
        id: 'a',
        contentDigests: new Set(),
        isOutcomeUnknown: false,
      },
    ],
    [refund('a'), refund('b')],
    [{ attempt: 2, kind: 'unclear' }, undefined],
  ],
  [
    'something that nobody can read any more',
    [{ attempt: 1, contentDigests: new Set(), isOutcomeUnknown: true }],
    [refund('a'), refund('b')],
    [
      { attempt: 1, kind: 'unclear' },
      { attempt: 1, kind: 'unclear' },
    ],
  ],
])('earlier attempts did %s', (_, done, actions, expected) => {
  const doneBefore = encodeDoneBefore(actions, { done }, 3);
  const found = actions.map((_action, place) =>
    getPriorMatch({ doneBefore, attempt: 3 }, place),
  );
  expect(found).toEqual(expected);
});

it('tells a gate that knows of nothing done from one that never looked', () => {
  expect(listRepeatReviewReasons({ attempt: 1 })).toEqual([]);
  expect(listRepeatReviewReasons({ attempt: 2, doneBefore: '-' })).toEqual([]);
  expect(listRepeatReviewReasons({ attempt: 2 })).toMatchObject([
    { code: 'earlier-unknown' },
  ]);
});

it.each(['PolicyThenManual', 'Policy'] as const)(
  'knows of no new action if history is missing, and lets no policy decide in the mode %s',
  mode => {
    const actions = [refund('a'), refund('b', 30)];
    const prior = { done: [did(2, refund('a'))], isIncomplete: true };
    const gate = aGate({
      attempt: 3,
      doneBefore: encodeDoneBefore(actions, prior, 3),
      terms: { mode },
    });
    expect([0, 1].map(index => getPriorMatch(gate, index))).toEqual([
      { attempt: 2, kind: 'done' },
      { attempt: 0, kind: 'unclear' },
    ]);
    expect(
      listManualReviewReasons({
        gate,
        proposal: { actions },
        isSentBack: false,
        isUpdated: false,
      }),
    ).toMatchObject([{ code: 'earlier-unknown' }]);
  },
);
