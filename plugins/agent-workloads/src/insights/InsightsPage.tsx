import Box from '@material-ui/core/Box';
import IconButton from '@material-ui/core/IconButton';
import Typography from '@material-ui/core/Typography';
import ChevronLeft from '@material-ui/icons/ChevronLeft';
import ChevronRight from '@material-ui/icons/ChevronRight';
import type { Insights } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { EntityLink } from '../shared/components/EntityLink';
import { GapNotice } from '../shared/components/GapNotice';
import { EmptyState } from '../shared/components/EmptyState';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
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
    <>
      <Box display="flex" alignItems="center" flexWrap="wrap" mb={1}>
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
        <Typography
          variant="subtitle1"
          component="p"
          aria-live="polite"
          style={{ flexGrow: 1, marginRight: 16 }}
        >
          {data && `${formatDay(data.from)} – ${formatDay(data.to)}`}
        </Typography>
      </Box>
      <Await query={query} errorTitle={t('insights.failed')} skeleton={320}>
        {insights => <Week {...insights} />}
      </Await>
    </>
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
        <Notice key={text} severity="info" gutterBottom>
          {text}
        </Notice>
      ))}
      <GapNotice title={t('insights.incomplete')} gaps={insights.incomplete} />
      {pipelines.length === 0 ? (
        notices.length === 0 && (
          <EmptyState
            title={t('insights.empty')}
            text={t('insights.emptyText')}
          />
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
                <Muted as="div" small>
                  {cluster}/{namespace}
                </Muted>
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
          <Muted as="div">
            {t('insights.legend')} {t('insights.timeZone', { timeZone })}
          </Muted>
        </>
      )}
    </>
  );
}
