import { type ReactNode, useCallback, useRef } from 'react';
import { makeStyles, type Theme } from '@material-ui/core/styles';
import TableCell from '@material-ui/core/TableCell';
import TableRow from '@material-ui/core/TableRow';
import TableSortLabel from '@material-ui/core/TableSortLabel';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import Skeleton from '@material-ui/lab/Skeleton';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';
import { type ListSort, sortedBy } from './listFilters';
import { ChoiceCell } from './ChoiceCell';
import { ListFrame } from './ListFrame';
import { RunList } from './RunList';
import { useText } from '../shared/hooks/useText';
import { WorkloadRow } from './WorkloadRow';

/** Column, sort key of the server, and width. The name gets the remaining width. */
const COLUMNS = [
  ['workload', 'name', undefined],
  ['state', 'state', 256],
  ['pipeline', 'pipeline', 168],
  ['owner', 'owner', 160],
  ['launched', 'created', 176],
] as const;

const SKELETON_ROWS = 6;

const useStyles = makeStyles(theme => ({
  list: { padding: theme.spacing(0.5, 2) },
}));

/** The chosen workloads, by uid. */
export type Selection = {
  chosen: ReadonlySet<string>;
  onChoose(uids: ReadonlySet<string>): void;
};

type Sorting = {
  sort?: ListSort;
  /** Without it, people can't change the order. */
  onSort?(sort: ListSort): void;
};

function Frame({
  sort,
  onSort,
  chooseAll,
  children,
}: Sorting & { chooseAll?: ReactNode; children: ReactNode }) {
  const t = useText();
  return (
    <ListFrame
      label={t('list.table')}
      head={
        <>
          {chooseAll}
          {COLUMNS.map(([column, by, width]) => (
            <ColumnHead
              key={column}
              by={by}
              width={width}
              sort={sort}
              onSort={onSort}
            >
              {t(`list.column.${column}`)}
            </ColumnHead>
          ))}
        </>
      }
    >
      {children}
    </ListFrame>
  );
}

function ColumnHead(
  props: Sorting & {
    by: (typeof COLUMNS)[number][1];
    width?: number;
    children: ReactNode;
  },
) {
  const { by, width, sort = '-created', onSort, children } = props;
  if (!onSort) {
    return <TableCell style={{ width }}>{children}</TableCell>;
  }
  const active = sort.replace('-', '') === by;
  const direction = sort.startsWith('-') ? 'desc' : 'asc';
  return (
    <TableCell style={{ width }} sortDirection={active && direction}>
      <TableSortLabel
        active={active}
        direction={active ? direction : 'asc'}
        onClick={() => onSort(sortedBy(by, sort))}
      >
        {children}
      </TableSortLabel>
    </TableCell>
  );
}

/** One page of workloads. On narrow screens it is a list instead of a table. */
export const WorkloadTable = (
  props: Sorting & {
    workloads: readonly WorkloadSummary[];
    links: Links;
    /** Without it, people can't choose workloads. */
    selection?: Selection;
  },
) => {
  const { workloads, links, sort, onSort, selection } = props;
  const t = useText();
  const latest = useRef(selection);
  latest.current = selection;
  // The same function in every render, so that only changed rows render again.
  const choose = useCallback((uid: string, is: boolean) => {
    const chosen = new Set(latest.current?.chosen);
    if (is) chosen.add(uid);
    else chosen.delete(uid);
    latest.current?.onChoose(chosen);
  }, []);
  const classes = useStyles();
  const narrow = useMediaQuery<Theme>(theme => theme.breakpoints.down('sm'));
  if (narrow) {
    return (
      <div className={classes.list}>
        <RunList runs={workloads} links={links} />
      </div>
    );
  }
  return (
    <Frame
      sort={sort}
      onSort={onSort}
      chooseAll={
        selection && (
          <ChoiceCell
            label={t('control.chooseAll')}
            checked={workloads.every(({ uid }) => selection.chosen.has(uid))}
            onChange={all =>
              selection.onChoose(
                new Set(all ? workloads.map(({ uid }) => uid) : []),
              )
            }
          />
        )
      }
    >
      {workloads.map(workload => (
        <WorkloadRow
          key={`${workload.cluster}/${workload.uid}/${workload.attempt}`}
          workload={workload}
          links={links}
          chosen={selection?.chosen.has(workload.uid)}
          onChoose={choose}
        />
      ))}
    </Frame>
  );
};

/** Placeholder for the table while it loads. */
export const WorkloadTableSkeleton = () => (
  <Frame>
    {Array.from({ length: SKELETON_ROWS }, (_, row) => (
      <TableRow key={row} style={{ height: 64 }}>
        {COLUMNS.map(([column]) => (
          <TableCell key={column}>
            <Skeleton width={column === 'workload' ? '80%' : '60%'} />
            {column === 'workload' && <Skeleton width="95%" />}
          </TableCell>
        ))}
      </TableRow>
    ))}
  </Frame>
);
