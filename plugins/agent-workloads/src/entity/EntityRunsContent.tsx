import { useEntity } from '@backstage/plugin-catalog-react';
import Box from '@material-ui/core/Box';
import { makeStyles } from '@material-ui/core/styles';
import { Await } from '../shared/components/Await';
import { ButtonLink } from '../shared/components/ButtonLink';
import { LaunchLink } from '../shared/components/LaunchLink';
import { Nothing } from '../shared/components/Nothing';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { WorkloadTable, WorkloadTableSkeleton } from '../list/WorkloadTable';
import { Readable } from '../shared/components/Readable';
import { useLinks } from '../shared/hooks/useLinks';
import { launchQuery, placeOfEntity } from './entityPlace';
import { useChangeLink } from './useChangeLink';
import { useEntityRuns } from './useEntityRuns';

/** The list of all workloads has the rest. */
const SHOWN = 50;

const useStyles = makeStyles(theme => ({
  body: { marginTop: theme.spacing(1.5) },
  note: {
    color: theme.palette.text.secondary,
    padding: theme.spacing(1.5, 2),
  },
}));

/** The agent workloads of the page's entity. */
export const EntityRunsContent = () => {
  const t = useText();
  const classes = useStyles();
  const { entity } = useEntity();
  const links = useLinks();
  const query = useEntityRuns(entity, SHOWN);
  const place = placeOfEntity(entity);
  const change = useChangeLink(entity);
  const launch = (
    <Box display="flex" flexWrap="wrap" gridGap={8}>
      {change && (
        <ButtonLink to={change} variant="outlined" color="primary">
          {t('entity.change')}
        </ButtonLink>
      )}
      <LaunchLink to={links.launch(launchQuery(place))} place={place} />
    </Box>
  );
  return (
    <Readable>
      <Section flush title={t('entity.title')} aside={launch}>
        <div className={classes.body}>
          <Await
            query={query}
            failed={t('list.failed')}
            skeleton={<WorkloadTableSkeleton />}
          >
            {({ runs, total }) =>
              runs.length === 0 ? (
                <Nothing
                  title={t('list.empty.title')}
                  text={t('entity.empty')}
                />
              ) : (
                <>
                  <WorkloadTable workloads={runs} links={links} />
                  {total > runs.length && runs.length === SHOWN && (
                    <div className={classes.note}>
                      {t('entity.newest', { max: String(SHOWN) })}
                    </div>
                  )}
                </>
              )
            }
          </Await>
        </div>
      </Section>
    </Readable>
  );
};
