import type { ReactNode } from 'react';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { EntityLink } from '../shared/components/EntityLink';
import { hasTrigger, RunTrigger } from '../shared/components/RunTrigger';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { getRunName } from './runTitle';

/** Who or what launched a run. Undefined if that is unknown. */
export function formatLauncher(
  t: ReturnType<typeof useText>,
  run: WorkloadSummary,
): ReactNode {
  const { external, schedule, requester, attempt } = run;
  if (external) return <OutsideLauncher run={run} />;
  if (!requester) return undefined;
  const person = <EntityLink entityRef={requester} />;
  // A schedule starts only the first attempt.
  return schedule && !run.isRunNow && attempt === 1
    ? t('list.scheduled', { person })
    : person;
}

/** Who or what started an outside run, according to Argo. */
export function OutsideLauncher({ run }: { run: WorkloadSummary }) {
  const t = useText();
  const links = useLinks();
  const { cronWorkflow: name, creator } = run.external ?? {};
  if (name === getRunName(run))
    return (
      <Link
        to={links.job({ ...run, kind: 'CronWorkflow', name })}
        underline="always"
      >
        {t('list.cron.link')}
      </Link>
    );
  if (hasTrigger(run)) return <RunTrigger run={run} />;
  return creator ? (
    <span title={t('list.externalBy', { creator })}>
      {t('list.inArgoBy', { creator })}
    </span>
  ) : (
    <>{t('list.inArgo')}</>
  );
}
