import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../shared/components/ButtonLink';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';
import { useCopyLink } from './useCopyLink';

/** Leads from Run again to the launch form, because other values for a job make a new run. */
export const JobValues = (props: {
  workload: WorkloadDetail;
  /** True if the last attempt's values no longer fit the template. */
  isRefused: boolean;
}) => {
  const { workload, isRefused } = props;
  const t = useText();
  const { link, refusal } = useCopyLink(workload, workload.attempt);
  return (
    <>
      {isRefused && (
        <Notice severity="error">{t('control.job.refused')}</Notice>
      )}
      {link && (
        <div>
          {!isRefused && <Muted as="div">{t('control.job.otherValues')}</Muted>}
          <ButtonLink
            to={link}
            variant={isRefused ? 'contained' : 'outlined'}
            color="primary"
            style={{ marginTop: isRefused ? 0 : 8 }}
          >
            {t('control.copy')}
          </ButtonLink>
        </div>
      )}
      {isRefused && refusal && (
        <div>
          <RefText text={t('control.outside.refused', { reason: refusal })} />
        </div>
      )}
    </>
  );
};
