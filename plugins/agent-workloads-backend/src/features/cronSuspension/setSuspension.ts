import type { RequestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, ForwardedError } from '@backstage/errors';
import { assertAdmitted } from '../../core/admission/admission';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import { buildSubmittedWorkflow } from '../../core/domain/workload/repairs/buildNewWorkflow';
import { authorizeCronRun, toRepairTarget } from '../retry';
import { findSuspensionRefusal } from './findSuspensionRefusal';
import type { CronSuspensionServices } from './services';
import { buildSuspenderManager } from './suspender';
import { formatUpgradeCommand } from '../../core/runtime/installerCommands';

/** Does what `argo cron suspend` or `argo cron resume` does. */
export async function setSuspension(
  context: CallContext<CronSuspensionServices>,
  ref: WorkloadRef,
  suspend: boolean,
): Promise<RequestResult> {
  const { admit, clock, sealer } = context;
  const request = await authorizeCronRun(
    context,
    ref,
    `argo cron ${suspend ? 'suspend' : 'resume'} ${ref.name}`,
  );
  const { store, cron, by } = request;
  const refusal = findSuspensionRefusal(context, request, { cron, suspend });
  if (refusal) throw refusal;
  // Suspending begins no work, so it also works under an emergency stop.
  if (!suspend)
    await assertAdmitted(admit, {
      operation: 'launch',
      target: toRepairTarget(
        request,
        buildSubmittedWorkflow(cron, clock.now()),
      ),
    });
  const place = { sealer, clusterUid: store.clusterUid };
  // It also writes if the cache has the wanted state, so that an outdated cache ends in a conflict.
  await store
    .setCronSuspension(cron, {
      suspend,
      fieldManager: suspend
        ? buildSuspenderManager(place, cron, by)
        : undefined,
    })
    .catch(error => {
      throw explainRefusal(error, ref);
    });
  const changed = suspend !== (cron.spec?.suspend === true);
  const state = suspend ? 'suspended' : 'active';
  return {
    changed,
    message: `The CronWorkflow ${ref.name} is ${
      changed ? 'now' : 'already'
    } ${state}`,
  };
}

function explainRefusal(
  error: unknown,
  { namespace, name }: WorkloadRef,
): unknown {
  if (error instanceof ConflictError)
    return new ConflictError(
      `The CronWorkflow ${name} has just changed. Check it, and try again`,
    );
  return error instanceof ForwardedError &&
    /cannot patch resource/.test(error.message)
    ? new ConflictError(
        `The backend may not change this CronWorkflow. An administrator can allow it with ${formatUpgradeCommand()} --connect ${namespace}`,
        error,
      )
    : error;
}
