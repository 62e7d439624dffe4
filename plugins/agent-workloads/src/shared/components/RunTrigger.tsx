import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { useLinks } from '../hooks/useLinks';
import { useText } from '../hooks/useText';

export const hasTrigger = ({ external }: WorkloadSummary): boolean =>
  Boolean(external?.cronWorkflow ?? external?.sensor);

/** The CronWorkflow or the Sensor that started an outside run. A CronWorkflow links to its page, which has its runs even after it was deleted. */
export const RunTrigger = ({ run }: { run: WorkloadSummary }) => {
  const t = useText();
  const links = useLinks();
  const { cronWorkflow, sensor = '', repair } = run.external ?? {};
  if (!cronWorkflow) return <>{t('workload.meta.sensor', { name: sensor })}</>;
  const name = (
    <Link
      to={links.job({ ...run, kind: 'CronWorkflow', name: cronWorkflow })}
      underline="always"
    >
      {cronWorkflow}
    </Link>
  );
  const key = repair ? 'ofCronWorkflow' : 'cronWorkflow';
  return <>{t(`workload.meta.${key}`, { name })}</>;
};
