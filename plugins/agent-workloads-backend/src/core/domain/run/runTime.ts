import type { ArgoNode } from '../argo/types';
import type { Run } from './Run';

/** A node of Argo, or a step of the archive. */
export type TimedStep = Pick<ArgoNode, 'startedAt' | 'finishedAt'> & {
  type: string;
};

type Span = { from: number; to: number };

/** A `Retry` isn't among them, so that the waits between its tries count. */
const GROUP_TYPES = ['DAG', 'Steps', 'StepGroup', 'TaskGroup'];

/** How long a run has been executing, in milliseconds, without the time at its gates. */
export function computeExecutionMs(run: Run, now: Date): number {
  const from = Date.parse(run.startedAt ?? '');
  if (Number.isNaN(from)) return 0;
  const to = parseTimeOrDefault(run.finishedAt, now.getTime());
  return Math.max(0, to - from - measureMs(toSpans(run.gates, { from, to })));
}

/**
 * How long a run has worked until `end`: while a step ran, and since the last one. Argo keeps no record of a pause or of a
 * run's place in a queue, but neither has a step. `suspend` steps don't count either.
 */
export function computeWorkMs(
  { startedAt, steps }: { startedAt: string; steps: readonly TimedStep[] },
  end: Date,
): number {
  const run = { from: Date.parse(startedAt), to: end.getTime() };
  const leaves = steps.filter(
    step => step.startedAt && !GROUP_TYPES.includes(step.type),
  );
  const spans = toSpans(leaves, run);
  const waits = toSpans(
    leaves.filter(({ type }) => type === 'Suspend'),
    run,
  );
  const lastEnd = spans.reduce((last, { to }) => Math.max(last, to), run.from);
  return Math.max(0, measureMs(spans) - measureMs(waits) + run.to - lastEnd);
}

function toSpans(steps: readonly TimedStep[], run: Span): Span[] {
  return steps.map(({ startedAt, finishedAt }) => ({
    from: Math.max(run.from, parseTimeOrDefault(startedAt, run.to)),
    to: Math.min(run.to, parseTimeOrDefault(finishedAt, run.to)),
  }));
}

/** The time that at least one of the spans covers. */
function measureMs(spans: readonly Span[]): number {
  let total = 0;
  let counted = 0;
  for (const { from, to } of [...spans].sort((a, b) => a.from - b.from)) {
    total += Math.max(0, to - Math.max(from, counted));
    counted = Math.max(counted, to);
  }
  return total;
}

/** True if the run has exceeded its execution timeout. */
export function hasExceededTimeout(
  run: Run,
  seconds: number,
  now: Date,
): boolean {
  return computeExecutionMs(run, now) >= seconds * 1000;
}

function parseTimeOrDefault(
  text: string | null | undefined,
  fallback: number,
): number {
  const time = Date.parse(text ?? '');
  return Number.isNaN(time) ? fallback : time;
}

/** Argo starts runs within seconds. */
const START_TIMEOUT_MS = 3 * 60_000;

/** The time after which a run that Argo has not started is overdue. */
export function getStartDeadline({ createdAt }: Pick<Run, 'createdAt'>): Date {
  return new Date(Date.parse(createdAt) + START_TIMEOUT_MS);
}

/** True if no Argo controller seems to have picked up the run. */
export function isStartOverdue(
  run: Pick<Run, 'createdAt' | 'startedAt' | 'message'>,
  now: Date,
): boolean {
  // A controller that is only waiting, e.g. for other runs, sets a message.
  const isSilent = run.startedAt === undefined && run.message === undefined;
  return isSilent && now >= getStartDeadline(run);
}

/** The message of a run whose start is overdue. */
export function describeUnclaimedRun({
  namespace,
  kind,
}: Pick<Run, 'namespace' | 'kind'>): string {
  const fix = kind.usesConnection
    ? "set it in the namespace's entry in connectedNamespaces"
    : "put it in the pipeline's label workflows.argoproj.io/controller-instanceid";
  return `No Argo controller has picked up the Workflow. Check that one runs and watches ${namespace}, because a namespace install watches only one namespace. If the controller has an instanceID, ${fix}, and repeat the run`;
}
