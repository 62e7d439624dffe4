import type { EmergencyStop } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../shared/components/EntityLink';
import { Notice } from '../shared/components/Notice';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

/** Says in a dialog who has also stopped its scope, and why. */
export function OtherStops(props: {
  title: string;
  stops: readonly EmergencyStop[];
}) {
  const t = useText();
  if (props.stops.length === 0) return null;
  return (
    <Notice severity="info" title={props.title}>
      {props.stops.map(({ id, by, at, reason }) => (
        <div key={id} style={{ overflowWrap: 'anywhere' }}>
          {t('stop.by', {
            person: <EntityLink entityRef={by} />,
            ago: <RelativeTime at={at} />,
          })}{' '}
          <bdi>{reason}</bdi>
        </div>
      ))}
    </Notice>
  );
}
