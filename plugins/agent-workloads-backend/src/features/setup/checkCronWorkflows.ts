import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnectionRole } from './checkRbac';

/** Everything else works without CronWorkflows, so an older role only gets a warning. */
export function checkCronWorkflows(
  store: ClusterStore,
  { namespace, pattern, showAllRuns, readOnly }: Connection,
): SetupLine[] {
  const { problem } = store.resolve(namespace, ['cronWorkflows']);
  if (!showAllRuns || !problem || problem.reason === 'NotListed') return [];
  const role = pattern
    ? 'agent-workloads-portal-patterns'
    : getConnectionRole({ readOnly });
  const isRefused = problem.reason === 'Forbidden';
  return [
    {
      what: "The backend can't read CronWorkflows",
      healthy: true,
      warning: true,
      reason: `They are missing under Schedules, and nobody is told when one starts no runs. ${
        isRefused
          ? `The ClusterRole ${role} needs list and watch on cronworkflows.argoproj.io. No restart is needed`
          : problem.message.replace(/^Error: /, '')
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
