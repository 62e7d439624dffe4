import type {
  AttemptView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getStepTitle } from '../../shared/format/stepTitle';
import type { Text } from '../../shared/hooks/useText';
import { findFailure } from './failedSteps';

/** Names a failed step, or counts the failed items of its loop. */
export function formatFailureTitle(
  t: Text,
  view: AttemptView,
  step: NodeView,
): string {
  const failure = findFailure(view, step);
  return failure?.loop
    ? t('workload.failure.loopTitle', {
        name: failure.loop.name,
        number: String(failure.nodeIds.length),
        total: String(failure.loop.total),
      })
    : t('workload.failure.title', { step: getStepTitle(step) });
}

/** The message of a failed run, with each problem of an invalid proposal on its own line. */
export function formatRunMessage({
  message,
  conditions,
}: WorkloadDetail): string | undefined {
  return conditions.some(({ reason }) => reason === 'InvalidProposal')
    ? message?.replaceAll('; ', ';\n')
    : message;
}

/** True if the run's message says no more than which steps failed, and why. */
export function isOnlyAboutSteps({
  message,
  conditions,
}: WorkloadDetail): boolean {
  return conditions.some(
    each => each.reason === 'RunFailed' && each.message === message,
  );
}
