import { useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { useLocation } from 'react-router-dom';
import {
  type EmergencyStop,
  taskPath,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { EntityLink } from '../shared/components/EntityLink';
import { LazyDetails } from '../shared/components/LazyDetails';
import { Notice } from '../shared/components/Notice';
import { RelativeTime } from '../shared/components/Times';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { formatScope } from './formatScope';
import { ReleaseDialog } from './ReleaseDialog';
import { RefText } from '../shared/components/RefText';

const MAX_SHOWN = 3;

const useStyles = makeStyles(theme => ({
  notice: {
    marginBottom: theme.spacing(2),
    overflowWrap: 'anywhere',
    '& a': { color: 'inherit', textDecoration: 'underline' },
  },
}));

/** Who stopped what and why, what is still running, and how or by whom it can be released. */
export const StopNotice = ({ stop }: { stop: EmergencyStop }) => {
  const { state, callers = [], remainingPods, releasedBy, releasedAt } = stop;
  const t = useText();
  const classes = useStyles();
  const isReleased = state === 'Released';
  const title = t('stop.title', { scope: formatScope(t, stop) });
  const describe = (key: 'by' | 'released', person?: string, at?: string) =>
    t(`stop.${key}`, {
      person: <EntityLink entityRef={person} />,
      ago: <RelativeTime at={at} />,
    });
  const notStopped = stop.notStopped.map(({ message, taskId }, index) => (
    <div key={index}>
      <strong>{t('stop.notStopped')}</strong> {message}{' '}
      {taskId && <Link to={taskPath(taskId)}>{t('stop.task')}</Link>}
    </div>
  ));
  return (
    // As an alert, it would interrupt screen readers whenever a pod ends.
    <Notice
      className={classes.notice}
      severity={isReleased ? 'info' : 'error'}
      role="region"
      aria-label={title}
      title={title}
    >
      <div>
        {describe('by', stop.by, stop.at)} <bdi>{stop.reason}</bdi>
      </div>
      <div aria-live="polite">
        {state === 'Draining' && (
          <strong>
            {remainingPods
              ? t('stop.pods', { count: remainingPods })
              : t('stop.draining')}{' '}
          </strong>
        )}
        {!isReleased && `${t('stop.holds')} ${t('stop.argo')}`}
      </div>
      {callers.length > MAX_SHOWN ? (
        <LazyDetails
          summary={t('stop.manyCallers', { number: String(callers.length) })}
        >
          {callers.join(', ')}
        </LazyDetails>
      ) : (
        callers.length > 0 && (
          <div>{t('stop.callers', { names: callers.join(', ') })}</div>
        )
      )}
      {isReleased && describe('released', releasedBy, releasedAt)}
      {notStopped.slice(0, MAX_SHOWN)}
      {notStopped.length > MAX_SHOWN && (
        <LazyDetails
          summary={t('stop.more', {
            number: String(notStopped.length - MAX_SHOWN),
          })}
        >
          {notStopped.slice(MAX_SHOWN)}
        </LazyDetails>
      )}
      {stop.releaseRefusal && (
        <div>
          <RefText text={stop.releaseRefusal} />
        </div>
      )}
      {!isReleased && stop.canRelease && <StopActions stop={stop} />}
    </Notice>
  );
};

function StopActions({ stop }: { stop: EmergencyStop }) {
  const t = useText();
  const links = useLinks();
  const isOnOwnPage = useLocation().pathname === links.emergencyStops();
  const [isOpen, setOpen] = useState(false);
  return (
    <ButtonRow gap={16} style={{ marginTop: 8 }}>
      <Button
        size="small"
        variant="outlined"
        color="inherit"
        onClick={() => setOpen(true)}
      >
        {t('stop.release')}
      </Button>
      {!isOnOwnPage && (
        <Link to={links.emergencyStops(stop.id)}>{t('stop.held.review')}</Link>
      )}
      {isOpen && <ReleaseDialog stop={stop} onClose={() => setOpen(false)} />}
    </ButtonRow>
  );
}
