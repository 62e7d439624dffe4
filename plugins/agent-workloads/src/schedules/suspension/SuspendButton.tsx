import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Button from '@material-ui/core/Button';
import { useState } from 'react';
import { ConfirmDialog } from '../../shared/components/ConfirmDialog';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { RefText } from '../../shared/components/RefText';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { useSetSuspension } from './useSetSuspension';

type Props = { cron: CronWorkflowView };
type Action = 'suspend' | 'resume';

const REFUSAL_ID = 'suspend-refusal';

const getAction = ({ state }: CronWorkflowView): Action =>
  state === 'Suspended' ? 'resume' : 'suspend';

/** The reason beside Run now isn't repeated. */
const findOwnRefusal = ({ refusals }: CronWorkflowView) =>
  refusals?.suspend === refusals?.run ? undefined : refusals?.suspend;

/** Suspends a CronWorkflow, or resumes it. `SuspensionNotes` says why it is disabled. */
export function SuspendButton({ cron }: Props) {
  const t = useText();
  // The dialog keeps its action if somebody else changes the CronWorkflow meanwhile.
  const [openAction, setOpenAction] = useState<Action>();
  const action = getAction(cron);
  return (
    <>
      <Button
        variant="outlined"
        color="primary"
        disabled={cron.refusals?.suspend !== undefined}
        aria-describedby={findOwnRefusal(cron) && REFUSAL_ID}
        onClick={() => setOpenAction(action)}
      >
        {t(`schedule.action.${action}`)}
      </Button>
      {openAction && (
        <SuspendDialog
          cron={cron}
          action={openAction}
          onClose={() => setOpenAction(undefined)}
        />
      )}
    </>
  );
}

/** Who suspended a CronWorkflow, and why the user can't suspend or resume it. */
export function SuspensionNotes({ cron }: Props) {
  const t = useText();
  const reason = findOwnRefusal(cron);
  if (!cron.suspendedBy && !reason) return null;
  return (
    <div style={{ marginBottom: 16, overflowWrap: 'anywhere' }}>
      {cron.suspendedBy && (
        <Muted as="div">
          <RefText text={t('suspension.by', { user: cron.suspendedBy })} />
        </Muted>
      )}
      {reason && (
        <Muted as="div" id={REFUSAL_ID}>
          <RefText
            text={t(`suspension.refused.${getAction(cron)}`, { reason })}
          />
        </Muted>
      )}
    </div>
  );
}

function SuspendDialog(props: Props & { action: Action; onClose(): void }) {
  const { cron, action, onClose } = props;
  const { name, managedBy, startingDeadlineSeconds } = cron;
  const t = useText();
  const timeFormat = useTimeFormat();
  const setSuspension = useSetSuspension(cron);
  const label = t(`schedule.action.${action}`);
  return (
    <ConfirmDialog
      title={t('control.title', { action: label, name })}
      action={label}
      onConfirm={async () => {
        await setSuspension(action === 'suspend');
        onClose();
      }}
      onClose={onClose}
    >
      <div>
        {t(`suspension.effect.${action}`)}{' '}
        {action === 'resume' &&
          startingDeadlineSeconds !== undefined &&
          t('suspension.startsMissed', {
            duration: timeFormat.duration(startingDeadlineSeconds * 1000),
          })}
      </div>
      {managedBy && (
        <Notice severity="warning" title={t('suspension.git.title')}>
          {t(`suspension.git.${action}`, { tool: managedBy })}
        </Notice>
      )}
    </ConfirmDialog>
  );
}
