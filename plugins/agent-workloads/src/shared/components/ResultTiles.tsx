import type {
  EnvironmentRef,
  PipelineActivityList,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { useTheme } from '@material-ui/core/styles';
import { useLinks } from '../hooks/useLinks';
import { useText } from '../hooks/useText';
import { useTimeFormat } from '../hooks/useTimeFormat';
import { getStateText, getRunTone } from '../theme/tone';
import { toneColor, toneTint } from '../theme/toneColors';
import { ButtonRow } from './ButtonRow';
import { Muted } from './Muted';
import { RelativeTime } from './Times';
import { ToneIcon } from './ToneIcon';

/** Touch targets need 24 pixels. */
const TILE = {
  display: 'grid',
  placeItems: 'center',
  width: 24,
  height: 24,
  borderRadius: 6,
};

/** A link to each of the last finished runs in a namespace, newest first. */
export function ResultTiles({
  place,
  runs,
}: {
  place: EnvironmentRef;
  runs: PipelineActivityList['items'][number]['lastRuns'];
}) {
  const t = useText();
  const theme = useTheme();
  const links = useLinks();
  const timeFormat = useTimeFormat();
  const [latest] = runs;
  if (!latest) return null;
  return (
    <>
      <ButtonRow gap={4}>
        {runs.map(run => {
          const tone = getRunTone(run);
          const label = `${t(getStateText(run))} · ${timeFormat.exact(
            run.beganAt,
          )}`;
          return (
            <Link
              key={run.uid}
              to={links.workload({ ...place, ...run })}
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
        {t(getStateText(latest))} · <RelativeTime at={latest.beganAt} short />
      </Muted>
    </>
  );
}
