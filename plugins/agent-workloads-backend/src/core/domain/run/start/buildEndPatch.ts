import type { Workflow } from '../../argo/types';
import {
  readStartOutcome,
  toOutcomePatch,
  type StartOutcome,
} from './suspension';

/**
 * The JSON Patch that ends a run which may not start, as Argo would end it. The suspension stays, because Argo hands
 * the HTTP and plugin steps of a resumed run to its agent, even if the run is terminated.
 */
export function buildEndPatch(
  workflow: Workflow,
  at: string,
  outcome: StartOutcome = {},
): object[] {
  const { metadata, status = {} } = workflow;
  const conditions: Array<{ type?: string }> = Array.isArray(status.conditions)
    ? status.conditions
    : [];
  return [
    {
      op: 'test',
      path: '/metadata/resourceVersion',
      value: metadata.resourceVersion,
    },
    { op: 'add', path: '/spec/shutdown', value: 'Terminate' },
    ...(readStartOutcome(workflow) ? [] : [toOutcomePatch(outcome)]),
    {
      op: 'add',
      path: '/metadata/labels',
      value: {
        ...metadata.labels,
        // Argo releases the run's locks when it sees this.
        'workflows.argoproj.io/completed': 'true',
        'workflows.argoproj.io/phase': 'Failed',
        // A controller without an archive only relabels the run.
        'workflows.argoproj.io/workflow-archiving-status': 'Pending',
      },
    },
    {
      op: 'add',
      path: '/status',
      value: {
        ...status,
        phase: 'Failed',
        message: "Stopped with strategy 'Terminate'",
        startedAt: status.startedAt ?? at,
        finishedAt: at,
        conditions: [
          ...conditions.filter(({ type }) => type !== 'Completed'),
          { type: 'Completed', status: 'True' },
        ],
      },
    },
  ];
}
