import type { GateView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aGate } from '../../dev/examples';
import type { Text } from '../shared/hooks/useText';
import { explainGate, getActionReason } from './explainGate';
import type { EvaluatedAction } from './proposal/proposal';

/** Returns the last part of the key, so that a test names the case and not its wording. */
const t = ((key: string) => key.split('.').at(-1)) as unknown as Text;

const reason = (code: string) => ({ code, message: `Because of ${code}` });
const action = (verdict: EvaluatedAction['verdict'], code?: string) => ({
  id: `${verdict} ${code}`,
  title: 'Refund',
  verdict,
  ...(code && { reason: reason(code) }),
});

type Mode = GateView['terms']['mode'];
type Verdict = NonNullable<GateView['policy']>['verdict'];

function explain(
  mode: Mode,
  verdict: Verdict,
  codes: string[],
  actions: EvaluatedAction[],
) {
  const { terms, policy } = aGate(0);
  const reasons = codes.map(reason);
  return explainGate(
    t,
    {
      terms: { ...terms, mode },
      policy: policy && { ...policy, verdict, reasons },
    },
    actions,
  );
}

const ALLOWED = action('allow');

it.each<[string, string[], EvaluatedAction[]]>([
  ['unavailable', ['engine-unavailable'], [action(undefined)]],
  ['permissions', ['needs-person'], [ALLOWED]],
  ['question', ['question'], [ALLOWED]],
  ['sentBack', ['sent-back'], [ALLOWED]],
  ['objected', ['objected'], [ALLOWED, action('review', 'objected')]],
  ['limit', ['team-limit'], [action('review', 'team-limit')]],
  ['some', ['large', 'question'], [ALLOWED, action('review', 'large')]],
  ['all', ['large'], [action('review', 'large')]],
  ['needed', ['confidence-low'], [action('review')]],
])('says “%s” for the reasons %j', (sentence, codes, actions) => {
  expect(explain('PolicyThenManual', 'review', codes, actions)).toEqual({
    sentence,
    objections: [],
  });
});

it('lists the reasons that neither the sentence nor an action shows', () => {
  const codes = ['large', 'pages-failed', 'question'];
  expect(
    explain('PolicyThenManual', 'review', codes, [action('review', 'large')]),
  ).toEqual({ sentence: 'question', objections: ['Because of pages-failed'] });
});

describe('a manual gate', () => {
  it.each<[Verdict, string[], string, string[]]>([
    ['allow', ['confidence'], 'manual', []],
    ['review', ['confidence-unknown', 'needs-person'], 'manual', []],
    ['review', ['pages-failed'], 'manual', ['Because of pages-failed']],
    ['deny', ['domain'], 'denied', ['Because of domain']],
  ])(
    'shows only objections of a policy that says %s for %j',
    (verdict, codes, sentence, objections) => {
      expect(explain('Manual', verdict, codes, [ALLOWED])).toEqual({
        sentence,
        objections,
      });
    },
  );

  it.each([
    ['action-confidence-low', undefined],
    ['destructive-unknown', 'maybeDestructive'],
    ['large', 'Because of large'],
  ])('shows the reason %s of an action as %s', (code, message) => {
    const gate = { state: 'Waiting', mode: 'Manual' } as const;
    expect(getActionReason(t, gate, action('review', code))?.message).toBe(
      message,
    );
  });
});

it("leads with the pipeline's reason for an action, and still shows the platform's", () => {
  const actions = [action('review', 'push')];
  const codes = ['push', 'confidence-low', 'confidence-low'];
  const say = jest.fn();
  const { terms, policy } = aGate(0);
  const { objections } = explainGate(
    say as never,
    {
      terms: { ...terms, mode: 'PolicyThenManual' },
      policy: policy && {
        ...policy,
        verdict: 'review',
        reasons: codes.map(reason),
      },
    },
    actions,
  );
  expect(say).toHaveBeenCalledWith('gate.reason.needed', {
    why: reason('push').message,
  });
  expect(objections).toEqual([reason('confidence-low').message]);
});
