import { isDeepStrictEqual } from 'node:util';
import type { BackfillView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  InputError,
  ServiceUnavailableError,
} from '@backstage/errors';
import { assertAdmitted } from '../../core/admission/admission';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import { SCHEDULED_TIME_ANNOTATION } from '../../core/domain/argo/scheduledTime';
import { computeDigest } from '../../core/domain/digest';
import { isOwnTime } from '../../core/domain/job/ownTimes';
import { toKubeTimestamp } from '../../core/domain/time';
import { buildSubmittedWorkflow } from '../../core/domain/workload/repairs/buildNewWorkflow';
import { listDismissedTimes } from './findOtherWork';
import { listRecordedTimes } from '../jobs';
import { readCronTiming } from '../../core/kube/findCronProblem';
import { authorizeCronRun, toRepairTarget, type CronRequest } from '../retry';
import { toBackfillView, type Backfill } from './Backfill';
import { checkStarter } from './checkStarter';
import { formatScheduledTime } from './formatScheduledTime';
import type { BackfillServices } from './services';

const ID_LENGTH = 32;

/** Checks and stores a backfill. The cluster's leader then starts its times. */
export async function createBackfill(
  context: CallContext<BackfillServices>,
  ref: WorkloadRef,
  { times, idempotencyKey }: { times: string[]; idempotencyKey: string },
): Promise<BackfillView> {
  const request = await authorizeCronRun(context, ref);
  const { store, cron, by } = request;
  const id = computeDigest([by, cron.metadata.uid, idempotencyKey]).slice(
    -ID_LENGTH,
  );
  const timesMs = times.map(Date.parse).sort((a, b) => a - b);
  const stored =
    (await context.backfills.get(id)) ??
    (await context.backfills.create(
      store.clusterUid,
      await prepareBackfill(context, request, id, timesMs),
    ));
  if (!stored)
    throw new ConflictError(
      `The CronWorkflow ${ref.name} already has an active backfill. Wait for it, or stop it on the job's page`,
    );
  const storedMs = stored.times.map(({ time }) => Date.parse(time));
  if (!isDeepStrictEqual(storedMs, timesMs))
    throw new ConflictError(
      "This Idempotency-Key has already started a backfill of other times. Check the job's page, and use a new key for a new backfill",
    );
  return toBackfillView(stored, true);
}

async function prepareBackfill(
  services: BackfillServices,
  request: CronRequest,
  id: string,
  timesMs: readonly number[],
): Promise<Backfill> {
  const { store, cron, by } = request;
  const { namespace, name, uid } = cron.metadata;
  const now = services.clock.now();
  await assertOwnTimes(services, request, timesMs);
  const workflow = buildSubmittedWorkflow(cron, now);
  const checked = await checkStarter(services, request, workflow).catch(
    error =>
      new ServiceUnavailableError(
        "The catalog is unavailable, so your groups can't be checked. Try again in a moment",
        error,
      ),
  );
  if (checked instanceof Error) throw checked;
  await assertAdmitted(services.admit, {
    operation: 'launch',
    target: toRepairTarget(request, workflow),
  });
  const { restores } = services.execution;
  await restores.detectRestore(store.name);
  const timeZone = String(cron.spec?.timezone ?? '') || undefined;
  // An earlier backfill's runs may have pushed Argo's own out of its history.
  const sample =
    (await readLastScheduledText(request)) ??
    (await services.backfills.listLatest(store.clusterUid, uid, 1))[0]?.times[0]
      ?.text;
  return {
    id,
    cron: { namespace, name, uid },
    timeZone,
    startedBy: by,
    createdAt: now.toISOString(),
    dismissed: await listDismissedTimes(services, store, cron.metadata),
    restoredAt: await restores.restoredAt(store.clusterUid),
    times: timesMs.map(ms => ({
      time: toKubeTimestamp(new Date(ms)),
      text: formatScheduledTime(ms, { sample, timeZone }),
      state: 'NotStarted',
    })),
  };
}

async function assertOwnTimes(
  services: BackfillServices,
  { store, cron }: CronRequest,
  timesMs: readonly number[],
): Promise<void> {
  const timing = readCronTiming(store, cron);
  const key = { ...cron.metadata, kind: 'CronWorkflow' } as const;
  // Its schedule may have been changed since.
  const recorded = (await listRecordedTimes(services, store, key)).map(
    Date.parse,
  );
  for (const [index, ms] of timesMs.entries()) {
    // The schema accepts a leap second.
    if (Number.isNaN(ms))
      throw new InputError("A time can't be read. Write it as RFC 3339");
    const time = new Date(ms).toISOString().replace('.000', '');
    if (ms === timesMs[index - 1])
      throw new InputError(`${time} is listed twice. List each time once`);
    if (ms > services.clock.now().getTime())
      throw new InputError(`${time} is in the future. Choose past times`);
    if (!isOwnTime(timing, ms) && !recorded.includes(ms))
      throw new InputError(
        `${time} isn't a time of the CronWorkflow's schedule. Choose from the job's times`,
      );
  }
}

/** The scheduled time of Argo's last own run as Argo wrote it, if that Workflow still exists. */
async function readLastScheduledText({
  store,
  cron: { metadata, status },
}: CronRequest): Promise<string | undefined> {
  const seconds = Date.parse(status?.lastScheduledTime ?? '') / 1000;
  if (!seconds) return undefined;
  const workflow = await store.readWorkflow({
    namespace: metadata.namespace,
    name: `${metadata.name}-${seconds}`,
  });
  return workflow?.metadata.annotations?.[SCHEDULED_TIME_ANNOTATION];
}
