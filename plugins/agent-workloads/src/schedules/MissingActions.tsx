import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Button from '@material-ui/core/Button';
import { useState } from 'react';
import { ButtonRow } from '../shared/components/ButtonRow';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';
import { canOpenRunNow, RunNowDialog } from './backfill/RunNowDialog';
import { useLatestBackfill } from './backfill/useBackfills';
import { DismissDialog, type MissingItem } from './DismissDialog';

type Props = { job: JobView; items: readonly MissingItem[] };

const Reason = ({ text }: { text: string }) => (
  <span>
    <RefText text={text} />
  </span>
);

/** The buttons that run and dismiss missing work. In place of one that can't work, it says why. */
export function MissingActions(props: Props) {
  const t = useText();
  const { kind, refusals: { run, dismiss } = {} } = props.job;
  const isCron = kind === 'CronWorkflow';
  return (
    <ButtonRow style={{ marginTop: 12 }}>
      {isCron && run && run === dismiss ? (
        <Reason text={t('schedule.missing.refused', { reason: run })} />
      ) : (
        <>
          {isCron && <RunButton {...props} />}
          <DismissButton {...props} />
        </>
      )}
    </ButtonRow>
  );
}

function RunButton({ job, items }: Props) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const backfill = useLatestBackfill(job).data;
  const reason = job.refusals?.run;
  if (reason && !canOpenRunNow(job))
    return <Reason text={t('schedule.missing.run.refused', { reason })} />;
  // The dialog stays until it has started its own backfill.
  if (backfill && !backfill.finishedAt && !isOpen)
    return <Reason text={t('schedule.missing.run.active')} />;
  return (
    <>
      <Button variant="contained" color="primary" onClick={() => setOpen(true)}>
        {t(`schedule.missing.run.${job.isDaily ? 'days' : 'times'}`)}
      </Button>
      {isOpen && (
        <RunNowDialog
          cron={job}
          times={items.map(({ id }) => id)}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}

function DismissButton(props: Props) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const reason = props.job.refusals?.dismiss;
  if (reason)
    return <Reason text={t('schedule.missing.dismiss.refused', { reason })} />;
  return (
    <>
      <Button variant="outlined" color="inherit" onClick={() => setOpen(true)}>
        {t('schedule.missing.dismiss.action')}
      </Button>
      {isOpen && <DismissDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}
