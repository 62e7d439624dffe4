import type { RequestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotAllowedError, NotFoundError } from '@backstage/errors';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import { includesRef } from '../../core/api/permissions/refs';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import { findOperatorRefusal, readCronWorkflow } from '../retry';
import { finishIfDone, type Backfill } from './Backfill';
import type { BackfillServices } from './services';

/** Keeps further times from starting. The backfill ends when its active run has. */
export async function stopBackfill(
  context: CallContext<BackfillServices>,
  ref: WorkloadRef,
  id: string,
): Promise<RequestResult> {
  const { backfills, callers, clock, credentials } = context;
  const { cron } = await readCronWorkflow(context, ref, 'read');
  const backfill = await backfills.get(id);
  if (backfill?.cron.uid !== cron.metadata.uid)
    throw new NotFoundError(
      `The CronWorkflow ${ref.name} has no backfill ${id}`,
    );
  const person = await callers.resolvePerson(credentials);
  if (!person || !(await mayStopBackfill(context, ref, backfill)))
    throw new NotAllowedError(
      `Only ${backfill.startedBy} and the operators of ${ref.namespace} can stop this backfill`,
    );
  let changed = false;
  await backfills.update(id, current => {
    changed = !current.end && !current.finishedAt;
    const end = { stoppedBy: person.userEntityRef };
    return changed ? finishIfDone({ ...current, end }, clock.now()) : current;
  });
  backfills.announce();
  return {
    changed,
    message: changed
      ? 'No further time starts. An active run continues'
      : 'The backfill has already ended or been stopped',
  };
}

export async function mayStopBackfill(
  context: CallContext<BackfillServices>,
  ref: WorkloadRef,
  { startedBy }: Backfill,
): Promise<boolean> {
  const person = await context.callers.resolvePerson(context.credentials);
  if (!person) return false;
  return (
    includesRef([startedBy], person.userEntityRef) ||
    !(await findOperatorRefusal(context, ref))
  );
}
