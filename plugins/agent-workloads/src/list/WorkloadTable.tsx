import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';

import TableSortLabel from '@material-ui/core/TableSortLabel';
import TimerIcon from '@material-ui/icons/TimerOutlined';
import { type Column, DataTable } from '../shared/components/DataTable';
import { EntityLink } from '../shared/components/EntityLink';
import { Muted } from '../shared/components/Muted';
import { ProgressBar } from '../shared/components/ProgressBar';
import { RelativeTime, Elapsed } from '../shared/components/Times';
import { useIsNarrow } from '../shared/hooks/useIsNarrow';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { DEFAULT_SORT, type ListSort, toggleSort } from './listFilters';
import { RowCheckbox, type Selection } from '../shared/components/RowCheckbox';
import { type BatchCounts, BatchStates, findBatch } from './BatchStates';
import { isFolded } from './CronRuns';
import { DurationBar, findLongestDuration } from './DurationBar';
import { findOtherOwners } from './findOtherOwners';
import { findRowValues } from './findRowValues';
import { formatLauncher } from './formatLauncher';
import { RowFacts } from './RowFacts';
import { findNeededIds } from './rowIds';
import { RowLines } from './RowLines';
import { RunLines } from './RunLines';
import { RunList, getRunKey } from './RunList';
import { RunState, RunProblem } from './RunState';
import { formatPipeline, getTitleInJob } from './runTitle';

/** The server's sort key for each column. */
const SORT_KEYS = {
  workload: 'name',
  state: 'state',
  owner: 'owner',
  launched: 'began',
} as const;

const ICON_STYLE = { fontSize: 14, marginRight: 4, verticalAlign: -2 };

/** One page of workloads. */
export const WorkloadTable = (props: {
  workloads: readonly WorkloadSummary[];
  /** Without it, people can't choose workloads. */
  selection?: Selection;
  /** If set, each batch is shown as a single row. */
  batches?: BatchCounts;
  hidesPipeline?: boolean;
  hidesLauncher?: boolean;
  /** Shows each duration as a bar, for the runs of one job or pipeline. */
  comparesDurations?: boolean;
  /** The text that found the workloads. */
  search?: string;
  sort?: ListSort;
  /** Without it, people can't change the order. */
  onSort?(sort: ListSort): void;
}) => {
  const { workloads, batches, sort = DEFAULT_SORT, onSort, selection } = props;
  const t = useText();
  const links = useLinks();
  const longest = props.comparesDurations
    ? findLongestDuration(workloads)
    : undefined;
  if (useIsNarrow())
    return (
      <RunList
        runs={workloads}
        batches={batches}
        search={props.search}
        hidesLauncher={props.hidesLauncher}
        longest={longest}
        inset
      />
    );

  const isSingle = (run: WorkloadSummary) => !findBatch(run, batches);
  // Stopping or deleting a folded row would reach only its newest run.
  const isChoosable = (run: WorkloadSummary) => isSingle(run) && !isFolded(run);
  const valuesByRun = findRowValues(workloads, props.search);
  const getId = findNeededIds(workloads, valuesByRun);
  const getOwner = findOtherOwners(workloads);
  const getHint = ({ wait, blocked, message }: WorkloadSummary) => {
    if (wait?.state === 'Paused') return t('list.wait.paused');
    return blocked || wait ? undefined : message;
  };
  const heading = (name: keyof typeof SORT_KEYS) => {
    const key = SORT_KEYS[name];
    const title = t(`list.column.${name}`);
    if (!onSort) return { title };
    const active = sort.replace('-', '') === key;
    const direction = active && sort.startsWith('-') ? 'desc' : 'asc';
    return {
      sortDirection: active && direction,
      title: (
        <TableSortLabel
          active={active}
          direction={direction}
          title={key === 'name' ? t('list.sortById') : undefined}
          onClick={() => onSort(toggleSort(key, sort))}
        >
          {title}
        </TableSortLabel>
      ),
    } as const;
  };
  const ownerColumn: Column<WorkloadSummary> = {
    ...heading('owner'),
    width: '12%',
    render: ({ owner }) => <EntityLink entityRef={owner} />,
  };
  const showsOwner = sort.endsWith('owner');
  const columns: Array<Column<WorkloadSummary>> = [
    {
      ...heading('workload'),
      render: run => {
        const batch = findBatch(run, batches);
        const owner = !showsOwner && getOwner(run);
        const title = props.hidesPipeline ? getTitleInJob(run) : undefined;
        return batch ? (
          <RowLines
            title={run.objective}
            to={links.batch(batch.id)}
            facts={
              <RowFacts items={[t('batch.row', { count: batch.total })]} />
            }
          />
        ) : (
          <RunLines
            run={run}
            title={title}
            values={valuesByRun.get(run)}
            facts={[
              !props.hidesPipeline && formatPipeline(run),
              !props.hidesLauncher && formatLauncher(t, run),
              run.attempt > 1 &&
                t('list.attempt', { attempt: String(run.attempt) }),
              owner &&
                t('list.owner', { owner: <EntityLink entityRef={owner} /> }),
              !(title && title === run.external?.workflowName) && getId(run),
            ]}
          />
        );
      },
    },
    {
      ...heading('state'),
      width: 320,
      render: run =>
        !isSingle(run) ? (
          <BatchStates run={run} batches={batches} />
        ) : (
          <div title={getHint(run)}>
            <RunState run={run} links={links} />
            <RunProblem run={run} />
            {run.progress &&
              run.state === 'Running' &&
              !run.blocked &&
              !run.wait && <ProgressBar progress={run.progress} run={run} />}
          </div>
        ),
    },
    ...(showsOwner ? [ownerColumn] : []),
    {
      ...heading('launched'),
      width: longest ? 120 : 152,
      render: ({ startedAt, finishedAt, batch, ...run }) => (
        <>
          <RelativeTime at={run.beganAt} before={finishedAt} short />
          {startedAt && finishedAt && !longest && !(batch && batches) && (
            <Muted as="div">
              <TimerIcon
                titleAccess={t('list.column.duration')}
                style={ICON_STYLE}
              />
              <Elapsed from={startedAt} to={finishedAt} narrow />
            </Muted>
          )}
        </>
      ),
    },
  ];
  if (longest)
    columns.push({
      title: t('list.column.duration'),
      width: '24%',
      render: run => <DurationBar run={run} longest={longest} />,
    });
  if (selection)
    columns.unshift({
      width: 52,
      title: (
        <RowCheckbox
          {...selection}
          label={t('control.chooseAll')}
          ids={workloads.filter(isChoosable).map(({ uid }) => uid)}
        />
      ),
      render: run =>
        isChoosable(run) && (
          <RowCheckbox
            {...selection}
            label={t('control.choose', {
              name: `${run.objective} (${run.name})`,
            })}
            ids={[run.uid]}
          />
        ),
    });
  return (
    <DataTable
      label={t('list.table')}
      columns={columns}
      rows={workloads}
      getKey={getRunKey}
      getDeps={run => [
        t,
        links,
        showsOwner,
        longest,
        getId(run),
        getOwner(run),
        JSON.stringify([...(valuesByRun.get(run) ?? [])]),
        selection?.chosen,
        run.batch && batches,
      ]}
      rowHeight={longest ? 48 : 64}
    />
  );
};
