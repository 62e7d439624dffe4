import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import Radio from '@material-ui/core/Radio';
import RadioGroup from '@material-ui/core/RadioGroup';
import Skeleton from '@material-ui/lab/Skeleton';
import { Await } from '../../shared/components/Await';
import { ConfirmDialog } from '../../shared/components/ConfirmDialog';
import { ErrorAlert } from '../../shared/components/ErrorAlert';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import { RunWarnings } from './RunWarnings';
import { TimePicker } from './TimePicker';
import { useLatestBackfill, useRunPreview, type CronRef } from './useBackfills';
import { useStartRuns } from './useStartRuns';
import { MAX_TIMES, useTimeChoice, type TimeChoice } from './useTimeChoice';

export type RunnableCron = CronRef & Pick<JobView, 'refusals'>;

/** True if the dialog can start something: a run now, or at least a backfill. */
export function canOpenRunNow({ refusals }: RunnableCron): boolean {
  return refusals?.run === undefined || refusals.allowsBackfill === true;
}

/** Runs a CronWorkflow once now, or for past times of its schedule. Render it only while it is open. */
export function RunNowDialog(props: {
  cron: RunnableCron;
  /** The scheduled times to select at first. By default, the missing ones. */
  times?: readonly string[];
  onClose(): void;
}) {
  const { cron, times = [], onClose } = props;
  const t = useText();
  const preview = useRunPreview(cron);
  const timeZone = preview.data && (preview.data.timeZone ?? 'UTC');
  const mayRunNow = cron.refusals?.run === undefined;
  const choice = useTimeChoice(cron, {
    timeZone,
    preselected: times,
    mayRunNow,
  });
  const { mode, chosen, recent } = choice;
  const latest = useLatestBackfill(cron).data;
  const { runNow, backfill } = useStartRuns(cron);
  const isBackfill = mode !== 'now';
  const isBlocked = isBackfill && Boolean(latest && !latest.finishedAt);
  const hasTimes = Boolean(recent.data ?? recent.error);
  const isValid = isBackfill
    ? !isBlocked && chosen.length > 0 && chosen.length <= MAX_TIMES
    : mayRunNow;
  const action = t('schedule.action.run');
  return (
    <ConfirmDialog
      title={t('control.title', { action, name: cron.name })}
      action={isBackfill ? t('backfill.start') : action}
      disabled={!preview.data || !hasTimes || !isValid}
      onConfirm={() => (isBackfill ? backfill(chosen).then(onClose) : runNow())}
      onClose={onClose}
    >
      <Await query={preview} errorTitle={t('backfill.failed')} skeleton={96}>
        {found =>
          hasTimes ? (
            <>
              <ModeChoice choice={choice} mayRunNow={mayRunNow} />
              <div>{t(isBackfill ? 'backfill.effect' : 'backfill.now')}</div>
              {isBackfill && (isBlocked || !mayRunNow) && (
                <Notice severity="info">
                  {t(isBlocked ? 'backfill.alreadyActive' : 'backfill.waits')}
                </Notice>
              )}
              <RunWarnings preview={found} isBackfill={isBackfill} />
              {isBackfill && (
                <TimePicker choice={choice} timeZone={timeZone ?? 'UTC'} />
              )}
            </>
          ) : (
            <Skeleton variant="rect" height={96} />
          )
        }
      </Await>
    </ConfirmDialog>
  );
}

function ModeChoice(props: { choice: TimeChoice; mayRunNow: boolean }) {
  const { mode, missingCount, recent, change } = props.choice;
  const t = useText();
  const number = String(missingCount);
  const modes = [
    ['missing', t('backfill.mode.missing', { number })],
    ['range', t('backfill.mode.range')],
    ['now', t('backfill.mode.now')],
  ] as const;
  return (
    <>
      {recent.error && (
        <ErrorAlert
          title={t('backfill.timesFailed')}
          error={recent.error}
          severity="warning"
          onRetry={recent.refetch}
        />
      )}
      <RadioGroup row aria-label={t('backfill.mode.label')} value={mode}>
        {modes.slice(missingCount > 0 ? 0 : 1).map(([each, label]) => (
          <FormControlLabel
            key={each}
            value={each}
            label={label}
            disabled={each === 'now' && !props.mayRunNow}
            control={
              <Radio color="primary" onChange={() => change({ mode: each })} />
            }
          />
        ))}
      </RadioGroup>
    </>
  );
}
