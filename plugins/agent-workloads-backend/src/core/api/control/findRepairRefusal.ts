import {
  ConflictError,
  NotAllowedError,
  ServiceUnavailableError,
} from '@backstage/errors';
import type { Workflow } from '../../domain/argo/types';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import {
  formatLaunchers,
  includesLauncher,
} from '../../domain/pipeline/connected/launchers';
import { readTrigger, TRIGGER_LABELS } from '../../domain/run/triggerLabels';
import {
  getExternalWorkloadName,
  listSeriesNames,
  showsRunsOf,
} from '../../domain/workload/externalRun';
import { findApprovalRefusal } from '../../domain/workload/repairs/findApprovalRefusal';
import type { ClusterStore } from '../../kube/ClusterStore';
import { listByLabel } from '../../kube/listByLabel';
import { findWriteRefusal } from '../../kube/namespaces/requireNamespace';
import { createTemplateLookup } from '../../kube/templates';
import type { Person } from '../callers/CallerResolver';

/** Who wants to write a Workflow as an operator, and where. */
export interface RepairRequest {
  store: ClusterStore;
  connection: Connection;
  person?: Person;
  /** Why the caller lacks the permission that the operation needs. */
  permissionRefusal?: string;
}

/** Why the caller may repair nothing here. */
export function findOperatorDenial({
  store,
  connection: { namespace, operators = [] },
  person,
  permissionRefusal,
}: RepairRequest): Error | undefined {
  if (!person || !includesLauncher(operators, person))
    return new NotAllowedError(
      `Only the operators of ${namespace} can do this: ${formatLaunchers(
        operators,
      )}`,
    );
  if (permissionRefusal) return new NotAllowedError(permissionRefusal);
  return findWriteRefusal(store, namespace, 'launch');
}

/** Why the caller may not write this Workflow. The pages and the writes both ask this. */
export function findRepairRefusal(
  request: RepairRequest,
  workflow: Workflow,
): Error | undefined {
  const refusal = findRuleRefusal(request, workflow);
  if (refusal) return refusal;
  const busy = findConcurrencyRefusal(request.store, workflow);
  return busy ? new ConflictError(busy) : undefined;
}

/** The same without `concurrencyPolicy`, for a caller that can wait for the active run. */
export function findRuleRefusal(
  request: RepairRequest,
  workflow: Workflow,
): Error | undefined {
  const { store, connection, person } = request;
  const denial = findOperatorDenial(request);
  if (denial || !person) return denial;
  const { namespace } = connection;
  const kinds = ['templates', 'externalWorkflows'] as const;
  if (store.resolve(namespace, kinds).problem)
    return new ServiceUnavailableError(
      "The backend can't read the namespace's templates and runs at the moment. Try again later",
    );
  const lookup = createTemplateLookup(store, namespace);
  const refusal =
    (!showsRunsOf(listSeriesNames(workflow), connection) &&
      "The namespace's excludedRuns leaves out its runs, so Backstage could neither show nor stop this one") ||
    findApprovalRefusal(workflow, { connection, lookup }, person);
  return refusal ? new ConflictError(refusal) : undefined;
}

/** The name of the Workflow's CronWorkflow, if that allows only one run at a time. */
export function findExclusiveCron(
  store: ClusterStore,
  { metadata }: Workflow,
): string | undefined {
  const { cronWorkflow: name = '' } = readTrigger(metadata);
  const { spec } = store.cronWorkflows.get({ ...metadata, name }) ?? {};
  return ['Forbid', 'Replace'].includes(spec?.concurrencyPolicy ?? '')
    ? name
    : undefined;
}

/** Argo applies `concurrencyPolicy` only at a scheduled time. */
function findConcurrencyRefusal(
  store: ClusterStore,
  workflow: Workflow,
): string | undefined {
  const { namespace } = workflow.metadata;
  if (!readTrigger(workflow.metadata).cronWorkflow) return undefined;
  if (store.resolve(namespace, ['cronWorkflows']).problem)
    return "The backend can't read its CronWorkflow, so it can't tell whether that allows another run. Ask an administrator to check the Setup page";
  const active = findActiveRun(store, workflow);
  return (
    active &&
    `Its CronWorkflow allows one run at a time, and ${active.metadata.name} is still active. Wait for it, or stop it`
  );
}

/** The name of the workload beside which this Workflow may not run. */
export function findActiveWorkload(
  store: ClusterStore,
  workflow: Workflow,
): string | undefined {
  const active = findActiveRun(store, workflow);
  return active && getExternalWorkloadName(active.metadata);
}

function findActiveRun(
  store: ClusterStore,
  workflow: Workflow,
): Workflow | undefined {
  const { namespace, name } = workflow.metadata;
  const value = findExclusiveCron(store, workflow);
  if (!value) return undefined;
  const label = TRIGGER_LABELS.cronWorkflow;
  return listByLabel(store.externalWorkflows, { namespace, label, value }).find(
    ({ metadata, status }) => metadata.name !== name && !status?.finishedAt,
  );
}
