import { ConflictError, ServiceUnavailableError } from '@backstage/errors';
import {
  findOperatorDenial,
  type RepairRequest,
} from '../../core/api/control/findRepairRefusal';
import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import { buildSubmittedWorkflow } from '../../core/domain/workload/repairs/buildNewWorkflow';
import { findApprovalRefusal } from '../../core/domain/workload/repairs/findApprovalRefusal';
import { createTemplateLookup } from '../../core/kube/templates';
import type { CronSuspensionServices } from './services';
import { findSuspender } from './suspender';

/** Why the caller may not suspend or resume a CronWorkflow. The page and the write both ask this. */
export function findSuspensionRefusal(
  { sealer, clock }: Pick<CronSuspensionServices, 'sealer' | 'clock'>,
  request: RepairRequest,
  { cron, suspend }: { cron: CronWorkflow; suspend: boolean },
): Error | undefined {
  const { store, connection, person } = request;
  const denial = findOperatorDenial(request);
  if (denial || !person) return denial;
  if (store.manifestProblem)
    return new ServiceUnavailableError(store.manifestProblem);
  const { namespace } = connection;
  if (store.resolve(namespace, ['cronWorkflows', 'templates']).problem)
    return new ServiceUnavailableError(
      "The backend can't read the namespace's CronWorkflows and templates at the moment. Try again later",
    );
  if (cron.status?.phase === 'Stopped')
    return new ConflictError(
      'Its stopStrategy has applied, so it starts no runs either way',
    );
  if (suspend || cron.spec?.suspend !== true) return undefined;
  // Operators can always undo what an operator did. Any other suspension may be all that keeps a guarded job from running.
  if (findSuspender({ sealer, clusterUid: store.clusterUid }, cron))
    return undefined;
  const refusal = findApprovalRefusal(
    buildSubmittedWorkflow(cron, clock.now()),
    { connection, lookup: createTemplateLookup(store, namespace) },
    person,
  );
  return refusal
    ? new ConflictError(
        `It was suspended or changed outside Backstage, so resume it with Argo, kubectl or Git. ${refusal}`,
      )
    : undefined;
}
