import type { CronWorkflowRunPreview } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';

/** What runs outside the schedule can cost the job, and whether a backfill can do any good. */
export function RunWarnings(props: {
  preview: CronWorkflowRunPreview;
  isBackfill: boolean;
}) {
  const { preview, isBackfill } = props;
  const { concurrencyPolicy: policy, nextRun, timeZone = 'UTC' } = preview;
  const t = useText();
  const timeFormat = useTimeFormat();
  const time = nextRun
    ? t('backfill.nextTime', { time: timeFormat.inZone(nextRun, timeZone) })
    : t('backfill.anyTime');
  const replaced =
    isBackfill && policy === 'Replace' ? ` ${t('backfill.replacedTime')}` : '';
  const warnings = [
    isBackfill && preview.usesScheduledTime === false && t('backfill.sameRuns'),
    policy !== 'Allow' &&
      !preview.isPaused &&
      t(`backfill.${policy}`, { time }) + replaced,
    ...preview.warnings.map(text => `${text}.`),
  ].filter(Boolean);
  if (warnings.length === 0) return null;
  return warnings.length === 1 ? (
    <Notice severity="warning">{warnings[0]}</Notice>
  ) : (
    <Notice severity="warning" items={warnings} />
  );
}
