import { useState } from 'react';
import { useNavigate } from 'react-router-dom';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useInvalidateWorkloads } from '../list/useWorkloads';
import { Await } from '../shared/components/Await';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { toHeadline } from '../shared/format/headline';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { ControlDialog } from './ControlDialog';
import { getDisabledReason } from './controls';
import { RetryEffect } from './RetryEffect';
import { RunAgainSection } from './RunAgainSection';
import { useSwitchAttempt } from './useAttemptParams';
import { useRetryRun } from './useRetryRun';

/** Says what a retry would run, and starts it. If it is refused, it says why and leads to Run again. */
export const RetryDialog = (props: {
  workload: WorkloadDetail;
  onClose(): void;
}) => {
  const { workload, onClose } = props;
  const t = useText();
  const invalidate = useInvalidateWorkloads();
  const switchAttempt = useSwitchAttempt();
  const links = useLinks();
  const navigate = useNavigate();
  const [isRunningAgain, setRunningAgain] = useState(false);
  const [whyUnchanged, setWhyUnchanged] = useState<string>();
  const { query, retry } = useRetryRun(workload);
  if (isRunningAgain)
    return (
      <ControlDialog
        action="runAgain"
        runs={[workload]}
        displayed={workload}
        onClose={onClose}
      />
    );

  const preview = query.data;
  const handleConfirm = async () => {
    if (!preview) return;
    const result = preview.refusal ? undefined : await retry(preview.attempt);
    if (!result) setRunningAgain(true);
    else if (result.changed) onClose();
    else setWhyUnchanged(result.message);
    const { cluster, namespace } = workload;
    const name = result?.workload;
    // An outside run that was only in the archive continues under a new UID.
    if (name)
      navigate(links.workload({ cluster, namespace, name }), { replace: true });
    // A link to a step names its attempt, which would keep the page from showing the next one.
    else switchAttempt();
    invalidate();
  };
  const action = preview?.refusal ? 'runAgain' : 'retry';
  const isPossible =
    !whyUnchanged &&
    (action === 'retry' || getDisabledReason(workload, action) === undefined);
  return (
    <ConfirmDialog
      title={t('control.title', {
        action: t('control.retry'),
        name: toHeadline(workload.objective) || workload.name,
      })}
      action={isPossible ? t(`control.${action}`) : undefined}
      disabled={!preview}
      onConfirm={handleConfirm}
      onClose={onClose}
    >
      {whyUnchanged ? (
        <Notice severity="info">
          <RefText text={whyUnchanged} />
        </Notice>
      ) : (
        <Await
          query={query}
          errorTitle={t('control.retryPreview.failed')}
          skeleton={160}
        >
          {data =>
            data.refusal ? (
              <Notice severity="warning">
                <RefText text={data.refusal} />
              </Notice>
            ) : (
              <RetryEffect workload={workload} preview={data} />
            )
          }
        </Await>
      )}
      {preview?.refusal && workload.external && (
        <RunAgainSection
          workload={workload}
          attempt={workload.attempt}
          isInDialog
        />
      )}
    </ConfirmDialog>
  );
};
