import { useState } from 'react';
import Button from '@material-ui/core/Button';
import type { Batch } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { useText } from '../shared/hooks/useText';
import { useBatchControl } from './useBatch';

/** The actions on the whole batch that would affect at least one target. */
export const BatchControls = ({ batch: { id, targets } }: { batch: Batch }) => {
  const t = useText();
  const { launch, remind, stop } = useBatchControl(id);
  const [isConfirming, setConfirming] = useState(false);
  const notLaunched = targets
    .filter(({ state, canRun }) => state === 'NotLaunched' && canRun)
    .map(({ entityRef }) => entityRef);
  const stoppable = targets.filter(({ canStop }) => canStop).length;
  const button = {
    variant: 'outlined',
    color: 'primary',
    disabled: launch.isPending,
  } as const;
  return (
    <>
      {launch.error && (
        <ErrorAlert title={t('batch.controlFailed')} error={launch.error} />
      )}
      {remind.error && (
        <ErrorAlert
          title={t('workload.banner.remindFailed')}
          error={remind.error}
        />
      )}
      <span aria-live="polite">{remind.data && `${remind.data.message}.`}</span>
      {targets.some(({ canRemind }) => canRemind) && (
        <Button {...button} onClick={() => remind.mutate()}>
          {t('workload.banner.remind')}
        </Button>
      )}
      {notLaunched.length > 1 && (
        <Button
          {...button}
          onClick={() => launch.mutate(notLaunched.slice(0, 1))}
        >
          {t('batch.tryAnother')}
        </Button>
      )}
      {notLaunched.length > 0 && (
        <Button
          {...button}
          variant="contained"
          onClick={() => launch.mutate(notLaunched)}
        >
          {t('batch.launch')}
        </Button>
      )}
      {stoppable > 0 && (
        <Button {...button} onClick={() => setConfirming(true)}>
          {t('batch.stop')}
        </Button>
      )}
      {isConfirming && (
        <ConfirmDialog
          title={t('batch.stopTitle', { count: stoppable })}
          action={t('batch.stop')}
          onConfirm={async () => {
            await stop();
            setConfirming(false);
          }}
          onClose={() => setConfirming(false)}
        >
          {t('batch.stopText')}
        </ConfirmDialog>
      )}
    </>
  );
};
