import { randomUUID } from 'node:crypto';
import {
  pipelineEntityName,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import {
  assertCacheSynced,
  createTemplateLookup,
  findPipelineOwner,
  findWorkloadTemplate,
  getErrorMessage,
  ignoreNotFound,
  readBudget,
  toLocalDay,
  truncate,
  type ClusterStore,
  type CoreServices,
  type StartHold,
  type UsageStore,
  type WorkflowTemplate,
} from '../../core';
import { buildNotificationScope, TOPICS } from '../notifications';
import {
  isUndecided,
  type ApprovalAnswers,
  type ApprovalRequests,
} from '../requests';
import type { BudgetStore } from './BudgetStore';
import {
  applyAnswer,
  buildRequest,
  formatHold,
  formatSpending,
  hasUsed,
  type BudgetKey,
  type BudgetRecord,
  type BudgetStatus,
} from './monthlyBudget';

export const BUDGET_USED_UP = 'BudgetUsedUp';

type Options = Pick<
  CoreServices,
  'approvalsConfig' | 'auth' | 'clock' | 'notifications' | 'settings'
> & {
  records: BudgetStore;
  usage: Pick<UsageStore, 'getMonth'>;
  requests: Pick<ApprovalRequests, 'submit' | 'isOwn'>;
  answers: Pick<ApprovalAnswers, 'getById' | 'withdraw'>;
};

export const hasMonthlyBudget = (template?: WorkflowTemplate): boolean =>
  readBudget(template).budget.monthUsd !== undefined;

/** Holds the runs of pipelines that have used up their monthly budget, and asks their owners for more. */
export class MonthlyBudgets {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  getKey(store: ClusterStore, namespace: string, pipeline: string): BudgetKey {
    const month = this.#getToday().slice(0, 7);
    return { cluster: store.name, namespace, pipeline, month };
  }

  async findHold(
    store: ClusterStore,
    workload: AgentWorkload,
  ): Promise<StartHold | undefined> {
    const { records, requests } = this.#options;
    const template = findWorkloadTemplate(store, workload);
    if (!template || !hasMonthlyBudget(template)) return undefined;
    const key = this.getKey(
      store,
      workload.metadata.namespace,
      template.metadata.name,
    );
    const record = await records.get(key);
    const status = await this.#getStatus(key, template, record);
    return hasUsed(status) && !(await requests.isOwn(workload.metadata))
      ? { reason: BUDGET_USED_UP, message: formatHold(status, record) }
      : undefined;
  }

  /** Takes the answer to the open request, warns, and asks. Only a waiting run causes a request after a refusal. */
  async reconcile(
    store: ClusterStore,
    key: BudgetKey,
    { isRunWaiting, signal }: { isRunWaiting: boolean; signal: AbortSignal },
  ): Promise<void> {
    const { records, answers, auth } = this.#options;
    assertCacheSynced(store, key.namespace);
    const today = this.#getToday();
    const caller = {
      credentials: await auth.getOwnServiceCredentials(),
      signal,
    };
    let record = await records.get(key);
    if (record.request?.id) {
      const answer = await answers
        .getById(record.request.id, caller)
        .catch(ignoreNotFound);
      if (!answer || !isUndecided(answer))
        record = await records.save(key, applyAnswer(record, answer, today));
    }
    const isCurrent = today.startsWith(key.month);
    const lookup = createTemplateLookup(store, key.namespace);
    const template = [false, true]
      .map(isShared => lookup(key.pipeline, isShared))
      .find(hasMonthlyBudget);
    const status = await this.#getStatus(key, template, record);
    if (isCurrent && template && !record.isWarned && hasUsed(status, 0.8)) {
      await this.#warn(key, status, this.#getParties(store, key, template));
      record = await records.save(key, { ...record, isWarned: true });
    }
    if (isCurrent && template && hasUsed(status)) {
      const { request, askAgainOn } = record;
      if (request?.id || (askAgainOn && !(isRunWaiting && today >= askAgainOn)))
        return;
      await this.#ask(
        key,
        record,
        status,
        this.#getParties(store, key, template),
      );
      return;
    }
    const { version, approvedUsd, isWarned, request, askAgainOn } = record;
    if (request?.id) await answers.withdraw(request.id, caller);
    if (!isCurrent) await records.delete(key);
    else if (request || askAgainOn)
      await records.save(key, { version, approvedUsd, isWarned });
  }

  async #ask(
    key: BudgetKey,
    before: BudgetRecord,
    status: BudgetStatus,
    { owners, entity }: Parties,
  ): Promise<void> {
    const { records, requests, auth, approvalsConfig } = this.#options;
    const [owner = '', ...others] = owners;
    const request = before.request ?? {
      key: randomUUID(),
      body: {
        ...buildRequest(key, status, owners),
        // A floor can replace the approvers, but it keeps this.
        ...(owner.startsWith('group:') &&
          others.length === 0 && { mustInclude: owners }),
        ...(!approvalsConfig.namespace && {
          cluster: key.cluster,
          namespace: key.namespace,
        }),
      },
    };
    const record = await records.save(key, { ...before, request });
    const credentials = await auth.getOwnServiceCredentials();
    const result = await requests
      .submit(
        request.body,
        credentials,
        request.key,
        `resource:default/${entity}`,
      )
      .then(
        ({ id, url }) => ({
          request: { ...request, id, url },
          problem: undefined,
        }),
        error => ({
          // After any other error, the request may exist.
          request: InputError.is(error) ? undefined : request,
          problem: truncate(getErrorMessage(error), 400),
        }),
      );
    await records.save(key, { ...record, ...result });
  }

  async #warn(
    key: BudgetKey,
    status: BudgetStatus,
    { owners, entity }: Parties,
  ): Promise<void> {
    const percent = Math.round((100 * status.spent.costUsd) / status.limitUsd);
    if (owners.length === 0) return;
    await this.#options.notifications.send({
      recipients: { type: 'entity', entityRef: owners },
      payload: {
        scope: buildNotificationScope('budget', entity, key.month),
        topic: TOPICS.budget,
        severity: 'high',
        link: `/catalog/default/resource/${entity}`,
        title: `${key.pipeline} in ${key.namespace} has used ${
          percent < 100 ? `${percent}%` : 'all'
        } of its budget`,
        description: `It has used ${formatSpending(
          status,
        )}. When it is used up, new runs wait.`,
      },
    });
  }

  async #getStatus(
    key: BudgetKey,
    template: WorkflowTemplate | undefined,
    { approvedUsd }: BudgetRecord,
  ): Promise<BudgetStatus> {
    const { monthUsd = Infinity } = readBudget(template).budget;
    const spent = await this.#options.usage.getMonth(key, key.month);
    return { limitUsd: monthUsd + approvedUsd, spent };
  }

  #getParties(
    store: ClusterStore,
    { cluster, namespace, pipeline: name }: BudgetKey,
    template: WorkflowTemplate,
  ): Parties {
    const owner = findPipelineOwner(store, namespace, template);
    return {
      entity: pipelineEntityName({
        cluster,
        namespace,
        name,
        kind: template.kind,
      }),
      owners: owner ? [owner] : [...this.#options.settings.defaultApprovers],
    };
  }

  #getToday(): string {
    const { clock, settings } = this.#options;
    return toLocalDay(clock.now(), settings.timeZone ?? 'UTC');
  }
}

interface Parties {
  /** The pipeline's name in the catalog. It is the requester, so that an owner who is a single user can approve. */
  entity: string;
  owners: string[];
}
