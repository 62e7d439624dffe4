import { useState } from 'react';
import Button from '@material-ui/core/Button';
import type { Batch } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { Failure } from '../shared/components/Failure';
import { useText } from '../shared/hooks/useText';
import { countAffected } from './targetStates';
import { useBatchControl } from './useBatch';

const ACTIONS = ['launch', 'retry', 'stop'] as const;

/** The actions that would affect at least one target. */
export const BatchControls = ({ batch: { id, targets } }: { batch: Batch }) => {
  const t = useText();
  const { start, stop } = useBatchControl(id);
  const [isConfirming, setConfirming] = useState(false);
  const offered = ACTIONS.filter(action => countAffected(targets, action) > 0);
  return (
    <>
      {start.error && (
        <Failure title={t('batch.controlFailed')} error={start.error} />
      )}
      {offered.map(action => (
        <Button
          key={action}
          variant={action === 'launch' ? 'contained' : 'outlined'}
          color="primary"
          disabled={start.isPending}
          onClick={() =>
            action === 'stop' ? setConfirming(true) : start.mutate(action)
          }
        >
          {t(`batch.${action}`)}
        </Button>
      ))}
      {isConfirming && (
        <ConfirmDialog
          title={t('batch.stopTitle', {
            count: countAffected(targets, 'stop'),
          })}
          action={t('batch.stop')}
          onConfirm={() => stop().then(() => setConfirming(false))}
          onClose={() => setConfirming(false)}
        >
          {t('batch.stopText')}
        </ConfirmDialog>
      )}
    </>
  );
};
