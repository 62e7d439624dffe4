import { useState } from 'react';
import ButtonBase from '@material-ui/core/ButtonBase';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type { Insights } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { toneColor } from '../shared/theme/toneColors';
import { useFigures, type Figure } from './useFigures';
import { WaitLink } from './WaitLink';

const TILES: Figure[] = [
  'runs',
  'failed',
  'costUsd',
  'autoApproved',
  'medianSeconds',
];
const BAR_HEIGHT = 110;

const useStyles = makeStyles(theme => ({
  tiles: {
    display: 'grid',
    gridTemplateColumns: 'repeat(auto-fit, minmax(104px, 1fr))',
    gap: theme.spacing(1),
    marginBottom: theme.spacing(2),
  },
  tile: {
    flexDirection: 'column',
    alignItems: 'start',
    justifyContent: 'space-between',
    font: 'inherit',
    textAlign: 'start',
    padding: theme.spacing(1, 1.5),
    border: `1px solid ${theme.palette.divider}`,
    borderRadius: theme.shape.borderRadius,
    background: theme.palette.background.paper,
    '& strong': { fontSize: '1.25rem' },
    '&[aria-pressed=true]': {
      boxShadow: `inset 0 -3px ${toneColor(theme, 'running')}`,
    },
    '&:hover, &:focus-visible': { outline: '2px solid' },
  },
  chart: {
    display: 'flex',
    alignItems: 'end',
    minHeight: BAR_HEIGHT + 50,
    margin: 0,
    padding: 0,
    fontSize: '0.75rem',
    [theme.breakpoints.down('xs')]: { fontSize: '0.625rem' },
    '& li': {
      flex: '1 1 0',
      minWidth: 0,
      display: 'flex',
      flexDirection: 'column-reverse',
      textAlign: 'center',
    },
  },
  bar: {
    width: '80%',
    maxWidth: 72,
    margin: '4px auto',
    background: toneColor(theme, 'running'),
  },
}));

/** The totals of the week. Selecting one shows it day by day. */
export const WeekSummary = ({
  total,
  days,
  unknownPullRequests: unknown,
}: Insights) => {
  const t = useText();
  const classes = useStyles();
  const { format, formatDay } = useFigures();
  const [figure, setFigure] = useState<Figure>('runs');
  const number = String(total.merged ?? 0);
  const max = Math.max(...days.map(day => day[figure] ?? 0)) || 1;
  return (
    <>
      <div className={classes.tiles}>
        {TILES.map(name => (
          <ButtonBase
            key={name}
            className={classes.tile}
            aria-pressed={name === figure}
            onClick={() => setFigure(name)}
          >
            {t(`insights.figure.${name}`)}{' '}
            <strong>{format(total, name)}</strong>
          </ButtonBase>
        ))}
      </div>
      {Boolean(total.merged || unknown) && (
        <Typography paragraph>
          {unknown
            ? t('insights.mergedAtLeast', { number, unknown: String(unknown) })
            : t('insights.merged', { number })}
        </Typography>
      )}
      {total.longestWait && (
        <Typography paragraph style={{ overflowWrap: 'anywhere' }}>
          {t('insights.longestWait')}: <WaitLink wait={total.longestWait} /> ·{' '}
          {total.longestWait.objective}
        </Typography>
      )}
      <Section
        title={t('insights.perDay', { figure: t(`insights.figure.${figure}`) })}
      >
        <ol className={classes.chart}>
          {days.map(day => (
            <li key={day.day}>
              <span>{formatDay(day.day, { weekday: 'short' })} </span>
              <span
                className={classes.bar}
                style={{ height: 1 + (BAR_HEIGHT * (day[figure] ?? 0)) / max }}
              />
              {format(day, figure)}
            </li>
          ))}
        </ol>
      </Section>
    </>
  );
};
