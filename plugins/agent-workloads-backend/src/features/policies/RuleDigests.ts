import type { LoggerService } from '@backstage/backend-plugin-api';
import {
  formatMoney,
  pipelineEntityName,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { NotificationService } from '@backstage/plugin-notifications-node';
import type { Knex } from 'knex';
import type { Clock } from '../../core/runtime/Clock';
import { computeDigest } from '../../core/domain/digest';
import {
  EMPTY_TOTALS,
  type AutoApprovalTotals,
} from '../../core/domain/rules/dailyLimits';
import {
  toLocalDay,
  addDays,
  getWeekStart,
} from '../../core/domain/rules/days';
import type { TeamRule } from '../../core/domain/rules/teamRule';
import { truncate } from '../../core/domain/text';
import type { Clusters } from '../../core/kube/Clusters';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import {
  getPolicyFileNames,
  type PipelineKey,
} from '../../core/policy/findPolicy';
import type { PolicyChangeStore } from '../../core/policy/PolicyChangeStore';
import type { RegoEngine } from '../../core/policy/RegoEngine';
import type { AutoApprovalStore } from './AutoApprovalStore';
import {
  neutralizeMarkup,
  buildNotificationScope,
  TOPICS,
} from '../notifications';

interface Options {
  db: Knex;
  clusters: Clusters;
  policyChanges: Pick<
    PolicyChangeStore,
    'listPipelinesWithRules' | 'getLatest'
  >;
  autoApprovalStore: Pick<
    AutoApprovalStore,
    'getSpentBetween' | 'listExamples'
  >;
  rego: Pick<RegoEngine, 'evaluateTeamRules'>;
  notifications: NotificationService;
  settings: { timeZone?: string };
  clock: Clock;
  logger: LoggerService;
}

/** Two weeks, so that two digests announce a rule's expiry. */
const EXPIRY_WARNING_DAYS = 14;

/** Sends the authors of each team rule a digest on Monday: what it auto-approved last week, and when it expires. */
export class RuleDigests {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** Sends the digests that are due. Those that fail are retried on the next call. */
  async send(): Promise<void> {
    const { clusters, policyChanges, logger } = this.#options;
    const warn = (error: unknown) =>
      void logger.warn('Failed to send team rule digests', {
        error: stringifyError(error),
      });
    for (const store of clusters.values()) {
      if (!store.workloads.synced) continue;
      const keys = await policyChanges
        .listPipelinesWithRules(store.clusterUid)
        .catch(warn);
      for (const key of keys ?? []) await this.#sendFor(store, key).catch(warn);
    }
  }

  async #sendFor(store: ClusterStore, key: PipelineKey): Promise<void> {
    const { db, policyChanges, autoApprovalStore, rego, clock, settings } =
      this.#options;
    const { clusterUid } = store;
    const today = toLocalDay(clock.now(), settings.timeZone ?? 'UTC');
    const week = getWeekStart(today);
    const pipeline = computeDigest([clusterUid, key]);
    const last = await policyChanges.getLatest(clusterUid, key);
    const alreadySent = await db('rule_digests')
      .where({ pipeline, week })
      .first();
    if (!last || alreadySent) return;
    const policy = {
      name: getPolicyFileNames(key.pipeline).text,
      text: last.policy,
    };
    const rules = await rego.evaluateTeamRules(
      policy,
      {},
      new AbortController().signal,
    );
    const days: [string, string] = [addDays(week, -7), addDays(week, -1)];
    const id = { clusterUid, ...key };
    const spent = await autoApprovalStore.getSpentBetween(id, days);
    for (const [name, { people }] of Object.entries(last.origins)) {
      const rule = rules.find(candidate => candidate.name === name);
      const usage = spent.get(name) ?? EMPTY_TOTALS;
      const { until = '' } = rule ?? {};
      const endsSoon =
        until >= today && until <= addDays(today, EXPIRY_WARNING_DAYS);
      if (usage.actions === 0 && !endsSoon) continue;
      const examples = await autoApprovalStore.listExamples(id, days, name);
      await this.#options.notifications.send({
        recipients: { type: 'entity', entityRef: [...people] },
        payload: {
          // If two replicas send it, Backstage keeps one.
          scope: buildNotificationScope('rule', pipeline, name, week),
          topic: TOPICS.rules,
          link: buildPolicyPageLink(store, key),
          title: neutralizeMarkup(
            `A rule in ${key.pipeline} auto-approved ${formatUsage(
              usage,
            )} last week`,
          ),
          description: neutralizeMarkup(
            formatDigestText(
              rule ?? { name },
              examples.map(({ workload }) => workload),
            ),
          ),
        },
      });
    }
    await db('rule_digests')
      .insert({ pipeline, week })
      .onConflict('pipeline')
      .merge();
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

function buildPolicyPageLink(
  store: ClusterStore,
  { namespace, pipeline: name }: PipelineKey,
) {
  const isShared =
    !store.templates.get({ namespace, name }) &&
    store.clusterTemplates?.get({ namespace: '', name });
  const kind = isShared ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate';
  const entity = pipelineEntityName({
    cluster: store.name,
    namespace,
    kind,
    name,
  });
  return `/catalog/default/resource/${entity}/agent-policy`;
}
