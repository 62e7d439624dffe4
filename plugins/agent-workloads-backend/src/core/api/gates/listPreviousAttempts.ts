import {
  agentWorkloadArtifactReadPermission,
  type PreviousAttempt,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { shortenToDifference } from '../../domain/gate/newerRuns';
import { listChangedValues } from '../../domain/workload/attemptValues';
import {
  selectPreviousAttempts,
  summarizePreviousAttempts,
} from '../../domain/workload/previousAttempts';
import type { ReadContext } from '../artifacts/readArtifacts';
import { getAttemptMask } from '../read/getAttemptMask';
import type { TextMask } from '../masking/maskValues';
import type { AttemptSnapshot } from '../read/AttemptReader';
import type { GateServices } from './services';

/** How the attempts before a waiting gate's ended. With `withDetails`, also their comments and the values that differ. */
export async function listPreviousAttempts(
  context: ReadContext<GateServices>,
  current: AttemptSnapshot,
  { withDetails }: { withDetails: boolean },
): Promise<PreviousAttempt[]> {
  const { attempt } = current.view;
  const seals = context.liveWorkloads.find(current.resource)?.seals;
  if (attempt === 1 || !seals) return [];
  const { history } = context;
  const outlines = await history.listAttemptOutlines(seals.scope);
  const found = await Promise.all(
    selectPreviousAttempts(attempt, outlines).map(each =>
      history.get({ ...seals.scope, attempt: each.attempt }),
    ),
  );
  const records = found.filter(record => record !== undefined);
  const summaries = summarizePreviousAttempts(attempt, records, seals);
  if (!withDetails) return summaries.map(omitComment);
  const { permitted } = await context.permissions.authorize(
    context.credentials,
    { permitted: agentWorkloadArtifactReadPermission },
  );
  const maskCurrent = await getAttemptMask(context, current);
  return Promise.all(
    summaries.map(async summary => {
      const record = records.find(each => each.attempt === summary.attempt);
      const earlier = record && context.attempts.fromRecord(record);
      // A permission can depend on the requester, who differs between attempts.
      if (!earlier || !permitted.includes(earlier.resource))
        return omitComment(summary);
      const maskEarlier = await getAttemptMask(context, earlier);
      const mask: TextMask = (text, name) =>
        maskCurrent(maskEarlier(text, name), name);
      return {
        ...summary,
        comment: summary.comment && mask(summary.comment),
        changes: listChanges(earlier, current, mask),
      };
    }),
  );
}

function omitComment(summary: PreviousAttempt): PreviousAttempt {
  return { ...summary, comment: undefined };
}

/** Compares before masking, so that another secret doesn't read as the same value. */
function listChanges(
  earlier: AttemptSnapshot,
  current: AttemptSnapshot,
  mask: TextMask,
): PreviousAttempt['changes'] {
  const [before, now] = [earlier.values(), current.values()];
  if (!before.parameters || !now.parameters) return undefined;
  const isConnected = current.kind?.usesConnection === true;
  return listChangedValues(before, now, isConnected).map(change => {
    const { name } = change;
    const [previous, value] = [change.previousValue, change.value].map(
      text => text && mask(text, name),
    );
    return {
      name,
      value: shortenToDifference(value, previous),
      previousValue: shortenToDifference(previous, value),
    };
  });
}
