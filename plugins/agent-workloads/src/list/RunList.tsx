import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DividedList } from '../shared/components/DividedList';
import { RelativeTime } from '../shared/components/Times';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { CronRuns } from './CronRuns';
import { findRowValues } from './findRowValues';
import { formatLauncher } from './formatLauncher';
import { ListRow } from './ListRow';
import { type BatchCounts, BatchStates, findBatch } from './BatchStates';
import { RowFacts } from './RowFacts';
import { findNeededIds } from './rowIds';
import { RunState, RunProblem } from './RunState';
import { ValueFacts } from './ValueFacts';

export const getRunKey = ({ cluster, uid, attempt }: WorkloadSummary): string =>
  `${cluster}/${uid}/${attempt}`;

/** A list of runs for cards and narrow screens. */
export const RunList = ({
  runs,
  batches,
  inset,
}: {
  runs: readonly WorkloadSummary[];
  batches?: BatchCounts;
  inset?: boolean;
}) => {
  const t = useText();
  const links = useLinks();
  const getId = findNeededIds(runs);
  const valuesByRun = findRowValues(runs);
  return (
    <DividedList inset={inset} aria-label={t('list.table')}>
      {runs.map(run => {
        const batch = findBatch(run, batches);
        const values = valuesByRun.get(run);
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
          <ListRow
            key={getRunKey(run)}
            title={run.objective}
            to={links.workload(run)}
            end={<RunState run={run} links={links} />}
          >
            {values && <ValueFacts values={values} />}
            <RowFacts
              target={run.target}
              items={[
                formatLauncher(t, run),
                getId(run),
                <RelativeTime at={run.createdAt} short />,
              ]}
            />
            <CronRuns run={run} />
            <RunProblem run={run} />
          </ListRow>
        );
      })}
    </DividedList>
  );
};
