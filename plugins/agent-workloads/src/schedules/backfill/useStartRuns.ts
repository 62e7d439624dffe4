import { useApi } from '@backstage/core-plugin-api';
import { useLocation, useNavigate } from 'react-router-dom';
import { agentWorkloadsApiRef } from '../../api';
import { useLinks } from '../../shared/hooks/useLinks';
import { useInvalidate } from '../../shared/hooks/useServerQuery';
import { newIdempotencyKey } from '../../shared/idempotencyKey';
import type { CronRef } from './useBackfills';

/** Starts a CronWorkflow's run or backfill, and opens its page. */
export function useStartRuns({ cluster, namespace, name }: CronRef) {
  const api = useApi(agentWorkloadsApiRef);
  const links = useLinks();
  const navigate = useNavigate();
  const { pathname } = useLocation();
  const invalidate = useInvalidate('backfill');
  const ref = { cluster, namespace, name };
  return {
    async runNow(): Promise<void> {
      const idempotencyKey = newIdempotencyKey();
      const run = await api.runCronWorkflow(ref, { idempotencyKey });
      if (!run.workload) throw new Error(run.message);
      navigate(links.workload({ ...ref, name: run.workload }));
    },
    async backfill(times: string[]): Promise<void> {
      const idempotencyKey = newIdempotencyKey();
      await api.backfillCronWorkflow(ref, { times }, { idempotencyKey });
      invalidate();
      const page = links.job({ ...ref, kind: 'CronWorkflow' });
      if (page !== pathname) navigate(page);
    },
  };
}
