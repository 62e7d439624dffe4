import { useState } from 'react';
import Button from '@material-ui/core/Button';
import type {
  Batch,
  BatchTarget,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../shared/components/ButtonLink';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { toPipelineKey, useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { isSettled } from './targetStates';
import { useBatchControl } from './useBatch';

/** What the user can do with the targets that they have checked, or else with those that the filters show. */
export const SelectionActions = (props: {
  batch: Batch;
  targets: readonly BatchTarget[];
  onStarted(): void;
}) => {
  const { batch, targets } = props;
  const { id, launch } = batch;
  const t = useText();
  const { run } = useBatchControl(id);
  // The list can change while the dialog is open.
  const [confirming, setConfirming] = useState<string[]>();
  const runnable = targets.filter(
    ({ canRun, state }) => canRun && state !== 'NotLaunched',
  );
  const copied = targets.filter(target => !isSettled(target));
  const editLink = useLinks().launch({
    pipeline: toPipelineKey({
      ...launch,
      kind: 'WorkflowTemplate',
      ...launch.pipeline,
    }),
    batch: id,
    // 200 refs would be too long for a URL.
    rows:
      targets.length < batch.targets.length
        ? copied.map(target => batch.targets.indexOf(target)).join('.')
        : undefined,
  });
  return (
    <>
      {runnable.length > 0 && (
        <Button
          variant="contained"
          color="primary"
          onClick={() => setConfirming(runnable.map(one => one.entityRef))}
        >
          {t('batch.runAgain')} ({runnable.length})
        </Button>
      )}
      {batch.canControl && copied.length > 0 && (
        <ButtonLink to={editLink} variant="outlined" color="primary">
          {t('batch.edit')} ({copied.length})
        </ButtonLink>
      )}
      {confirming && (
        <ConfirmDialog
          title={t('batch.runTitle', { count: confirming.length })}
          action={t('batch.runAgain')}
          onClose={() => setConfirming(undefined)}
          onConfirm={async () => {
            await run(confirming);
            setConfirming(undefined);
            props.onStarted();
          }}
        >
          {t('batch.runText')}
        </ConfirmDialog>
      )}
    </>
  );
};
