import { expect } from 'vitest';
import type { Answers } from './answers';
import { CONNECTED } from './connectedRuns/story';
import { expectInsightsWithGatelessRuns } from './gatelessRuns';
import {
  withoutOpaChanges,
  type Notification,
} from './policies/expectedChanges';
import { BEFORE_0_4, UP_TO_0_4, UP_TO_0_5 } from './releases';

/** Words that the portal finds anew for each answer, and what it writes when it asks the policy or a Git server again. */
const MADE_ANEW = new Set([
  'message',
  'missing',
  'problems',
  'refusals',
  'evaluatedAt',
  'ciCheckedAt',
  'inputDigest',
  'revision',
  'actionReasons',
]);

/** The recordings were made with a permission policy that refused these to some users. Today's allows everything. */
const REFUSED_BY_POLICY = new Set([
  'mayLaunch',
  'mayAddPipeline',
  'mayChange',
  'mayRemove',
  'mayCreate',
  'mayEdit',
  'canStop',
  'canRelease',
]);

/** The embedded cluster adds these namespaces to existing data. Later recordings have runs in the connected one. */
const listSampleNamespaces = (file: string): string[] => [
  'agent-workloads-sample-changes',
  ...(BEFORE_0_4.includes(file) ? [CONNECTED.namespace] : []),
];

/** The pipelines and teams in Insights that have only requests. These run no pod, but 4aff8503 took their cost for unknown. */
const ONLY_REQUESTS = [
  'approvals',
  'spot-checked',
  'type-error',
  'leading-zero',
  'negation-saved',
  'negation-from-git',
  'small-refunds',
  'user:default/rita',
  'resource:default/embedded.agent-workloads-demo.metered',
];

/** A recording has no catalog, so a batch's gate can be without approvers for a moment after the start. */
const isLasting = ({ payload }: Notification) =>
  !payload.title.startsWith('No approver available');

/** Backstage lists the notifications of one millisecond in any order. */
const compareByAge = (
  a: Record<'created' | 'id', string>,
  b: Record<'created' | 'id', string>,
) => b.created.localeCompare(a.created) || a.id.localeCompare(b.id);

const lasting = (file: string, answer: unknown) =>
  JSON.parse(JSON.stringify(answer ?? null), (key, value) => {
    if (MADE_ANEW.has(key)) return undefined;
    if (key === 'items' && Array.isArray(value))
      return value.filter(
        item => !listSampleNamespaces(file).includes(item?.namespace),
      );
    // Of a replay. Their order follows that of the reasons.
    if (key === 'waiting' && Array.isArray(value))
      return value.sort((a, b) => a.code.localeCompare(b.code));
    if (Array.isArray(value?.notifications))
      return value.notifications.filter(isLasting).sort(compareByAge);
    // Newer versions say more exactly why a run has not ended.
    return value === 'StepRetried' ? 'Running' : value;
  });

/** Why a user can't decide: the wording of released versions, and today's. */
const REWORDED_REASONS: Array<[string, string]> = [
  [' may decide.', ' can approve.'],
  [
    'You have already decided at this gate.',
    "You've already submitted your decision.",
  ],
  [
    'You requested this run. Another person must decide.',
    "You can't approve your own request.",
  ],
  ...['retry', 'attempt'].map((word): [string, string] => [
    `chose the values that this ${word} repeats, last saved the run's schedule`,
    "launched or scheduled the run's values before",
  ]),
  ['your own request. You ', 'a run whose values you chose. You '],
];

