import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { NewerRunsNotices } from '../gate/context/NewerRunsNotices';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useRunAgainPreview } from './useRunAgainPreview';

/** What to check before the same values run again: newer runs, and gates that nobody could approve. */
export const RunAgainChecks = ({ run }: { run: WorkloadSummary }) => {
  const t = useText();
  const { data, error } = useRunAgainPreview(run);
  const links = useLinks();
  const { approverProblems = [], warnings = [], steps } = data ?? {};
  const cron = steps !== 'CurrentTemplate' && run.external?.cronWorkflow;
  return (
    <>
      {!data && !error && <Muted>{t('control.runAgainPreview.loading')}</Muted>}
      {steps && (
        <Notice severity="info">
          {t(`control.steps.${steps}`)}{' '}
          {cron &&
            t('control.steps.runNow', {
              name: (
                <Link
                  to={links.job({ ...run, kind: 'CronWorkflow', name: cron })}
                  color="inherit"
                  underline="always"
                >
                  {cron}
                </Link>
              ),
            })}
        </Notice>
      )}
      {error && (
        <Notice severity="warning" title={t('control.runAgainPreview.failed')}>
          <RefText text={error.message} />
        </Notice>
      )}
      {warnings.length > 0 && (
        <Notice severity="warning">{`${warnings.join('. ')}.`}</Notice>
      )}
      <NewerRunsNotices workload={run} found={data} isInDialog />
      {approverProblems.length > 0 && (
        <Notice
          severity="warning"
          title={t('control.runAgainPreview.noApprover')}
          items={approverProblems.map(text => (
            <RefText text={text} />
          ))}
        >
          {t('control.runAgainPreview.authors')}
        </Notice>
      )}
    </>
  );
};
