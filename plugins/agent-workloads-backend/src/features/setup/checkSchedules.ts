import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { toQueueKey } from '../../core/reconciler/queueKeys';
import type { SetupServices } from './services';
import { skippedCheck } from '../provisioning';
import { checkRequester, getLaunchScope, toLiveSchedule } from '../schedules';

/** Names the schedules that launch only because they were saved before launching needed a role. */
export async function checkSchedules(
  services: SetupServices,
  store: ClusterStore,
): Promise<SetupLine[]> {
  const lines = store.schedules.cache.list().map(async schedule => {
    const live = toLiveSchedule(services.sealer, store, schedule);
    if (!live.requester?.predatesRoles) return [];
    const { by } = live.requester;
    const problem = await checkRequester(services, by, getLaunchScope(live), {
      fresh: false,
    });
    if (!problem?.lacksOnlyRole) return [];
    const name = toQueueKey(schedule.metadata);
    return {
      what: `The schedule ${name} launches for ${by}, who isn't a launcher`,
      healthy: true,
      warning: true,
      reason: `It keeps launching because it was saved before the upgrade. ${problem.reason}. Have one of them select "Edit values" and save it, or delete it`,
    };
  });
  try {
    return (await Promise.all(lines)).flat();
  } catch (error) {
    const what = 'The requesters of older schedules may launch them';
    return [skippedCheck(getErrorMessage(error), what)];
  }
}
