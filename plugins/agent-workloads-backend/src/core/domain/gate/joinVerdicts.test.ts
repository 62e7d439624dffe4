import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { buildVerdictReport } from '../rules/actionVerdicts';
import { joinVerdicts } from './joinVerdicts';

const ACTIONS = [{ id: 'small' }, { id: 'large' }];
type Verdict = PolicyVerdict['verdict'];

/** A verdict on the run, and maybe one on the large action. */
const says = (verdict: Verdict, large?: Verdict): PolicyVerdict => ({
  verdict,
  reasons: [{ code: verdict, message: verdict }],
  ...(large && {
    actions: [
      {
        id: 'large',
        verdict: large,
        reasons: [{ code: large, message: large }],
      },
    ],
  }),
});

it.each<[PolicyVerdict, PolicyVerdict, Verdict, string]>([
  [says('allow'), says('allow'), 'allow', 'aa'],
  [says('allow'), says('review'), 'review', 'rr'],
  [says('deny'), says('allow'), 'deny', 'dd'],
  // Only the large action is in question, whoever says so.
  [says('allow', 'deny'), says('allow'), 'review', 'ad'],
  [says('allow'), says('allow', 'deny'), 'review', 'ad'],
  [says('allow', 'deny'), says('allow', 'review'), 'review', 'ad'],
  // A policy that leaves an action to its verdict on the run can't be overruled by the other one.
  [says('review'), says('allow', 'allow'), 'review', 'rr'],
  [says('allow', 'allow'), says('review'), 'review', 'rr'],
])(
  'the stricter verdict wins: %j and %j',
  (platform, pipelineVerdict, run, actions) => {
    const report = buildVerdictReport(
      ACTIONS,
      joinVerdicts(ACTIONS, [platform, pipelineVerdict]),
    );
    expect([report.verdict, report.actionVerdicts]).toEqual([run, actions]);
  },
);

it('keeps the reason for an action if the other policy gives none', () => {
  const joined = joinVerdicts(ACTIONS, [
    says('review'),
    says('allow', 'review'),
  ]);
  expect(buildVerdictReport(ACTIONS, joined).actionReasons).toBe('-0');
});

it('names both policies, and only the reasons of the stricter one', () => {
  const joined = joinVerdicts(ACTIONS, [
    { ...says('allow'), revision: 'a' },
    { ...says('review'), revision: 'b' },
  ]);
  expect(joined).toMatchObject({
    revision: 'a b',
    reasons: [{ code: 'review' }],
  });
});
