import { Fragment } from 'react';
import { Link } from '@backstage/core-components';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

type Props = { cluster: string; wait: NonNullable<WorkloadSummary['wait']> };

/** Why a run is queued or paused. */
export const WaitReason = ({ cluster, wait }: Props) => {
  const t = useText();
  const { state, reason, lock } = wait;
  if (state === 'Paused') return <>{t('list.wait.paused')}</>;
  if (reason === 'Parallelism') return <>{t('list.wait.parallelism')}</>;
  return (
    <>
      {lock ? t('list.wait.lock', { lock }) : t('list.wait.unnamedLock')}{' '}
      <Holders cluster={cluster} wait={wait} />
    </>
  );
};

function Holders({ cluster, wait }: Props) {
  const t = useText();
  const links = useLinks();
  const { holders = [], otherHolders: count = 0 } = wait;
  if (holders.length === 0)
    return <>{count > 0 && t('list.wait.hiddenHolders', { count })}</>;
  const names = (
    <>
      {holders.map(({ namespace, name, workflowName }, index) => (
        <Fragment key={`${namespace}/${workflowName}`}>
          {index > 0 && ', '}
          {name ? (
            <Link
              to={links.workload({ cluster, namespace, name })}
              underline="always"
              color="inherit"
            >
              {workflowName}
            </Link>
          ) : (
            workflowName
          )}
        </Fragment>
      ))}
    </>
  );
  return (
    <>
      {count > 0
        ? t('list.wait.moreHolders', { holders: names, number: String(count) })
        : t('list.wait.holders', { holders: names })}
    </>
  );
}
