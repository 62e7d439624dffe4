import type { Run } from './Run';

/** How long a run has been executing, in milliseconds, without the time at its gates. */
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

/** True if the run has exceeded its execution timeout. */
export function hasExceededTimeout(
  run: Run,
  seconds: number,
  now: Date,
): boolean {
  return computeExecutionMs(run, now) >= seconds * 1000;
}

function parseTimeOrDefault(
  text: string | undefined,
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
  return `No Argo controller has picked up the Workflow. Check that one runs and watches ${namespace}, because a namespace install watches only one namespace. If the controller has an instanceID, ${fix}, and run the workload again`;
}