/** What an update changes on purpose: a new default policy has other titles and approves no gate that waits, and the embedded cluster installs the new example pipeline. */
const updated = (file: string, answer: unknown) =>
  JSON.parse(JSON.stringify(answer ?? null), (key, value) => {
    if (value === false && REFUSED_BY_POLICY.has(key)) return undefined;
    // No recording has today's default policy.
    if (value?.state === 'Waiting' && value.policy?.verdict === 'allow') {
      const reasons = [{ code: 'policy-updated' }];
      return {
        ...value,
        policy: { ...value.policy, verdict: 'review', reasons },
      };
    }
    if (value?.source === 'platform' && value.title) {
      const title = value.title
        .replace(/at least 99%$/, '$& and meets the threshold')
        .replace('that visits a site', 'with a target URL');
      return { ...value, title };
    }
    // The templates of environments and pipelines are newer than those of any release.
    if (['outdated', 'reasons'].includes(key) && value[0]?.type === 'value')
      return [{ type: 'template' }, ...value];
    // One run of this recording is held back by Argo, and 0.7.0 counted it as running.
    if (file === '964efdf1.tar.br' && value?.counts?.running === 4)
      return { ...value, counts: { ...value.counts, running: 3 } };
    if (value?.runs && ONLY_REQUESTS.includes(value.pipeline ?? value.owner))
      return { ...value, isCostLowerBound: undefined };
    // The viewer launched the run that a colleague retried, and is now told that first.
    if (value?.nodeId === 'start_2' && value.viewer?.code === 'not-approver')
      return { ...value, viewer: { mayDecide: false, code: 'self-approval' } };
    if (value?.mayDecide === false && value.reason) {
      const reason = REWORDED_REASONS.reduce(
        (text, [before, now]) => text.replace(before, now),
        String(value.reason),
      );
      return { ...value, reason };
    }
    return value?.name === 'visual-analysis-template' && value.gates
      ? { name: value.name, namespace: value.namespace, gates: value.gates }
      : value;
  });

/** Pipelines are listed in the order in which the backend saw them, which a restart changes. */
function withSortedPipelines(path: string, answer: ReturnType<typeof lasting>) {
  if (!path.endsWith('/pipelines')) return answer;
  const items: Array<{ name: string }> = [...answer.items];
  return {
    ...answer,
    items: items.sort((a, b) => a.name.localeCompare(b.name)),
  };
}

/** Newer versions also list files that a step's own list leaves out, and say more about each. */
function withMoreFiles(path: string, answer: ReturnType<typeof lasting>) {
  return path.endsWith('/artifacts')
    ? {
        items: expect.arrayContaining(
          answer.items.map((item: object) => expect.objectContaining(item)),
        ),
      }
    : answer;
}

/** These releases gave a day's limit to the newest gates of a replay. Only this pipeline reaches its limit in one. */
function withoutReversedReplay(
  file: string,
  path: string,
  answer: ReturnType<typeof lasting>,
) {
  if (
    !UP_TO_0_4.includes(file) ||
    !path.endsWith('/spot-checked/policy/trials')
  )
    return answer;
  const { gates, automatic } = answer.past;
  return { ...answer, past: { gates, automatic } };
}

/** A waiting gate is evaluated again. Newer versions give more reasons, in another order. */
function withMoreReasons(answer: unknown) {
  return JSON.parse(JSON.stringify(answer), (_, value) => {
    if (value?.state !== 'Waiting' || !value.policy?.reasons) return value;
    const reasons = expect.arrayContaining(
      value.policy.reasons.map((reason: object) =>
        expect.objectContaining(reason),
      ),
    );
    return { ...value, policy: { ...value.policy, reasons } };
  });
}

/** Compares today's answers with those of the recording `file`. */
export function expectSameAnswers(
  file: string,
  recorded: Answers,
  now: Answers,
): void {
  for (const [path, answer] of Object.entries(recorded)) {
    const compared = (one: unknown) =>
      withSortedPipelines(
        path,
        lasting(file, withoutOpaChanges(file, path, one)),
      );
    const expected = withMoreReasons(
      withoutReversedReplay(file, path, compared(updated(file, answer))),
    );
    if (path.endsWith('/insights') && !UP_TO_0_5.includes(file)) {
      expectInsightsWithGatelessRuns(file, expected, compared(now[path]));
      continue;
    }
    expect
      .soft({ [path]: compared(now[path]) })
      .toMatchObject({ [path]: withMoreFiles(path, expected) });
  }
}
