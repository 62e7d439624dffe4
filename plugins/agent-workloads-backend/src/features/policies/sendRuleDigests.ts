import { formatMoney } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import { computeDigest } from '../../core/domain/digest';
import type { PipelineId } from '../../core/domain/rules/autoApprovalUsage';
import {
  EMPTY_TOTALS,
  type AutoApprovalTotals,
} from '../../core/domain/rules/dailyLimits';
import {
  addDays,
  getWeekStart,
  toLocalDay,
} from '../../core/domain/rules/days';
import {
  needsReview,
  type LastPolicyChange,
} from '../../core/domain/rules/origins';
import { parseRegoRules } from '../../core/domain/rules/parseRegoRules';
import type { TeamRule } from '../../core/domain/rules/teamRule';
import { truncate } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import {
  getPolicyFileNames,
  type PipelineKey,
} from '../../core/policy/findPolicy';
import { buildPolicyPageLink } from './buildPolicyPageLink';
import { buildNotificationScope } from '../notifications';
import type { PolicyDependencies } from './authorizePipelineRead';
import { sendOnce } from './sendOnce';

/** Two weeks, so that two digests announce a rule's expiry. */
const EXPIRY_WARNING_DAYS = 14;

/** The title continues “A rule in PIPELINE”. */
type Notice = { title: string; description: string };
type Notify = (rule: string, occasion: string, notice: Notice) => Promise<void>;

const PAUSE_NOTICE: Notice = {
  title: 'is paused',
  description:
    'People rejected too many of its spot checks. Its actions need approval until somebody resumes it.',
};
const REVIEW_NOTICE: Notice = {
  title: 'needs a review',
  description:
    'It may approve more than people did, such as a command that they mostly rejected. Keep it, or replace it with a new one.',
};

// Tells the authors of each team rule when it needs them, and on Monday what it auto-approved last week.

/** Sends the digests that are due. Those that fail are retried on the next call. */
export async function sendRuleDigests(
  services: PolicyDependencies,
): Promise<void> {
  const { clusters, policyChanges, logger } = services;
  const warn = (error: unknown) =>
    void logger.warn('Failed to send team rule digests', {
      error: stringifyError(error),
    });
  for (const store of clusters.values()) {
    // A backend that stands back leaves the digests to the one that manages the cluster.
    if (!store.workloads.synced || store.writeProblem) continue;
    const keys = await policyChanges
      .listPipelinesWithRules(store.clusterUid)
      .catch(warn);
    for (const key of keys ?? [])
      await sendFor(services, store, key).catch(warn);
  }
}

async function sendFor(
  services: PolicyDependencies,
  store: ClusterStore,
  key: PipelineKey,
): Promise<void> {
  const { policyChanges, autoApprovals, notifications, clock } = services;
  const { settings } = services;
  const { clusterUid } = store;
  const id = { clusterUid, ...key };
  const pipeline = computeDigest([clusterUid, key]);
  const last = await policyChanges.getLatest(clusterUid, key);
  if (!last) return;
  const notify: Notify = (name, occasion, { title, description }) =>
    notifications.send({
      to: [...(last.origins[name]?.people ?? [])],
      // If two replicas send it, Backstage keeps one.
      scope: buildNotificationScope('rule', pipeline, name, occasion),
      topic: 'rules-weekly',
      link: buildPolicyPageLink(store, key),
      title: `A rule in ${key.pipeline} ${title}`,
      description,
    });
  const paused = await autoApprovals.spotChecks.listPaused(id);
  for (const [name, origin] of Object.entries(last.origins)) {
    // The occasion has to fit into the column for a week.
    const pause = paused.get(name)?.slice(-10);
    const occasion = pause ?? (needsReview(origin) && 'review');
    if (!occasion || !origin.since) continue;
    const parsed = parseRegoRules(last.policy);
    const { title = name } = parsed.find(one => one.teamRule === name) ?? {};
    const notice = pause ? PAUSE_NOTICE : REVIEW_NOTICE;
    const description = `${title.replace(/\.$/, '')}. ${notice.description}`;
    await sendOnce(services, computeDigest([pipeline, name]), occasion, () =>
      notify(name, occasion, { ...notice, description }),
    );
  }
  const today = toLocalDay(clock.now(), settings.timeZone);
  await sendOnce(services, pipeline, getWeekStart(today), () =>
    sendWeekly(services, id, last, today, notify),
  );
}

async function sendWeekly(
  { autoApprovals, rego }: PolicyDependencies,
  id: PipelineId,
  last: LastPolicyChange,
  today: string,
  notify: Notify,
): Promise<void> {
  const rules = await rego.evaluateTeamRules(
    { name: getPolicyFileNames(id.pipeline).text, text: last.policy },
    {},
    new AbortController().signal,
  );
  const week = getWeekStart(today);
  const days: [string, string] = [addDays(week, -7), addDays(week, -1)];
  const spent = await autoApprovals.getSpentBetween(id, days);
  for (const name of Object.keys(last.origins)) {
    const rule = rules.find(candidate => candidate.name === name);
    const usage = spent.get(name) ?? EMPTY_TOTALS;
    const { until = '' } = rule ?? {};
    const endsSoon =
      until >= today && until <= addDays(today, EXPIRY_WARNING_DAYS);
    if (usage.actions === 0 && !endsSoon) continue;
    const examples = await autoApprovals.listExamples(id, days, name);
    await notify(name, week, {
      title: `auto-approved ${formatUsage(usage)} last week`,
      description: formatDigestText(
        rule ?? { name },
        examples.map(({ workload }) => workload),
      ),
    });
  }
}

function formatUsage({ actions, sums }: AutoApprovalTotals): string {
  const money = sums.map(sum => formatMoney(sum, 'en')).join(' and ');
  const count = `${actions} ${actions === 1 ? 'action' : 'actions'}`;
  return money ? `${count} (${money})` : count;
}

function formatDigestText(
  { name, title = name, until }: Pick<TeamRule, 'name' | 'title' | 'until'>,
  workloads: readonly string[],
): string {
  return [
    `${title.replace(/\.$/, '')}.`,
    workloads.length > 0 && `Examples: ${truncate(workloads.join(', '), 200)}.`,
    until && `It expires after ${until} unless it's renewed.`,
  ]
    .filter(Boolean)
    .join(' ');
}
