import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { useLinks } from '../shared/hooks/useLinks';
import { useDecidedGates } from './useGates';
import { changed, isNarrowed, type ListFilters } from '../list/listFilters';
import { Await } from '../shared/components/Await';
import { ControlBar } from '../shared/components/ControlBar';
import { Nothing } from '../shared/components/Nothing';
import { Pager } from '../shared/components/Pager';
import { GateStateLabel } from '../shared/components/PhaseLabel';
import { PickedFields } from '../list/PickedFields';
import { RefText } from '../shared/components/RefText';
import { RunSkeleton } from '../shared/components/RunSkeleton';
import { Moment } from '../shared/components/Times';
import { useCursorTrail } from '../shared/hooks/useCursorTrail';
import { useText } from '../shared/hooks/useText';

const FILTERS = ['pipeline', 'namespace', 'cluster'] as const;

const useStyles = makeStyles(theme => ({
  field: { flex: '1 1 140px', maxWidth: 220 },
  list: { listStyle: 'none', margin: 0, padding: theme.spacing(0, 2) },
  gate: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'flex-start',
    gap: theme.spacing(0.5, 1.5),
    padding: theme.spacing(1.25, 0),
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  words: { flex: '1 1 240px', minWidth: 0, overflowWrap: 'anywhere' },
  name: { fontWeight: 600 },
  quiet: { color: theme.palette.text.secondary },
}));

/** The last gates that ended, page by page. */
export const DecidedGates = (props: {
  filters: ListFilters;
  onChange(filters: ListFilters): void;
}) => {
  const { filters, onChange } = props;
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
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
        skeleton={<RunSkeleton />}
      >
        {({ items: gates, nextCursor }) =>
          gates.length === 0 && !nextCursor ? (
            <Nothing
              title={t(
                isNarrowed(filters)
                  ? 'approvals.noMatch'
                  : 'approvals.noneDecided',
              )}
              text={t('approvals.noneText')}
            />
          ) : (
            <>
              <ul
                className={classes.list}
                aria-label={t('approvals.view.decided')}
              >
                {gates.map(gate => (
                  <li
                    key={`${gate.at}/${gate.nodeId}`}
                    className={classes.gate}
                  >
                    <div className={classes.words}>
                      <Link
                        to={links.workload(gate, 'gate', {
                          attempt: gate.attempt,
                        })}
                        className={classes.name}
                      >
                        {gate.name}
                      </Link>{' '}
                      {gate.objective}
                      <div className={classes.quiet}>
                        {gate.by.length > 0 && (
                          <RefText
                            text={t('approvals.by', {
                              people: gate.by.join(', '),
                            })}
                          />
                        )}{' '}
                        <Moment at={gate.at} />
                      </div>
                    </div>
                    <GateStateLabel state={gate.outcome} />
                  </li>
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
