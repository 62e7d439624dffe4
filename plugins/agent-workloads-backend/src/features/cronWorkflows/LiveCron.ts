import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import type { Workflow } from '../../core/domain/argo/types';
import { withoutMalformedFields } from '../../core/domain/argo/withoutMalformedFields';
import { isRecord } from '../../core/domain/isRecord';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { TRIGGER_LABELS } from '../../core/domain/run/triggerLabels';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import {
  findCronProblem,
  type CronProblem,
} from '../../core/kube/findCronProblem';
import { getConnection } from '../../core/kube/namespaces/getConnection';

/** A CronWorkflow from a cluster's cache. */
export interface LiveCron {
  store: ClusterStore;
  connection: Connection;
  cron: CronWorkflow;
  /** What permission rules see of its runs. */
  resource: WorkloadRef & { owner: string };
  /** Stands for the Workflows that Argo creates from it, so that the rules for runs apply. */
  run: Workflow;
  pipeline: Pick<CronWorkflowView['pipeline'], 'name' | 'kind'>;
  problem?: CronProblem;
}

/** Undefined if its namespace no longer shows all runs. */
export function toLiveCron(
  store: ClusterStore,
  cron: CronWorkflow,
  now: Date,
): LiveCron | undefined {
  const { namespace, name } = cron.metadata;
  const connection = getConnection(store, namespace);
  if (!connection?.showAllRuns) return undefined;
  const { workflowSpec } = cron.spec ?? {};
  const run = withoutMalformedFields({
    apiVersion: cron.apiVersion,
    kind: 'Workflow',
    metadata: {
      ...cron.metadata,
      labels: { [TRIGGER_LABELS.cronWorkflow]: name },
    },
    spec: isRecord(workflowSpec) ? workflowSpec : {},
  });
  const template = run.spec.workflowTemplateRef;
  return {
    store,
    connection,
    cron,
    resource: { cluster: store.name, namespace, name, owner: connection.owner },
    run,
    pipeline: {
      name: template?.name || name,
      kind: template?.clusterScope
        ? 'ClusterWorkflowTemplate'
        : 'WorkflowTemplate',
    },
    problem: findCronProblem(store, cron, now),
  };
}
