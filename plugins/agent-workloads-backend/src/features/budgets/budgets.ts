import { randomUUID } from 'node:crypto';
import {
  pipelineEntityName,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { PendingStart, StartHold } from '../../core/admission/admission';
import { findPipelineOwner } from '../../core/api/inventory/findPipelineOwner';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import { readBudget } from '../../core/domain/pipeline/budget';
import { toLocalDay } from '../../core/domain/rules/days';
import { getErrorMessage, truncate } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import {
  createTemplateLookup,
  findWorkloadTemplate,
} from '../../core/kube/templates';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { ignoreNotFound } from '../../core/runtime/ignoreNotFound';
import type { UsageLoss } from '../../core/storage/usage/UsageStore';
import type { BudgetServices } from './services';
import { buildNotificationScope } from '../notifications';
import {
  getApproval,
  recordReceipt,
  isOwnRequest,
  isUndecided,
  submitRequest,
  withdrawRequest,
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
import {
  BUDGET_USED_UP,
  findHoldMessage,
  hasTurn,
  toBudgetQueue,
  type BudgetQueue,
} from './waitingRuns';

const QUEUED =
  'Waiting for budget: the runs that have waited start a few at a time, oldest first, for as long as the budget lasts';

const RECOUNTING =
  "Waiting for budget: the database was restored from a backup, and this month's spending is being counted again";

export type BudgetDependencies = BudgetServices & { records: BudgetStore };

export const hasMonthlyBudget = (template?: WorkflowTemplate): boolean =>
  readBudget(template).budget.monthUsd !== undefined;

/** The annotation means nothing in a connected namespace. */
function findBudgetedPipeline(
  store: ClusterStore,
  workload: AgentWorkload,
): WorkflowTemplate | undefined {
  if (getConnection(store, workload.metadata.namespace)) return undefined;
  const template = findWorkloadTemplate(store, workload);
  return hasMonthlyBudget(template) ? template : undefined;
}

// Holds the runs of pipelines that have used up their monthly budget, and asks their owners for more.

export function getBudgetKey(
  services: BudgetDependencies,
  store: ClusterStore,
  namespace: string,
  pipeline: string,
): BudgetKey {
  const month = getToday(services).slice(0, 7);
  return { cluster: store.name, namespace, pipeline, month };
}

/** Nothing starts on the figures of a restore that hasn't been noticed yet. */
export async function checkBudget(
  services: BudgetDependencies,
  { store, workload }: PendingStart,
): Promise<StartHold | undefined> {
  if (!findBudgetedPipeline(store, workload)) return undefined;
  await services.execution.restores.detectRestore(store.name);
  return findHold(services, store, workload);
}

/** `known` is the queue of the workload's pipeline, from before this call. */
export async function findHold(
  services: BudgetDependencies,
  store: ClusterStore,
  workload: AgentWorkload,
  known?: BudgetQueue,
): Promise<StartHold | undefined> {
  const { records } = services;
  const template = findBudgetedPipeline(store, workload);
  if (!template) return undefined;
  const key = getBudgetKey(
    services,
    store,
    workload.metadata.namespace,
    template.metadata.name,
  );
  // Before the spending, so that a run that ends in between counts in at least one of them.
  const queue =
    findHoldMessage(workload) &&
    (known ?? toBudgetQueue(store.workloads.list(key.namespace), key.pipeline));
  const record = await records.get(key);
  const status = await getStatus(services, key, template, record);
  const { runUsd } = readBudget(template).budget;
  const queued =
    queue && !hasTurn(workload.metadata.uid, queue, status, runUsd)
      ? QUEUED
      : undefined;
  const usedUp = hasUsed(status) ? formatHold(status, record) : queued;
  const losses = await listNewLosses(services, key, record);
  const message = losses.length > 0 ? RECOUNTING : usedUp;
  return message && !(await isOwnRequest(services, workload.metadata))
    ? { reason: BUDGET_USED_UP, message }
    : undefined;
}

/** Takes the answer to the open request, warns, and asks. Only a waiting run causes a request after a refusal. */
export async function reconcileBudget(
  services: BudgetDependencies,
  store: ClusterStore,
  key: BudgetKey,
  { waiting, signal }: { waiting: number; signal: AbortSignal },
): Promise<void> {
  const { records, auth } = services;
  requireNamespace(store, key.namespace, 'read');
  const today = getToday(services);
  const caller = {
    credentials: await auth.getOwnServiceCredentials(),
    signal,
  };
  let record = await records.get(key);
  if (record.request?.id) {
    const answer = await getApproval(services, record.request.id, caller).catch(
      ignoreNotFound,
    );
    if (answer) recordReceipt(services, answer, signal);
    if (!answer || !(isUndecided(answer) || answer.isHeld))
      record = await records.save(key, applyAnswer(record, answer, today));
  }
  const isCurrent = today.startsWith(key.month);
  const lookup = createTemplateLookup(store, key.namespace);
  const template = getConnection(store, key.namespace)
    ? undefined
    : [false, true]
        .map(isShared => lookup(key.pipeline, isShared))
        .find(hasMonthlyBudget);
  if (isCurrent && template)
    record = await recount(services, store, key, template, record);
  const status = await getStatus(services, key, template, record);
  if (isCurrent && template && !record.isWarned && hasUsed(status, 0.8)) {
    await warn(
      services,
      key,
      status,
      getParties(services, store, key, template),
    );
    record = await records.save(key, { ...record, isWarned: true });
  } else if (record.isWarned && !hasUsed(status, 0.8))
    // The budget was raised, and can run low again.
    record = await records.save(key, { ...record, isWarned: false });
  if (isCurrent && template && hasUsed(status)) {
    const { request, askAgainOn } = record;
    if (request?.id || (askAgainOn && !(waiting > 0 && today >= askAgainOn)))
      return;
    await askForMore(
      services,
      key,
      record,
      { ...status, waiting },
      getParties(services, store, key, template),
    );
    return;
  }
  const { request, askAgainOn, problem: _, ...kept } = record;
  if (request?.id) await withdrawRequest(services, request.id, caller);
  if (!isCurrent) await records.delete(key);
  else if (request || askAgainOn) await records.save(key, kept);
}

/** After a restore, counts what is left of the month's usage, and tells the owner. Runs wait until then. */
async function recount(
  services: BudgetDependencies,
  store: ClusterStore,
  key: BudgetKey,
  template: WorkflowTemplate,
  record: BudgetRecord,
): Promise<BudgetRecord> {
  const { records, usage, logger } = services;
  const losses = await listNewLosses(services, key, record);
  const restoredAt = losses.at(-1)?.restoredAt;
  if (!restoredAt) return record;
  for (const loss of losses) await usage.recount(loss, key);
  const status = await getStatus(services, key, template, record);
  await notify(
    services,
    getParties(services, store, key, template),
    restoredAt,
    {
      title: `${key.pipeline} in ${key.namespace} may have spent more than its budget shows`,
      description: `The database was restored from a backup. Runs that have been deleted since then are no longer counted, and amounts that were added to the budget since then are lost. The pipeline has used ${formatSpending(
        status,
      )}. Compare that with your model gateway, and lower the budget if needed.`,
      // Without the notifications plugin, the runs would wait for the whole month.
    },
  ).catch(error =>
    logger.warn("Failed to tell a budget's owner of a restore", {
      ...key,
      error: stringifyError(error),
    }),
  );
  return records.save(key, { ...record, restoredAt });
}

async function listNewLosses(
  services: BudgetDependencies,
  { cluster, month }: BudgetKey,
  { restoredAt = '' }: BudgetRecord,
): Promise<UsageLoss[]> {
  const losses = await services.usageStore.listLosses({
    cluster,
    from: `${month}-01`,
  });
  return losses.filter(loss => loss.restoredAt > restoredAt);
}

async function askForMore(
  services: BudgetDependencies,
  key: BudgetKey,
  before: BudgetRecord,
  status: BudgetStatus & { waiting: number },
  { owners, entity }: Parties,
): Promise<void> {
  const { records, auth, approvalsConfig } = services;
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
  const result = await submitRequest(
    services,
    request.body,
    credentials,
    request.key,
    `resource:default/${entity}`,
  ).then(
    ({ id, url }) => ({
      request: { ...request, id, url },
      problem: undefined,
    }),
    error => ({
      // After any other error, the request may exist.
      request: hasErrorName(error, 'InputError') ? undefined : request,
      problem: truncate(getErrorMessage(error), 400),
    }),
  );
  await records.save(key, { ...record, ...result });
}

function warn(
  services: BudgetDependencies,
  key: BudgetKey,
  status: BudgetStatus,
  parties: Parties,
): Promise<void> {
  const percent = Math.round((100 * status.spent.costUsd) / status.limitUsd);
  const share = percent < 100 ? `${percent}%` : 'all';
  const spending = formatSpending(status);
  return notify(services, parties, key.month, {
    title: `${key.pipeline} in ${key.namespace} has used ${share} of its budget`,
    description: `It has used ${spending}. When it is used up, new runs wait.`,
  });
}

/** A notification replaces an earlier one about the same occasion. */
async function notify(
  services: BudgetDependencies,
  { owners, entity }: Parties,
  occasion: string,
  text: { title: string; description: string },
): Promise<void> {
  if (owners.length === 0) return;
  await services.notifications.send({
    to: owners,
    scope: buildNotificationScope('budget', entity, occasion),
    topic: 'budget-warning',
    severity: 'high',
    link: `/catalog/default/resource/${entity}`,
    ...text,
  });
}

async function getStatus(
  services: BudgetDependencies,
  key: BudgetKey,
  template: WorkflowTemplate | undefined,
  { approvedUsd }: BudgetRecord,
): Promise<BudgetStatus> {
  const { monthUsd = Infinity } = readBudget(template).budget;
  const spent = await services.usageStore.getMonth(key, key.month);
  return { limitUsd: monthUsd + approvedUsd, spent };
}

function getParties(
  services: BudgetDependencies,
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
    owners: owner ? [owner] : [...services.settings.defaultApprovers],
  };
}

function getToday({ clock, settings }: BudgetDependencies): string {
  return toLocalDay(clock.now(), settings.timeZone);
}

interface Parties {
  /** The pipeline's name in the catalog. It is the requester, so that an owner who is a single user can approve. */
  entity: string;
  owners: string[];
}
