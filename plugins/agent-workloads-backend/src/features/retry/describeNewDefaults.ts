import { agentWorkloadArtifactReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { showParameterChanges } from '../../core/api/views/showParameters';
import { truncate } from '../../core/domain/text';
import type { AttemptBrief } from '../../core/storage/history/attemptBrief';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { RetryServices } from './services';

const MAX_LISTED = 10;
const MAX_VALUE_LENGTH = 100;

/** Warns of the defaults that have changed since the run started, with the values that the caller may see. */
export async function describeNewDefaults(
  context: CallContext<RetryServices>,
  live: LiveWorkload,
  records: readonly AttemptBrief[],
): Promise<string[]> {
  const { permitted } = await context.permissions.authorize(
    context.credentials,
    { permitted: agentWorkloadArtifactReadPermission },
  );
  const { parameterChanges = [] } = await showParameterChanges(
    context,
    live,
    records,
    permitted.includes(live.resource),
  );
  const kept = parameterChanges
    .filter(({ effect }) => effect === 'kept' || effect === 'invalid')
    .map(({ name, lastValue, default: current }) =>
      lastValue === undefined || current === undefined || lastValue === current
        ? name
        : `${name} (${quote(lastValue)} instead of ${quote(current)})`,
    );
  if (kept.length === 0) return [];
  const more = kept.length - MAX_LISTED;
  const list = more > 0 ? [...kept.slice(0, MAX_LISTED), `${more} more`] : kept;
  return [
    `The template's defaults have changed, but the retry still uses the old ones: ${list.join(
      ', ',
    )}. To use today's defaults, launch a new run`,
  ];
}

function quote(value: string): string {
  return JSON.stringify(truncate(value, MAX_VALUE_LENGTH));
}
