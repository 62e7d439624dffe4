import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { NewerRunsNotices } from '../gate/context/NewerRunsNotices';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import {
  useIsCheckingRunAgain,
  useRunAgainPreview,
} from './useRunAgainPreview';

/** Each check is a request, and an emergency stop can leave a thousand runs to start again. */
const MAX_CHECKED = 25;

const RunChecks = (props: { run: WorkloadSummary; name?: string }) => {
  const { run, name } = props;
  const t = useText();
  const { data, error } = useRunAgainPreview(run);
  const links = useLinks();
  const { approverProblems = [], steps } = data ?? {};
  const hasNewer = data?.newerRuns || data?.newerRunsIncomplete;
  if (!error && !approverProblems.length && !hasNewer && !steps) return null;
  const cron = steps !== 'CurrentTemplate' && run.external?.cronWorkflow;
  return (
    <>
      {name && <strong>{name}</strong>}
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
          {error.message}
        </Notice>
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

/** What to check before the same values run again: newer runs, and gates that nobody could approve. */
export const RunAgainChecks = (props: {
  runs: readonly WorkloadSummary[];
  getName(run: WorkloadSummary): string;
}) => {
  const { runs, getName } = props;
  const t = useText();
  const isChecking = useIsCheckingRunAgain();
  return (
    <>
      {isChecking && <Muted>{t('control.runAgainPreview.loading')}</Muted>}
      {runs.length > MAX_CHECKED && (
        <Notice severity="info">
          {t('control.runAgainPreview.limit', { number: String(MAX_CHECKED) })}
        </Notice>
      )}
      {runs.slice(0, MAX_CHECKED).map(run => (
        <RunChecks
          key={run.uid}
          run={run}
          name={runs.length > 1 ? getName(run) : undefined}
        />
      ))}
    </>
  );
};
