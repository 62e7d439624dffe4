import {
  agentWorkloadArtifactReadPermission,
  type PreviousAttempt,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { shortenToDifference } from '../../domain/gate/newerRuns';
import type { RunParameter } from '../../domain/run/runParameters';
import { summarizePreviousAttempts } from '../../domain/workload/previousAttempts';
import type { ReadContext } from '../artifacts/readArtifacts';
import { getAttemptMask } from '../masking/createRunMask';
import type { TextMask } from '../masking/maskValues';
import type { AttemptSnapshot } from '../workloads/AttemptReader';
import { listShownParameters } from '../workloads/showParameters';

/** How the attempts before a waiting gate's ended. With `withDetails`, also their comments and the values that differ. */
export async function listPreviousAttempts(
  context: ReadContext,
  current: AttemptSnapshot,
  { withDetails }: { withDetails: boolean },
): Promise<PreviousAttempt[]> {
  const { attempt } = current.view;
  const seals = context.liveWorkloads.find(current.resource)?.seals;
  if (attempt === 1 || !seals) return [];
  const records = await context.history.listAttempts(seals.scope);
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
  const [before, now] = [earlier, current].map(readValues);
  if (!before || !now) return undefined;
  return [...new Set([...now.keys(), ...before.keys()])]
    .filter(name => before.get(name) !== now.get(name))
    .map(name => {
      const [previous, value] = [before.get(name), now.get(name)].map(
        text => text && mask(text, name),
      );
      return {
        name,
        value: shortenToDifference(value, previous),
        previousValue: shortenToDifference(previous, value),
      };
    });
}

/** Undefined if the attempt's defaults weren't recorded. */
function readValues(
  attempt: AttemptSnapshot,
): Map<string, string | undefined> | undefined {
  const values = attempt.values();
  if (!values.parameters) return undefined;
  const isConnected = attempt.kind?.usesConnection === true;
  const { objective, targetUrls } = values.spec;
  // In a connected namespace, the objective is only a title.
  const instructions: RunParameter[] = isConnected
    ? []
    : [
        { name: 'objective', value: objective },
        { name: 'targetUrls', value: targetUrls?.join(' ') || undefined },
      ];
  return new Map(
    [...instructions, ...listShownParameters(values, isConnected)].map(
      ({ name, value }) => [name, value],
    ),
  );
}
