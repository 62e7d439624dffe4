import { type KeyboardEvent, useRef, useState } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { findNeededIds } from '../list/rowIds';
import { DividedList } from '../shared/components/DividedList';
import { Muted } from '../shared/components/Muted';
import { ApprovalRow } from './ApprovalRow';
import { Await } from '../shared/components/Await';
import { BulkDecision } from './BulkDecision';
import { ListFilterBar } from '../list/ListFilterBar';
import { handleListKeyDown } from './listKeys';
import { NoMatches } from '../list/NoMatches';
import { EmptyState } from '../shared/components/EmptyState';
import { Pager } from '../shared/components/Pager';
import { ListSkeleton } from '../list/ListRow';
import { useText } from '../shared/hooks/useText';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import type { ChosenGate } from './approvable';
import { hasActiveFilters, type ListFilters } from '../list/listFilters';
import { isEqual } from '../shared/isEqual';
import { type InboxRow, toInboxRows } from './inboxRows';
import { useInbox } from './useInbox';

const useStyles = makeStyles(theme => ({
  keys: {
    margin: 0,
    padding: theme.spacing(1, 2, 0),

    // Phones have no such keys.
    '@media (hover: none)': { display: 'none' },
    [theme.breakpoints.down('xs')]: { display: 'none' },
  },
}));

/** The gates that wait for the user or for others, with filters. */
export const WaitingGates = (props: {
  forMe: boolean;

  filters: ListFilters;
  onChange(filters: ListFilters): void;
}) => {
  const { forMe, filters, onChange } = props;
  const query = useInbox(filters, forMe);
  const t = useText();
  const classes = useStyles();

  const pagination = useCursorPagination(filters, onChange);
  const containerRef = useRef<HTMLDivElement>(null);
  const [chosen, setChosen] = useState<
    ReadonlyMap<string, ChosenGate & Pick<InboxRow, 'dossier'>>
  >(new Map());
  const [showsKeys, setShowsKeys] = useState(false);
  const rows = query.data ? toInboxRows(query.data, forMe, filters.text) : [];
  const getId = findNeededIds(query.data?.items ?? []);
  // A selection covers only what the row showed when the user made it.
  const findChosen = ({ key, dossier }: InboxRow) =>
    isEqual(chosen.get(key)?.dossier, dossier) ? chosen.get(key) : undefined;
  const choose = ({ key, dossier }: InboxRow, gate: ChosenGate | undefined) =>
    setChosen(before => {
      const after = new Map(before);
      if (gate) after.set(key, { ...gate, dossier });
      else after.delete(key);
      return after;
    });
  const find = (selector: string) =>
    containerRef.current?.querySelector<HTMLElement>(selector);
  const handleKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === '?') setShowsKeys(!showsKeys);
    // The shortcut only focuses the button, so that a stray key press can't
    // decide.
    else if (event.key === 'a' || event.key === 'r') {
      find(`[aria-keyshortcuts=${event.key}]`)?.focus();
    } else handleListKeyDown(event);
  };
  return (
    <div ref={containerRef}>
      <ListFilterBar onlyWaiting filters={filters} onChange={onChange} />
      <BulkDecision
        // A gate that ended meanwhile is no longer on the page.
        gates={rows.flatMap(row => findChosen(row) ?? [])}
        onDone={decided => {
          const isLeft = ({ workload, gate }: ChosenGate) =>
            !decided.some(
              one =>
                one.workload.uid === workload.uid &&
                one.gate.nodeId === gate.nodeId,
            );
          setChosen(
            before => new Map([...before].filter(([, gate]) => isLeft(gate))),
          );
          find('ul')?.focus({ preventScroll: true });
        }}
      />
      <Await
        query={query}
        errorTitle={t('list.failed')}
        skeleton={<ListSkeleton />}
      >
        {({ total, waitingGates = total, nextCursor }) =>
          total === 0 ? (
            <NoGates {...props} />
          ) : (
            <>
              <Muted as="p" className={classes.keys} role="status">
                {t(showsKeys ? 'approvals.keys' : 'approvals.keysHint')}
              </Muted>
              <div role="presentation" onKeyDown={handleKeyDown}>
                <DividedList
                  inset
                  aria-label={t('approvals.title')}
                  tabIndex={-1}
                >
                  {rows.map(row => (
                    <ApprovalRow
                      key={row.key}
                      row={row}
                      id={getId(row.workload)}
                      isChosen={findChosen(row) !== undefined}
                      onChoose={forMe ? one => choose(row, one) : undefined}
                    />
                  ))}
                </DividedList>
              </div>
              {rows.length === 0 && (
                <EmptyState
                  title={t('approvals.emptyPage')}
                  text={t('approvals.emptyPageText')}
                />
              )}
              <Pager
                total={t('approvals.total', { count: waitingGates })}
                pagination={pagination}
                next={nextCursor}
              />
            </>
          )
        }
      </Await>
    </div>
  );
};

function NoGates(props: Parameters<typeof WaitingGates>[0]) {
  const t = useText();
  if (hasActiveFilters(props.filters)) return <NoMatches {...props} />;
  return (
    <EmptyState
      title={t(props.forMe ? 'approvals.noneForMe' : 'approvals.noneForOthers')}
      text={t('approvals.noneText')}
    />
  );
}
