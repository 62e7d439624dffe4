import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DividedList } from '../shared/components/DividedList';
import { RelativeTime } from '../shared/components/Times';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { DurationBar } from './DurationBar';
import { findRowValues } from './findRowValues';
import { formatLauncher } from './formatLauncher';
import { ListRow, ListRowFrame } from './ListRow';
import { type BatchCounts, BatchStates, findBatch } from './BatchStates';
import { RowFacts } from './RowFacts';
import { findNeededIds } from './rowIds';
import { RunLines } from './RunLines';
import { RunState, RunProblem } from './RunState';

export const getRunKey = ({ cluster, uid, attempt }: WorkloadSummary): string =>
  `${cluster}/${uid}/${attempt}`;

/** A list of runs for cards and narrow screens. */
export const RunList = ({
  runs,
  batches,
  inset,
  search,
  hidesLauncher,
  longest,
}: {
  runs: readonly WorkloadSummary[];
  batches?: BatchCounts;
  inset?: boolean;
  /** The text that found the runs. */
  search?: string;
  hidesLauncher?: boolean;
  /** If set, each run has a bar for its duration, which is full at these milliseconds. */
  longest?: number;
}) => {
  const t = useText();
  const links = useLinks();
  const valuesByRun = findRowValues(runs, search);
  const getId = findNeededIds(runs, valuesByRun);
  return (
    <DividedList inset={inset} aria-label={t('list.table')}>
      {runs.map(run => {
        const batch = findBatch(run, batches);
        return batch ? (
          <ListRow
            key={batch.id}
            title={run.objective}
            to={links.batch(batch.id)}
            end={<BatchStates run={run} batches={batches} />}
          >
            <RowFacts items={[t('batch.row', { count: batch.total })]} />
          </ListRow>
        ) : (
          <ListRowFrame
            key={getRunKey(run)}
            end={<RunState run={run} links={links} />}
            footer={longest && <DurationBar run={run} longest={longest} />}
          >
            <RunLines
              run={run}
              values={valuesByRun.get(run)}
              facts={[
                <RelativeTime at={run.beganAt} short />,
                !hidesLauncher && formatLauncher(t, run),
                getId(run),
              ]}
              note={<RunProblem run={run} />}
            />
          </ListRowFrame>
        );
      })}
    </DividedList>
  );
};
