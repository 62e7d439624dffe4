import type {
  Phase,
  WorkloadCondition,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeStanding } from './standing';

const standing = (
  phase: Phase,
  type: WorkloadCondition['type'],
  reason: string,
) =>
  computeStanding({
    phase,
    conditions: [
      {
        type,
        status: 'False',
        reason,
        message: 'why',
        lastTransitionTime: '2026-11-23T12:00:00Z',
      },
    ],
  });

it.each([
  ['Failed', 'Succeeded', 'RunFailed', 'Failed', undefined],
  ['Failed', 'Succeeded', 'Stopped', 'Failed', 'Stopped'],
  ['Failed', 'Succeeded', 'Deleted', 'Failed', 'Stopped'],
  ['Failed', 'Succeeded', 'GateRejected', 'Rejected', undefined],
  ['Failed', 'Succeeded', 'GateTimedOut', 'Rejected', 'Expired'],
  ['Running', 'Succeeded', 'StepRetried', 'Running', 'Retrying'],
  ['Running', 'Succeeded', 'StepBlocked', 'Running', 'Blocked'],
  ['Suspended', 'Succeeded', 'StepRetried', 'Suspended', undefined],
  ['Completed', 'ResultDiffers', 'ResultDiffers', 'Completed', 'Differs'],
  ['Completed', 'ResultDiffers', 'ActionsFailed', 'Completed', 'Differs'],
  ['Completed', 'Succeeded', 'NothingFound', 'Completed', 'NothingFound'],
  ['Pending', 'Accepted', 'TemplateNotFound', 'Pending', 'Blocked'],
  ['Pending', 'Accepted', 'Stopped', 'Pending', 'Stopped'],
  ['Pending', 'WorkflowCreated', 'Creating', 'Pending', undefined],
] as const)('%s with %s %s', (phase, type, reason, state, word) => {
  expect(standing(phase, type, reason)).toEqual({
    phase,
    state,
    standing: word,
  });
});
