import { useState } from 'react';
import { Link } from '@backstage/core-components';
import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { useNavigate } from 'react-router-dom';
import type { EmergencyStop } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { Notice } from '../shared/components/Notice';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { formatScope } from './formatScope';
import { OtherStops } from './OtherStops';
import {
  listWiderStops,
  useActiveStops,
  useHeldApprovals,
  useStopControl,
} from './useStops';

/** Says how many approvals a release frees, and offers to revoke them first. */
export function ReleaseDialog(props: { stop: EmergencyStop; onClose(): void }) {
  const { stop, onClose } = props;
  const t = useText();
  const page = useLinks().emergencyStops(stop.id);
  const navigate = useNavigate();
  const control = useStopControl();
  const held = useHeldApprovals(stop.id, { limit: 1 });
  const [revokes, setRevokes] = useState(false);
  const others = listWiderStops(useActiveStops(), stop.scope).filter(
    ({ id }) => id !== stop.id,
  );
  const release = async () => {
    if (revokes) await control.revoke(stop.id, { allNotReceived: true });
    await control.release(stop.id);
    navigate(page);
  };
  return (
    <ConfirmDialog
      title={t('stop.releaseTitle')}
      action={t(revokes ? 'stop.revokeAndRelease' : 'stop.release')}
      disabled={!held.data && !held.error}
      onConfirm={release}
      onClose={onClose}
    >
      {others.length > 0 && (
        <div>
          {t('stop.releaseOne', { scope: formatScope(t, stop) })}{' '}
          <bdi>{stop.reason}</bdi>
        </div>
      )}
      <OtherStops stops={others} title={t('stop.stays')} />
      {others.length === 0 && (
        <div>{t('stop.releaseEffect', { scope: formatScope(t, stop) })}</div>
      )}
      <Await query={held} errorTitle={t('stop.held.failed')} skeleton={20}>
        {({ counts: { notReceived, received } }) => (
          <>
            {notReceived > 0 && (
              <>
                {others.length === 0 && (
                  <Notice severity="warning">
                    {t('stop.held.frees', { count: notReceived })}
                  </Notice>
                )}
                <FormControlLabel
                  label={t('stop.held.revokeFirst', { count: notReceived })}
                  control={
                    <Checkbox
                      color="primary"
                      checked={revokes}
                      onChange={(_, checked) => setRevokes(checked)}
                    />
                  }
                />
              </>
            )}
            {received > 0 && (
              <div>{t('stop.held.keeps', { count: received })}</div>
            )}
            {notReceived + received > 0 ? (
              <Link to={page} onClick={onClose}>
                {t('stop.held.review')}
              </Link>
            ) : (
              <div>{t('stop.held.none')}</div>
            )}
          </>
        )}
      </Await>
    </ConfirmDialog>
  );
}
