import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnectionRole } from './checkRbac';

/** Everything else works without CronWorkflows, so an older role only gets a warning. */
export function checkCronWorkflows(
  { cronWorkflows }: ClusterStore,
  { namespace, pattern, showAllRuns, readOnly }: Connection,
): SetupLine[] {
  const problem = showAllRuns && cronWorkflows.getNamespaceProblem(namespace);
  if (!problem || problem === 'not listed yet') return [];
  const role = pattern
    ? 'agent-workloads-portal-patterns'
    : getConnectionRole({ readOnly });
  const isRefused = problem.includes("isn't allowed");
  return [
    {
      what: "The backend can't read CronWorkflows",
      healthy: true,
      warning: true,
      reason: `They are missing under Schedules, and nobody is told when one starts no runs. ${
        isRefused
          ? `The ClusterRole ${role} needs list and watch on cronworkflows.argoproj.io. No restart is needed`
          : problem.replace(/^Error: /, '')
      }`,
      ...(isRefused && {
        cure: [
          pattern
            ? 'kubectl apply -f install/connected-patterns.yaml'
            : 'kubectl apply --server-side -k install',
        ],
      }),
    },
  ];
}
