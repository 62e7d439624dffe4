import type { Run } from './readWorkflow';

/** How long a run has worked, in milliseconds, without the time at its gates. */
export function computeExecutionMs(run: Run, now: Date): number {
  const start = Date.parse(run.startedAt ?? '');
  if (Number.isNaN(start)) return 0;
  const end = parseTimeOrDefault(run.finishedAt, now.getTime());
  const waits = run.gates
    .map(node => ({
      from: Math.max(start, parseTimeOrDefault(node.startedAt, end)),
      to: Math.min(end, parseTimeOrDefault(node.finishedAt, end)),
    }))
    .sort((a, b) => a.from - b.from);
  let waited = 0;
  let counted = start;
  for (const { from, to } of waits) {
    waited += Math.max(0, to - Math.max(from, counted));
    counted = Math.max(counted, to);
  }
  return Math.max(0, end - start - waited);
}

/** True if the run worked longer than it may. */
export function hasExceededTimeout(
  run: Run,
  seconds: number,
  now: Date,
): boolean {
  return computeExecutionMs(run, now) >= seconds * 1000;
}

function parseTimeOrDefault(
  text: string | undefined,
  otherwise: number,
): number {
  const time = Date.parse(text ?? '');
  return Number.isNaN(time) ? otherwise : time;
}

/** Argo starts runs within seconds. */
const START_TIMEOUT_MS = 3 * 60_000;

/** From when on it is odd that Argo has not started a run. */
export function getStartDeadline({ createdAt }: Pick<Run, 'createdAt'>): Date {
  return new Date(Date.parse(createdAt) + START_TIMEOUT_MS);
}

/** True if no controller of Argo seems to take the run. */
export function isStartOverdue(
  run: Pick<Run, 'createdAt' | 'startedAt' | 'message'>,
  now: Date,
): boolean {
  // A controller that only waits, e.g. for other runs, says so.
  const isSilent = run.startedAt === undefined && run.message === undefined;
  return isSilent && now >= getStartDeadline(run);
}

/**
 * True if Argo would open gates again after a rejection, and none is open yet. The defaults of Argo's controller can do
 * that, and only a run that has started shows them.
 */
export function willRepeatGates({
  repeats,
  plan,
  gates,
}: Pick<Run, 'repeats' | 'plan' | 'gates'>): boolean {
  return repeats && gates.length === 0 && plan.some(one => one.kind === 'gate');
}
