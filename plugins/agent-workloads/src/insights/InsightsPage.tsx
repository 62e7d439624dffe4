import Box from '@material-ui/core/Box';
import IconButton from '@material-ui/core/IconButton';
import Typography from '@material-ui/core/Typography';
import ChevronLeft from '@material-ui/icons/ChevronLeft';
import ChevronRight from '@material-ui/icons/ChevronRight';
import Alert from '@material-ui/lab/Alert';
import type { Insights } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ListTitle } from '../list/ListTitle';
import { useWaitingCount } from '../list/useWorkloads';
import { Await } from '../shared/components/Await';
import { EntityLink } from '../shared/components/EntityLink';
import { GapNotice } from '../shared/components/GapNotice';
import { Nothing } from '../shared/components/Nothing';
import { PageContent } from '../shared/components/PageContent';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { FigureTable } from './FigureTable';
import { useFigures } from './useFigures';
import { useInsights } from './useInsights';
import { WeekSummary } from './WeekSummary';

/** What agents did in a week, what it cost, and how people decided. */
export const InsightsPage = () => {
  const t = useText();
  const { formatDay } = useFigures();
  const [param = '', setParam] = useSearchParam('weeksAgo');
  const weeksAgo = /^\d{1,3}$/.test(param) ? Number(param) : 0;
  const show = (weeks: number) => setParam(weeks ? String(weeks) : undefined);
  const query = useInsights(weeksAgo);
  const { data } = query;
  return (
    <PageContent>
      <ListTitle page="insights" waiting={useWaitingCount()} />
      <Box display="flex" alignItems="center" mb={1}>
        <IconButton
          aria-label={t('insights.earlier')}
          disabled={Boolean(data?.prunedBefore)}
          onClick={() => show(weeksAgo + 1)}
        >
          <ChevronLeft />
        </IconButton>
        <IconButton
          aria-label={t('insights.later')}
          disabled={weeksAgo === 0}
          onClick={() => show(weeksAgo - 1)}
        >
          <ChevronRight />
        </IconButton>
        <Typography variant="subtitle1" component="p" aria-live="polite">
          {data && `${formatDay(data.from)} – ${formatDay(data.to)}`}
        </Typography>
      </Box>
      <Await query={query} failed={t('insights.failed')} skeleton={320}>
        {insights => <Week {...insights} />}
      </Await>
    </PageContent>
  );
};

function Week(insights: Insights) {
  const t = useText();
  const { formatDay } = useFigures();
  const { prunedBefore, pipelines, timeZone } = insights;
  const notices = [
    ...(prunedBefore
      ? [t('insights.pruned', { day: formatDay(prunedBefore) })]
      : []),
    ...(insights.isCatchingUp ? [t('insights.catchingUp')] : []),
    ...(insights.isPartial ? [t('insights.partial')] : []),
  ];
  return (
    <>
      {notices.map(text => (
        <Alert key={text} severity="info" style={{ marginBottom: 16 }}>
          {text}
        </Alert>
      ))}
      <GapNotice title={t('insights.incomplete')} gaps={insights.incomplete} />
      {pipelines.length === 0 ? (
        notices.length === 0 && (
          <Nothing title={t('insights.empty')} text={t('insights.emptyText')} />
        )
      ) : (
        <>
          <WeekSummary {...insights} />
          <FigureTable
            kind="pipeline"
            rows={pipelines}
            total={insights.pipelineCount}
            renderName={({ title, pipeline, cluster, namespace }) => (
              <>
                {title ?? pipeline}
                <Typography
                  variant="caption"
                  color="textSecondary"
                  component="div"
                >
                  {cluster}/{namespace}
                </Typography>
              </>
            )}
          />
          <FigureTable
            kind="team"
            rows={insights.teams}
            total={insights.teamCount}
            renderName={({ owner }) =>
              owner ? <EntityLink entityRef={owner} /> : t('insights.noOwner')
            }
          />
          <Typography variant="body2" color="textSecondary">
            {t('insights.legend')} {t('insights.timeZone', { timeZone })}
          </Typography>
        </>
      )}
    </>
  );
}
