import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anOutsideRun } from './outsideRun';

/** Runs that nobody launched, newest first: one that is queued, its lock's holder, a paused one, and two CronWorkflows' failures. */
export function listJobRuns(now: number): WorkloadDetail[] {
  const { workload } = anOutsideRun();
  const { namespace } = workload;
  const aRun = (
    name: string,
    age: number,
    change: Partial<WorkloadDetail>,
  ): WorkloadDetail => {
    const { phase = 'Running' } = change;
    const createdAt = new Date(now - age * 60_000).toISOString();
    const attempt = { attempt: 1, phase, state: phase, startedAt: createdAt };
    return {
      ...workload,
      ...attempt,
      name,
      uid: name,
      objective: name,
      createdAt,
      beganAt: createdAt,
      external: { workflowName: name },
      attempts: [attempt],
      gates: [],
      gateHistory: [],
      ...change,
    };
  };
  const aFailure = (cronWorkflow: string, age: number) => {
    const workflowName = `${cronWorkflow}-${1000 - age}`;
    return aRun(workflowName, age, {
      phase: 'Failed',
      message: 'main failed with exit code 1',
      external: { workflowName, cronWorkflow },
    });
  };
  const holders = [{ namespace, name: 'deploy-a', workflowName: 'deploy-a' }];
  return [
    aRun('deploy-b', 1, {
      wait: { state: 'Queued', reason: 'Lock', lock: 'deploy', holders },
    }),
    aRun('deploy-a', 2, {}),
    aRun('migrate', 3, { wait: { state: 'Paused' } }),
    ...Array.from({ length: 25 }, (_, at) => aFailure('poll-queue', at + 4)),
    aFailure('nightly-backup', 600),
  ];
}

/** What the API makes of a list, newest first, with `groupCronWorkflows`. */
export function foldCronRuns(
  runs: readonly WorkloadDetail[],
): WorkloadDetail[] {
  const getKey = ({ namespace, external, gates }: WorkloadDetail) =>
    external?.cronWorkflow && gates.length === 0
      ? `${namespace}/${external.cronWorkflow}`
      : undefined;
  return runs.flatMap(run => {
    if (!getKey(run)) return run;
    const series = runs.filter(other => getKey(other) === getKey(run));
    const failed = series.filter(({ state }) => state === 'Failed');
    const cronRuns = {
      total: series.length,
      failures: failed.length,
      failuresSince: failed.at(-1)?.createdAt,
    };
    return series[0] === run ? { ...run, cronRuns } : [];
  });
}
