import { useMemo, useState } from 'react';
import Card from '@material-ui/core/Card';
import CardActionArea from '@material-ui/core/CardActionArea';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Nothing } from '../shared/components/Nothing';
import { SearchField } from '../shared/components/SearchField';
import { findPipelines } from './findPipelines';
import { placesOf } from './placesOf';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { pipelineKey } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

/** People see so many cards at once. */
const FEW = 6;

const useStyles = makeStyles(theme => ({
  search: { marginBottom: theme.spacing(2) },
  grid: {
    display: 'grid',
    gridTemplateColumns: 'repeat(auto-fill, minmax(320px, 1fr))',
    gap: theme.spacing(2),
    listStyle: 'none',
    margin: 0,
    padding: 0,
  },
  card: { height: '100%', display: 'flex', flexDirection: 'column' },
  area: {
    flex: 1,
    padding: theme.spacing(2),
    display: 'flex',
    flexDirection: 'column',
    alignItems: 'flex-start',
    justifyContent: 'flex-start',
    '&:disabled': { opacity: 0.6 },
  },
  text: { flex: 1, margin: theme.spacing(1, 0, 1.5) },
  where: { fontSize: '0.875rem', fontWeight: 600, overflowWrap: 'anywhere' },
  quiet: { color: theme.palette.text.secondary, fontSize: '0.8125rem' },
}));

/** Cards to choose a pipeline. Many can be searched. */
export const PipelineCards = (props: {
  pipelines: readonly PipelineView[];
  onChoose(pipeline: PipelineView): void;
}) => {
  const { pipelines, onChoose } = props;
  const t = useText();
  const classes = useStyles();
  const [text, setText] = useState('');
  const environments = useEnvironments().data?.items;
  const placeOf = useMemo(
    () => placesOf(t, pipelines, environments),
    [t, pipelines, environments],
  );
  const matches = findPipelines(pipelines, text, placeOf);
  return (
    <>
      {pipelines.length > FEW && (
        <div className={classes.search}>
          <SearchField
            label={t('launch.pipeline.search')}
            value={text}
            onChange={setText}
          />
        </div>
      )}
      {matches.length === 0 && (
        <Nothing
          title={t('launch.pipeline.noMatch')}
          text={t('launch.pipeline.noMatchText')}
        />
      )}
      <ul className={classes.grid}>
        {matches.map(pipeline => (
          <li key={pipelineKey(pipeline)}>
            <PipelineCard
              pipeline={pipeline}
              place={placeOf(pipeline)}
              onChoose={() => onChoose(pipeline)}
            />
          </li>
        ))}
      </ul>
    </>
  );
};

function PipelineCard(props: {
  pipeline: PipelineView;
  place: string;
  onChoose(): void;
}) {
  const { pipeline, onChoose } = props;
  const t = useText();
  const classes = useStyles();
  const { title, description, gates, problems } = pipeline;
  const { fixedParameters: fixed = [] } = pipeline;
  return (
    <Card variant="outlined" className={classes.card}>
      <CardActionArea
        className={classes.area}
        disabled={problems.length > 0}
        onClick={onChoose}
      >
        <Typography variant="h6" component="h3">
          {title}
        </Typography>
        {/* All environments come from one template, so their pipelines often differ only in their place. */}
        <div className={classes.where}>{props.place}</div>
        <Typography className={classes.text}>{description}</Typography>
        <div className={classes.quiet}>
          {gates.length > 0
            ? t('launch.pipeline.gates', { count: gates.length })
            : t('launch.pipeline.noGates')}
        </div>
        {fixed.length > 0 && (
          <div className={classes.quiet}>
            {t('launch.pipeline.fixed', { names: fixed.join(', ') })}
          </div>
        )}
      </CardActionArea>
      {problems.length > 0 && (
        <Alert severity="warning">
          {t('launch.pipeline.problems')}: {problems.join(' ')}
        </Alert>
      )}
    </Card>
  );
}
