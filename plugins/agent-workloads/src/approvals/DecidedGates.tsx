import { makeStyles } from '@material-ui/core/styles';
import type { DecidedGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../shared/hooks/useLinks';
import { useDecidedGates } from './useGates';
import { changed, isNarrowed, type ListFilters } from '../list/listFilters';
import { Await } from '../shared/components/Await';
import { ControlBar } from '../shared/components/ControlBar';
import { Nothing } from '../shared/components/Nothing';
import { Pager } from '../shared/components/Pager';
import { GateStateLabel } from '../shared/components/PhaseLabel';
import { PickedFields } from '../list/PickedFields';
import { TargetName } from '../list/TargetName';
import { RefText } from '../shared/components/RefText';
import { ListRow, ListSkeleton, useListStyles } from '../list/ListRow';
import { Moment } from '../shared/components/Times';
import { useCursorTrail } from '../shared/hooks/useCursorTrail';
import { useText } from '../shared/hooks/useText';

const FILTERS = ['pipeline', 'namespace', 'cluster'] as const;

const useStyles = makeStyles({ field: { flex: '1 1 140px', maxWidth: 220 } });

function DecidedRow({ gate }: { gate: DecidedGate }) {
  const t = useText();
  const by = t('approvals.by', { people: gate.by.join(', ') });
  return (
    <ListRow
      title={gate.objective}
      to={useLinks().workload(gate, 'gate', { attempt: gate.attempt })}
      end={<GateStateLabel state={gate.outcome} />}
    >
      <div className={useListStyles().quiet}>
        <TargetName of={gate} />
        {gate.name} · {gate.by.length > 0 && <RefText text={`${by} · `} />}
        <Moment at={gate.at} />
      </div>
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
  const { list, inset } = useListStyles();
  const change = (what: Partial<ListFilters>) =>
    onChange(changed(filters, what));
  const query = useDecidedGates(filters);
  const trail = useCursorTrail(filters, onChange);
  return (
    <>
      <ControlBar role="search">
        <PickedFields
          names={FILTERS}
          className={classes.field}
          filters={{ ...filters, archived: true }}
          onChange={change}
        />
      </ControlBar>
      <Await
        query={query}
        failed={t('approvals.failed')}
        skeleton={<ListSkeleton />}
      >
        {({ items: gates, nextCursor }) =>
          gates.length === 0 && !nextCursor ? (
            <Nothing
              title={t(
                isNarrowed(filters)
                  ? 'list.noMatch.title'
                  : 'approvals.noneDecided',
              )}
              text={t('approvals.noneText')}
            />
          ) : (
            <>
              <ul
                className={`${list} ${inset}`}
                aria-label={t('approvals.view.decided')}
              >
                {gates.map(gate => (
                  <DecidedRow key={`${gate.at}/${gate.nodeId}`} gate={gate} />
                ))}
              </ul>
              <Pager trail={trail} next={nextCursor} />
            </>
          )
        }
      </Await>
    </>
  );
};
