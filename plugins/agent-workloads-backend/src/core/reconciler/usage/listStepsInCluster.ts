import {
  type AgentWorkload,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { ObservedWorkload } from '../../domain/workload/observed';
import type { Sealer } from '../../domain/workload/seals/Sealer';
import type { StepRecord } from '../../storage/usage/UsageStore';
import { createWorkloadSeals } from '../../domain/workload/seals/WorkloadSeals';
import { listOwnedWorkflows, findRun, readRun } from '../findRun';
import { applySpecDefaults } from '../../domain/workload/spec';
import { findWorkloadTemplate, findEnvironment } from '../../kube/templates';
import { computeStage } from '../../domain/workload/stage';
import { listSteps } from './listSteps';
import { getRunKind } from '../../domain/run/runKind';

/** The steps of each attempt of a workload whose Workflow is still in the cluster. */
export async function listStepsInCluster(
  store: ClusterStore,
  workload: AgentWorkload,
  options: Pick<ObservedWorkload, 'now' | 'settings'> & {
    sealer: Sealer;
    hasStore: boolean;
  },
): Promise<StepRecord[][]> {
  const seals = createWorkloadSeals(options.sealer, store.clusterUid, workload);
  const attempts: StepRecord[][] = [];
  for (const { metadata } of listOwnedWorkflows(store, workload)) {
    const attempt = Number(metadata.labels?.[LABELS.attempt]);
    const { workflow, start } = await findRun(store, workload, seals, {
      attempt,
    });
    if (!workflow) continue;
    const spec = applySpecDefaults(start?.spec ?? workload.spec);
    const started = { ...workload, spec };
    const run = readRun(
      workflow,
      started,
      findWorkloadTemplate(store, workload),
      { kind: getRunKind(workload, { start, workflow }) },
    );
    const observed = {
      ...options,
      workload,
      spec,
      attempt,
      run,
      cluster: store.name,
      stage: computeStage({ workload, attempt, run }),
      requester: seals.getRequester(started, attempt),
      environment: findEnvironment(store, workload.metadata.namespace)?.data,
    };
    attempts.push(listSteps(observed, options.hasStore));
  }
  return attempts;
}
