import type {
  JobDismissal,
  JobView,
  RequestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError, NotAllowedError } from '@backstage/errors';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import { isFailing } from '../../core/domain/job/jobResults';
import { toKubeTimestamp } from '../../core/domain/time';
import { findOperatorRefusal } from '../retry';
import { findScheduleRunRefusal } from '../schedules';
import { toJobPlace } from './jobTimes';
import type { LiveJob } from './LiveJob';
import type { JobServices } from './services';

const MAX_UNREPAIRED_RUNS = 100;

/** Marks a job's missing times, or a template's failed runs, as no longer needed. */
export async function dismiss(
  context: CallContext<JobServices>,
  job: LiveJob,
  { times = [], runs = [] }: JobDismissal,
): Promise<RequestResult> {
  const { callers, credentials, jobs, clock } = context;
  const refusal = await findDismissalRefusal(context, job, { fresh: true });
  if (refusal) throw refusal;
  const { userEntityRef: by } = await callers.assertPerson(
    credentials,
    'Only users can dismiss what a job has left undone',
  );
  const isTemplate = job.kind === 'Template';
  const values = isTemplate ? runs : times.map(readTime);
  if (values.length === 0 || values.length < times.length + runs.length)
    throw new InputError(
      isTemplate
        ? 'A job without a schedule has no times. List its failed runs under runs'
        : 'List the missing times of a scheduled job under times, and no runs',
    );
  const changed = await jobs.dismiss(
    job.store.clusterUid,
    job,
    { values, by },
    clock.now(),
  );
  return {
    changed,
    message: changed
      ? 'Dismissed'
      : 'Nothing was dismissed, because none of these is missing any more',
  };
}

/** Whoever may repair a job may also decide that it needs no repair. */
export async function findDismissalRefusal(
  context: CallContext<JobServices>,
  { schedule, resource }: LiveJob,
  options: { fresh: boolean },
): Promise<Error | undefined> {
  if (!schedule) return findOperatorRefusal(context, resource, options);
  const refusal = await findScheduleRunRefusal(context, schedule);
  return refusal ? new NotAllowedError(refusal) : undefined;
}

/** A template's last failure counts until a run succeeds, and the others for a day. */
export async function listUnrepairedRuns(
  { jobs, clock }: Pick<JobServices, 'jobs' | 'clock'>,
  job: LiveJob,
): Promise<NonNullable<JobView['unrepairedRuns']>> {
  const { results, missing } = job.record;
  const recent = missing
    ? await jobs.subjects.listMissing(
        toJobPlace(job.store, job),
        clock.now(),
        MAX_UNREPAIRED_RUNS,
      )
    : [];
  const last =
    isFailing(results) && !results.failure?.isBlocked && results.failure;
  return (recent.length === 0 && last ? [last] : recent).flatMap(
    ({ run, at }) => (run ? { name: run, finishedAt: at } : []),
  );
}

function readTime(text: string): string {
  const time = new Date(text);
  if (Number.isNaN(time.getTime()))
    throw new InputError(`${text} isn't a time such as 2027-01-06T02:00:00Z`);
  return toKubeTimestamp(time);
}
