import type {
  AttemptView,
  RetryPreview,
  RunAgainPreview,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anOutsideRun, NEWER_RUN } from './outsideRun';

export const NEEDS_APPROVAL =
  "The approval rule production applies before its start, because env is production. An outside run can't wait for that approval";

export const RUN_AGAIN_PREVIEW: RunAgainPreview = {
  approverProblems: [],
  steps: 'Own',
  newerRuns: [{ ...NEWER_RUN, name: 'export-m4q9z' }],
};

export const RETRY_PREVIEW: RetryPreview = {
  attempt: 1,
  failedSteps: ['dump'],
  laterSteps: ['upload'],
  exitHandlers: [],
};

/** A failed run of the CronWorkflow export, in a namespace with operators. The browser's tests of all pages use it too. */
export function aRepairableRun(
  name: string,
  refusals: NonNullable<WorkloadDetail['controls']>['refusals'] = {},
  external: Partial<WorkloadDetail['external']> = {},
): { workload: WorkloadDetail; attempt: AttemptView } {
  const { workload } = anOutsideRun({ gate: { state: 'Approved' } });
  const { startedAt, finishedAt } = workload;
  const summary = {
    attempt: 1,
    phase: 'Failed',
    state: 'Failed',
    startedAt,
    finishedAt,
  } as const;
  return {
    workload: {
      ...workload,
      ...summary,
      name,
      uid: name,
      objective: name,
      pipeline: { name: 'export', kind: 'WorkflowTemplate' },
      external: {
        workflowName: name,
        cronWorkflow: 'export',
        hasOperators: true,
        ...external,
      },
      argoPhase: 'Failed',
      message: 'dump ran out of memory',
      attempts: [summary],
      gateHistory: [],
      controls: {
        specDigest: '',
        specChanges: {},
        refusals: { stop: 'The run has ended.', ...refusals },
      },
    },
    attempt: {
      ...summary,
      archived: false,
      failures: [{ effect: 'EndedRun', nodeIds: ['dump'] }],
      nodes: [
        {
          id: 'dump',
          name: 'dump',
          displayName: 'dump',
          type: 'Container',
          phase: 'Failed',
          startedAt,
          finishedAt,
          children: [],
        },
      ],
    },
  };
}

/** What `RecordedPortal` needs for a run that the user can repair, one that they can't, and one that they have started. */
export function allRepairs() {
  const runs = [
    aRepairableRun('export-0'),
    aRepairableRun(
      'export-production',
      { retry: NEEDS_APPROVAL, runAgain: NEEDS_APPROVAL },
      { instanceID: 'batch' },
    ),
    aRepairableRun(
      'export-again',
      {},
      { repair: { operation: 'RunAgain', by: 'user:default/rita' } },
    ),
  ];
  const started = { changed: true, message: '', workload: 'export-again' };
  const path = '/workloads/embedded/infra/export-0';
  return {
    workloads: runs.map(({ workload }) => workload),
    attempts: new Map(runs.map(run => [run.workload.name, run.attempt])),
    answers: new Map<string, object>([
      [`${path}/run-again`, RUN_AGAIN_PREVIEW],
      [`${path}/retry`, RETRY_PREVIEW],
      [`POST ${path}/run-again`, started],
      [`POST ${path}/retry`, { ...started, workload: 'export-0' }],
      ['POST /cron-workflows/embedded/infra/export/runs', started],
    ]),
  };
}
