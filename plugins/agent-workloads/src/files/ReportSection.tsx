import { type ComponentProps, useState } from 'react';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import Switch from '@material-ui/core/Switch';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { ReportChanges } from './ReportChanges';
import { ReportView } from './ReportView';
import { StoredText } from './StoredText';
import { useEarlierReport } from './useEarlierReport';

/** The report of an attempt, or what changed in it since the run before. */
export const ReportSection = (
  props: ComponentProps<typeof ReportView> & {
    workload: WorkloadDetail;
    attempt: number;
  },
) => {
  const { workload, attempt, ...view } = props;
  const { report } = view;
  const t = useText();
  const timeFormat = useTimeFormat();
  const earlier = useEarlierReport(workload, attempt);
  const [isCompared, setCompared] = useState(false);
  const errorTitle = t('workload.artifacts.reportFailed');
  return (
    <Section
      title={t('workload.artifacts.report')}
      aside={
        earlier && (
          <FormControlLabel
            control={<Switch color="primary" size="small" />}
            checked={isCompared}
            onChange={(_, checked) => setCompared(checked)}
            label={t('workload.artifacts.changes', {
              time: timeFormat.exact(earlier.at),
            })}
          />
        )
      }
    >
      {earlier && isCompared ? (
        <StoredText artifact={earlier.report} errorTitle={errorTitle}>
          {before => (
            <StoredText artifact={report} errorTitle={errorTitle}>
              {after => <ReportChanges before={before} after={after} />}
            </StoredText>
          )}
        </StoredText>
      ) : (
        <ReportView {...view} />
      )}
    </Section>
  );
};
