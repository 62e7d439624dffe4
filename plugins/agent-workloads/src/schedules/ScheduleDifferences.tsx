import {
  LAUNCH_CHOICES,
  type ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useIsGateless } from '../shared/hooks/useIsGateless';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';

const LABELS = {
  mode: 'launch.field.mode.title',
  approvers: 'launch.setting.approvers',
  requiredApprovals: 'launch.field.requiredApprovals.title',
  mustInclude: 'launch.field.mustInclude.title',
  allowSelfApproval: 'launch.setting.allowSelfApproval',
  onTimeout: 'launch.field.onTimeout.title',
  escalateTo: 'launch.field.escalateTo.title',
  threshold: 'launch.field.autoApproveThreshold.title',
  opaPolicy: 'launch.field.opaPolicy.title',
  gateSeconds: 'launch.setting.gateSeconds',
  runSeconds: 'launch.setting.runSeconds',
} as const;

const isChoice = (value: string): value is keyof typeof LAUNCH_CHOICES =>
  Object.hasOwn(LAUNCH_CHOICES, value);

/** The approval settings and time limits in which a schedule differs from its pipeline. */
export const ScheduleDifferences = (props: { schedule: ScheduleView }) => {
  const { differences: all = [], followsPipeline } = props.schedule;
  const isGateless = useIsGateless([props.schedule])(props.schedule);
  const differences = all.filter(
    ({ field }) => !isGateless || field === 'runSeconds',
  );
  const kept = isGateless ? 'keptTimeout' : 'kept';
  const t = useText();
  const timeFormat = useTimeFormat();
  if (differences.length === 0) return null;
  const format = (field: string, value: string) => {
    if (field.endsWith('Seconds') && Number(value) > 0)
      return timeFormat.duration(Number(value) * 1000);
    return isChoice(value)
      ? t(`launch.choice.${value}`)
      : value || t('schedule.differences.none');
  };
  return (
    <Notice
      severity="info"
      gutterBottom
      title={t('schedule.differences.title')}
      items={differences.map(({ field, schedule, pipeline }) => (
        <RefText
          text={t('schedule.differences.item', {
            label: t(LABELS[field]),
            own: format(field, schedule),
            pipeline: format(field, pipeline),
          })}
        />
      ))}
    >
      {t(`schedule.differences.${followsPipeline ? 'chosen' : kept}`)}
    </Notice>
  );
};
