import { useCallback, useRef } from 'react';
import type { Theme } from '@material-ui/core/styles';
import TableCell from '@material-ui/core/TableCell';
import TableSortLabel from '@material-ui/core/TableSortLabel';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';
import { type ListSort, sortedBy } from './listFilters';
import { ChoiceCell } from './ChoiceCell';
import { ListFrame } from './ListFrame';
import { useListStyles } from './ListRow';
import { RunList } from './RunList';
import { useText } from '../shared/hooks/useText';
import { WorkloadRow } from './WorkloadRow';

/** Column, sort key of the server, and width. The name gets the remaining width. */
const COLUMNS = [
  ['workload', 'name', undefined],
  ['state', 'state', 312],
  ['pipeline', 'pipeline', '14%'],
  ['owner', 'owner', '12%'],
  ['launched', 'created', 144],
] as const;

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

function ColumnHead(props: Sorting & { column: (typeof COLUMNS)[number] }) {
  const { column, sort = '-created', onSort } = props;
  const [name, by, width] = column;
  const t = useText();
  const label = t(`list.column.${name}`);
  if (!onSort) {
    return <TableCell style={{ width }}>{label}</TableCell>;
  }
  const active = sort.replace('-', '') === by;
  const direction = sort.startsWith('-') ? 'desc' : 'asc';
  return (
    <TableCell style={{ width }} sortDirection={active && direction}>
      <TableSortLabel
        active={active}
        direction={active ? direction : 'asc'}
        title={by === 'name' ? t('list.sortById') : undefined}
        onClick={() => onSort(sortedBy(by, sort))}
      >
        {label}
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
  const classes = useListStyles();
  const narrow = useMediaQuery<Theme>(theme => theme.breakpoints.down('sm'));
  if (narrow) {
    return (
      <div className={classes.inset}>
        <RunList runs={workloads} links={links} />
      </div>
    );
  }
  return (
    <ListFrame
      label={t('list.table')}
      head={
        <>
          {selection && (
            <ChoiceCell
              label={t('control.chooseAll')}
              checked={workloads.every(({ uid }) => selection.chosen.has(uid))}
              onChange={all =>
                selection.onChoose(
                  new Set(all ? workloads.map(({ uid }) => uid) : []),
                )
              }
            />
          )}
          {COLUMNS.map(column => (
            <ColumnHead key={column[0]} {...{ column, sort, onSort }} />
          ))}
        </>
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
    </ListFrame>
  );
};

export { ListSkeleton as WorkloadTableSkeleton } from './ListRow';
