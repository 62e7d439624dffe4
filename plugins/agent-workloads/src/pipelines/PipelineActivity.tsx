import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { useTheme } from '@material-ui/core/styles';
import Skeleton from '@material-ui/lab/Skeleton';
import type { ActivityQuery } from './usePipelineActivity';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { StatusLabel } from '../shared/components/StatusLabel';
import { RelativeTime } from '../shared/components/Times';
import { ToneIcon } from '../shared/components/ToneIcon';
import { filterGaps } from '../shared/format/gaps';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { isSameEnvironment } from '../shared/isSameEnvironment';
import { getStateText, getRunTone } from '../shared/theme/tone';
import { toneColor, toneTint } from '../shared/theme/toneColors';

type Props = { pipeline: PipelineRef; activity: ActivityQuery };

/** Touch targets need 24 pixels. */
const TILE = {
  display: 'grid',
  placeItems: 'center',
  width: 24,
  height: 24,
  borderRadius: 6,
};

const findActivity = ({ pipeline, activity }: Props) =>
  activity.data?.items.find(
    each => isSameEnvironment(each, pipeline) && each.name === pipeline.name,
  );

const isUnreadable = ({ pipeline, activity }: Props): boolean =>
  activity.error !== null ||
  filterGaps(activity.data?.incomplete ?? [], pipeline).length > 0;

/** A link to each of the last finished runs, newest first. */
export function LastResults(props: Props) {
  const { pipeline, activity } = props;
  const t = useText();
  const theme = useTheme();
  const links = useLinks();
  const timeFormat = useTimeFormat();
  if (isUnreadable(props))
    return (
      <StatusLabel tone="blocked" plain>
        {t('pipelines.activity.unknown')}
      </StatusLabel>
    );
  if (!activity.data) return <Skeleton width={136} height={24} />;
  const runs = findActivity(props)?.lastRuns ?? [];
  const [latest] = runs;
  if (!latest)
    return (
      <Muted>
        {t(
          `pipelines.activity.${
            activity.data.restricted ? 'noneVisible' : 'none'
          }`,
        )}
      </Muted>
    );
  return (
    <>
      <ButtonRow gap={4}>
        {runs.map(run => {
          const tone = getRunTone(run);
          const label = `${t(getStateText(run))} · ${timeFormat.exact(
            run.createdAt,
          )}`;
          return (
            <Link
              key={run.uid}
              to={links.workload({ ...pipeline, ...run })}
              title={label}
              aria-label={label}
              style={{
                ...TILE,
                color: toneColor(theme, tone),
                background: toneTint(theme, tone),
              }}
            >
              <ToneIcon tone={tone} />
            </Link>
          );
        })}
      </ButtonRow>
      <Muted as="div" small style={{ marginTop: 2 }}>
        {t(getStateText(latest))} · <RelativeTime at={latest.createdAt} short />
      </Muted>
    </>
  );
}

/** How many runs are in each unfinished state, with links to them. */
export function ActiveRuns(props: Props) {
  const { cluster, namespace, name: pipeline } = props.pipeline;
  const t = useText();
  const links = useLinks();
  const locale = t('common.locale');
  if (isUnreadable(props)) return <Muted>{t('common.unknown')}</Muted>;
  return (
    <ButtonRow gap={4}>
      {findActivity(props)?.active.map(({ state, count }) => (
        <Link
          key={state}
          to={`${links.workloads()}?${new URLSearchParams({
            cluster,
            namespace,
            pipeline,
            state,
          })}`}
          style={{ display: 'flex' }}
        >
          <StatusLabel tone={getRunTone({ state: 'Running', standing: state })}>
            {count.toLocaleString(locale)}{' '}
            {t(`common.state.${state}`).toLocaleLowerCase(locale)}
          </StatusLabel>
        </Link>
      ))}
    </ButtonRow>
  );
}
