import { makeStyles } from '@material-ui/core/styles';
import type { DecidedGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RowFacts } from '../list/RowFacts';
import { findNeededIds } from '../list/rowIds';
import { DividedList } from '../shared/components/DividedList';
import { useLinks } from '../shared/hooks/useLinks';
import { useDecidedGates } from './useGates';
import {
  updateFilters,
  hasActiveFilters,
  type ListFilters,
} from '../list/listFilters';
import { Await } from '../shared/components/Await';
import { ControlBar } from '../shared/components/ControlBar';
import { EmptyState } from '../shared/components/EmptyState';
import { Pager } from '../shared/components/Pager';
import { GateStateLabel, StateLabel } from '../shared/components/PhaseLabel';
import { FacetFilters } from '../list/FacetFilters';
import { RefText } from '../shared/components/RefText';
import { ListRow, ListSkeleton } from '../list/ListRow';
import { RelativeTime } from '../shared/components/Times';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useText } from '../shared/hooks/useText';
import { formatAnswers } from '../gate/decision/suppliedAnswers';
import { toHeadline } from '../shared/format/headline';

const FILTERS = ['pipeline', 'namespace', 'cluster'] as const;

/** What the included and generated pipelines call their only gate. */
const GENERIC_GATE_NAMES = ['gate', 'suspend-gate'];

const useStyles = makeStyles({ field: { flex: '1 1 140px', maxWidth: 220 } });

function DecidedRow({ gate, id }: { gate: DecidedGate; id?: string }) {
  const t = useText();
  const { attempt, nodeId, target, gateName, nothingProposed, answers } = gate;
  const by = t(gate.isBypassed ? 'approvals.rejectedBy' : 'approvals.by', {
    people: gate.by.join(', '),
  });
  return (
    <ListRow
      title={gate.objective}
      to={useLinks().workload(gate, 'gate', { attempt, gate: nodeId })}
      end={
        nothingProposed ? (
          <StateLabel
            run={{ state: 'Completed', standing: 'NothingFound', target }}
          />
        ) : (
          <GateStateLabel state={gate.isBypassed ? 'Bypassed' : gate.outcome} />
        )
      }
    >
      <RowFacts
        target={target}
        items={[
          gateName &&
            !GENERIC_GATE_NAMES.includes(gateName) &&
            t('workload.banner.gate', { gate: gateName }),
          answers && <strong>{toHeadline(formatAnswers(t, answers))}</strong>,
          !nothingProposed && gate.by.length > 0 && <RefText text={by} />,
          <RelativeTime at={gate.at} />,
          id,
        ]}
      />
    </ListRow>
  );
}

/** Closed gates, newest first. */
export const DecidedGates = (props: {
  filters: ListFilters;
  onChange(filters: ListFilters): void;
}) => {
  const { filters, onChange } = props;
  const t = useText();
  const classes = useStyles();

  const change = (changes: Partial<ListFilters>) =>
    onChange(updateFilters(filters, changes));
  const query = useDecidedGates(filters);
  const getId = findNeededIds(query.data?.items ?? []);
  const pagination = useCursorPagination(filters, onChange);
  return (
    <>
      <ControlBar role="search">
        <FacetFilters
          names={FILTERS}
          className={classes.field}
          filters={{ ...filters, archived: true }}
          onChange={change}
        />
      </ControlBar>
      <Await
        query={query}
        errorTitle={t('approvals.failed')}
        skeleton={<ListSkeleton />}
      >
        {({ items: gates, nextCursor }) =>
          gates.length === 0 && !nextCursor ? (
            <EmptyState
              title={t(
                hasActiveFilters(filters)
                  ? 'list.noMatch.title'
                  : 'approvals.noneDecided',
              )}
              text={t('approvals.noneText')}
            />
          ) : (
            <>
              <DividedList inset aria-label={t('approvals.view.decided')}>
                {gates.map(gate => (
                  <DecidedRow
                    key={`${gate.at}/${gate.nodeId}`}
                    gate={gate}
                    id={getId(gate)}
                  />
                ))}
              </DividedList>
              <Pager pagination={pagination} next={nextCursor} />
            </>
          )
        }
      </Await>
    </>
  );
};
