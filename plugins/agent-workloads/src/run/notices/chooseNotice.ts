import {
  type GateView,
  isFinalPhase,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatGateEnd } from '../../gate/gates';
import { getShownState } from '../../shared/theme/tone';
import { PROBLEM_CONDITIONS } from '../ConditionList';
import {
  findLaterFailure,
  formatRunMessage,
  isOnlyAboutSteps,
} from '../failures/failureTexts';

type Severity = 'info' | 'warning' | 'error';

export type ChosenNotice =
  | { kind: 'message'; severity: Severity; text: string }
  | { kind: 'revoked'; revocation: NonNullable<WorkloadDetail['revocation']> }
  | { kind: 'waiting'; gate: WorkloadDetail['gates'][number] }
  | { kind: 'gateEnd'; gate: GateView }
  | { kind: 'wait'; wait: NonNullable<WorkloadDetail['wait']> }
  | { kind: 'blocked'; reason: string }
  | { kind: 'pending'; text: string }
  | { kind: 'failed' | 'emergencyStop' | 'task' };

export interface NoticeContext {
  /** True if the page shows a gate, which says itself that it waits or how it ended. */
  showsGate: boolean;
  /** True if the page shows the steps that failed the run. */
  showsFailure: boolean;
  /** True if an emergency stop covers the run, or may. */
  hasEmergencyStop: boolean;
}

/**
 * The one thing that people must know about an attempt: first what makes its state untrustworthy, then what it waits
 * for, then how it ended. The last resort, a paused scaffolder task, shows nothing for most runs.
 */
export function chooseNotice(
  run: WorkloadDetail,
  context: NoticeContext,
): ChosenNotice {
  const { revocation, wait, blocked, message, phase } = run;
  const state = getShownState(run);
  const stop = context.hasEmergencyStop && ({ kind: 'emergencyStop' } as const);
  const waiting =
    run.gates.find(({ waitingForMe }) => waitingForMe) ?? run.gates[0];
  const gateEnd = !context.showsGate && findMisleadingGateEnd(run);
  const candidates: Array<ChosenNotice | false | '' | undefined> = [
    revocation && { kind: 'revoked', revocation },
    toMessage('error', describeProblems(run)),
    toMessage(
      'warning',
      run.writeProblem ??
        run.conditions.find(({ reason }) => reason === 'Stopping')?.message,
    ),
    (!isFinalPhase(phase) || state === 'Stopped') && stop,
    !context.showsGate && waiting && { kind: 'waiting', gate: waiting },
    wait && !(context.showsGate && waiting) && { kind: 'wait', wait },
    // A step that only waits for a lock needs no warning.
    blocked && wait?.reason !== 'Lock' && { kind: 'blocked', reason: blocked },
    phase === 'Failed' && chooseFailure(run, context),
    gateEnd && { kind: 'gateEnd', gate: gateEnd },
    ['Retrying', 'NothingFound'].includes(state) &&
      toMessage('warning', message),
    phase === 'Pending' &&
      !waiting &&
      message && { kind: 'pending', text: message },
    stop,
  ];
  return candidates.find(each => typeof each === 'object') ?? { kind: 'task' };
}

function toMessage(
  severity: Severity,
  ...texts: Array<string | undefined>
): ChosenNotice | undefined {
  const text = texts.filter(Boolean).join('\n');
  return text ? { kind: 'message', severity, text } : undefined;
}

/** A failed step is no problem with the run's records, and the steps show it. */
function describeProblems(run: WorkloadDetail): string {
  return run.conditions
    .filter(
      condition =>
        PROBLEM_CONDITIONS.includes(condition.type) &&
        condition.status === 'True' &&
        condition !== findLaterFailure(run),
    )
    .map(({ message }) => message)
    .join('\n');
}

function chooseFailure(
  run: WorkloadDetail,
  { showsGate, showsFailure }: NoticeContext,
): ChosenNotice | undefined {
  const state = getShownState(run);
  const message = formatRunMessage(run);
  if (state === 'Failed')
    return showsFailure && isOnlyAboutSteps(run)
      ? undefined
      : (toMessage('error', message) ?? { kind: 'failed' });
  if (state === 'Stopped') return toMessage('info', message);
  // Such as a rollback that failed after a rejection.
  const later = findLaterFailure(run)?.message;
  const severity = later ? 'error' : 'info';
  if (showsGate) return toMessage(severity, later);
  // The message of the run has only the beginning of a comment.
  const end = run.gateHistory.find(({ outcome }) => outcome?.state === state);
  return end
    ? toMessage(severity, formatGateEnd(end), later)
    : toMessage(severity, message);
}

/** The latest gate, if the run's state would mislead: it can complete after a "no", or without a decision. */
function findMisleadingGateEnd(run: WorkloadDetail): GateView | undefined {
  const [gate] = run.gateHistory
    .filter(({ state }) => state !== 'Waiting')
    .sort((a, b) =>
      (b.resolvedAt ?? b.openedAt).localeCompare(a.resolvedAt ?? a.openedAt),
    );
  return run.connection && gate?.state !== 'Approved' ? gate : undefined;
}
