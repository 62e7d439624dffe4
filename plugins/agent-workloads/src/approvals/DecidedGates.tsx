import { useCallback } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import {
  type DecidedGate,
  isRequestId,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findRowValues } from '../list/findRowValues';
import { NoMatches } from '../list/NoMatches';
import { type RowRun, RunLines } from '../list/RunLines';
import { RowFacts } from '../list/RowFacts';
import { findNeededIds } from '../list/rowIds';
import { DividedList } from '../shared/components/DividedList';
import { useLinks } from '../shared/hooks/useLinks';
import { useDecidedGates } from './useGates';
import {
  updateFilters,
  hasActiveFilters,
  type ListFilters,
  OUTCOMES,
} from '../list/listFilters';
import { Await } from '../shared/components/Await';
import { ControlBar } from '../shared/components/ControlBar';
import { EmptyState } from '../shared/components/EmptyState';
import { Pager } from '../shared/components/Pager';
import { PeoplePicker } from '../shared/components/PeoplePicker';
import { GateStateLabel } from '../shared/components/PhaseLabel';
import { ValuePicker } from '../shared/components/ValuePicker';
import { FacetFilters } from '../list/FacetFilters';
import { SearchField } from '../shared/components/SearchField';
import { RefText } from '../shared/components/RefText';
import { ListRowFrame, ListSkeleton } from '../list/ListRow';
import { RelativeTime } from '../shared/components/Times';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useText } from '../shared/hooks/useText';
import { formatAnswers } from '../gate/decision/suppliedAnswers';
import { formatGateLabel } from '../gate/gates';
import { toHeadline } from '../shared/format/headline';

type Props = {
  filters: ListFilters;
  onChange(filters: ListFilters, how?: { replace: boolean }): void;
};

const USERS = [{ kind: 'User' }];
const FILTERS = ['pipeline', 'namespace', 'cluster'] as const;

/** What the included and generated pipelines call their only gate. */
const GENERIC_GATE_NAMES = ['gate', 'suspend-gate'];

const useStyles = makeStyles({
  search: { flex: '1 1 240px', maxWidth: 480, '& > *': { width: '100%' } },
  field: { flex: '1 1 140px', maxWidth: 220 },
  person: { flex: '1 1 200px', maxWidth: 280 },
});

/** The rows of the list of runs, with each gate's outcome in place of the run's state. */
function Decisions(props: { gates: readonly DecidedGate[]; search: string }) {
  const { search } = props;
  const gates = props.gates.map(withGateValues);
  const t = useText();
  const links = useLinks();
  const values = findRowValues(
    gates.flatMap(({ run }) => run ?? []),
    search,
  );
  const getId = findNeededIds(gates.map(toRowRun), values);
  return (
    <DividedList inset aria-label={t('approvals.view.decided')}>
      {gates.map(gate => {
        const { run, attempt, nodeId, requester, answers } = gate;
        const state = gate.standing ?? gate.outcome;
        const hasOtherAttempts =
          attempt > 1 ||
          (state === 'SentBack' && !isRequestId(gate.name)) ||
          gates.some(
            other =>
              other.uid === gate.uid &&
              other.name === gate.name &&
              other.attempt > 1,
          );
        const decided =
          state === 'Revoked' ? 'approvals.approvedBy' : 'approvals.by';
        const by = t(gate.isBypassed ? 'approvals.rejectedBy' : decided, {
          people: gate.by.join(', '),
        });
        return (
          <ListRowFrame
            key={[gate.uid, attempt, nodeId, gate.at].join('/')}
            end={<GateStateLabel state={state} />}
          >
            <RunLines
              run={toRowRun(gate)}
              to={links.workload(gate, 'gate', { attempt, gate: nodeId })}
              values={run && values.get(run)}
              facts={[
                formatGateName(t, gate),
                hasOtherAttempts &&
                  t('approvals.attempt', { attempt: String(attempt) }),
                requester && (
                  <RefText
                    text={t('approvals.requestedBy', { person: requester })}
                  />
                ),
                getId(toRowRun(gate)),
              ]}
              note={
                <RowFacts
                  items={[
                    answers && (
                      <strong>{toHeadline(formatAnswers(t, answers))}</strong>
                    ),
                    state !== 'NothingProposed' && gate.by.length > 0 && (
                      <RefText text={by} />
                    ),
                    <RelativeTime at={gate.at} short />,
                  ]}
                />
              }
            />
          </ListRowFrame>
        );
      })}
    </DividedList>
  );
}

/** The values of a gate come first, and override those of its run. */
function withGateValues(gate: DecidedGate): DecidedGate {
  const { run, parameters: own } = gate;
  if (!run || !own) return gate;
  const inherited = run.parameters?.filter(({ name }) =>
    own.every(each => each.name !== name),
  );
  return { ...gate, run: { ...run, parameters: own.concat(inherited ?? []) } };
}

/** A decision can outlive its run. */
function toRowRun(gate: DecidedGate): RowRun {
  return gate.run ?? { ...gate, pipeline: undefined, standing: undefined };
}

function formatGateName(
  t: ReturnType<typeof useText>,
  { gateName: name, beforeStart }: DecidedGate,
): string | undefined {
  if (!name || GENERIC_GATE_NAMES.includes(name)) return undefined;
  return formatGateLabel(t, { name, beforeStart });
}

/** Closed gates, newest first. */
export const DecidedGates = (props: Props) => {
  const { filters, onChange } = props;
  const t = useText();
  const classes = useStyles();

  const change = (changes: Partial<ListFilters>) =>
    onChange(updateFilters(filters, changes));
  const query = useDecidedGates(filters);
  const setText = useCallback(
    (text: string) =>
      onChange(updateFilters(filters, { text }), { replace: true }),
    [filters, onChange],
  );
  const pagination = useCursorPagination(filters, onChange);
  return (
    <>
      <ControlBar role="search">
        <div className={classes.search}>
          <SearchField
            label={t('list.filter.text')}
            value={filters.text}
            onChange={setText}
          />
        </div>
        <ValuePicker
          className={classes.field}
          label={t('approvals.filter.outcome')}
          value={filters.outcome}
          options={OUTCOMES.map(value => ({
            value,
            label: t(`common.gateState.${value}`),
          }))}
          onChange={value =>
            change({ outcome: OUTCOMES.find(each => each === value) })
          }
        />
        <div className={classes.person}>
          <PeoplePicker
            label={t('approvals.filter.by')}
            filter={USERS}
            value={filters.by ? [filters.by] : []}
            onChange={refs => change({ by: refs.at(-1) })}
          />
        </div>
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
        {({ items: gates, nextCursor }) => (
          <>
            {gates.length > 0 ? (
              <Decisions gates={gates} search={filters.text} />
            ) : (
              <NoDecisions {...props} hasOlder={Boolean(nextCursor)} />
            )}
            <Pager pagination={pagination} next={nextCursor} />
          </>
        )}
      </Await>
    </>
  );
};

function NoDecisions(props: Props & { hasOlder: boolean }) {
  const t = useText();
  if (props.hasOlder)
    return (
      <EmptyState
        title={t('approvals.noneRecent')}
        text={t('approvals.noneRecentText')}
      />
    );
  if (hasActiveFilters(props.filters)) return <NoMatches {...props} />;
  return (
    <EmptyState
      title={t('approvals.noneDecided')}
      text={t('approvals.noneText')}
    />
  );
}
