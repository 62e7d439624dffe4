import type {
  JobTime,
  JobTimeList,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useMemo, useState } from 'react';
import type { ServerQuery } from '../../shared/hooks/useServerQuery';
import { isMissing } from '../timeStates';
import { toDay, toTimeRange, type DayRange } from './days';
import { useOfferedTimes, type CronRef } from './useBackfills';

/** The backend's limit. */
export const MAX_TIMES = 100;

export type RunMode = 'missing' | 'range' | 'now';

/** What the Run now dialog offers, and what the user has chosen. */
export interface TimeChoice {
  mode: RunMode;
  missingCount: number;
  days: DayRange;
  includesDone: boolean;
  /** The times of the last 30 days. */
  recent: ServerQuery<JobTimeList>;
  /** The times of `days`. Undefined while those are incomplete. */
  ranged?: ServerQuery<JobTimeList>;
  offered: JobTime[];
  /** Oldest first. */
  chosen: string[];
  change(input: Input): void;
}

/** Only what the user has touched. The rest follows from the times. */
interface Input {
  mode?: RunMode;
  days?: DayRange;
  includesDone?: boolean;
  picked?: ReadonlySet<string>;
}

export function useTimeChoice(
  cron: CronRef,
  options: {
    /** Undefined until it is loaded. */
    timeZone?: string;
    preselected: readonly string[];
    mayRunNow: boolean;
  },
): TimeChoice {
  const { timeZone, preselected, mayRunNow } = options;
  const [input, setInput] = useState<Input & { isChanged?: true }>({});
  const recent = useOfferedTimes(cron, {});
  const missing = (recent.data?.items ?? []).filter(isMissing);
  const wanted = preselected.map(Date.parse).sort((a, b) => a - b);
  const needsRange = wanted.some(ms =>
    missing.every(({ time }) => Date.parse(time) !== ms),
  );
  const mode =
    input.mode ?? chooseMode({ needsRange, mayRunNow, count: missing.length });
  const [first = '', last = ''] = [wanted[0], wanted.at(-1)].map(ms =>
    ms === undefined ? '' : toDay(ms, timeZone ?? 'UTC'),
  );
  const { from, until } = input.days ?? {
    from: first,
    until: last === first ? '' : last,
  };
  const range = useMemo(
    () => (timeZone ? toTimeRange({ from, until }, timeZone) : undefined),
    [from, until, timeZone],
  );
  const ranged = useOfferedTimes(cron, mode === 'range' ? range : undefined);
  const listed = mode === 'missing' ? missing : (ranged.data?.items ?? []);
  const isWanted = ({ time }: JobTime) => wanted.includes(Date.parse(time));
  // To select a day that is done is to ask for it.
  const includesDone =
    input.includesDone ??
    (!input.isChanged &&
      listed.some(each => each.state === 'Succeeded' && isWanted(each)));
  const offered = listed.filter(
    ({ state }) =>
      state !== 'Running' && (includesDone || state !== 'Succeeded'),
  );
  const { picked } = input;
  const chosen = picked
    ? offered.filter(({ time }) => picked.has(time))
    : offered
        .filter(each => input.isChanged || !wanted.length || isWanted(each))
        .slice(0, MAX_TIMES);
  return {
    mode,
    missingCount: missing.length,
    days: { from, until },
    includesDone,
    recent,
    ranged: range && ranged,
    offered,
    chosen: chosen.map(({ time }) => time),
    // Another list begins with all of its times selected.
    change: change =>
      setInput(
        change.picked
          ? { ...input, ...change }
          : { ...input, picked: undefined, isChanged: true, ...change },
      ),
  };
}

function chooseMode(facts: {
  needsRange: boolean;
  mayRunNow: boolean;
  count: number;
}): RunMode {
  if (facts.needsRange) return 'range';
  if (facts.count > 0) return 'missing';
  return facts.mayRunNow ? 'now' : 'range';
}
