import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listConnectedTemplates } from '../../core/kube/templates';
import { formatSubjectFlag } from './checkRbac';

const ROLE = 'agent-workloads-portal-retry';

/** Says how to enable retries in a namespace that has operators, or whose templates people can launch. */
export async function checkRetryRole(context: {
  store: ClusterStore;
  connection: Connection;
  user: string;
}): Promise<SetupLine[]> {
  const { store, connection, user } = context;
  const { namespace, operators } = connection;
  if (
    (!operators && listConnectedTemplates(store, connection).length === 0) ||
    (await store.mayDeletePods(namespace))
  )
    return [];
  return [
    {
      what: "Retries aren't enabled",
      healthy: true,
      note: true,
      reason: `A failed run can only start again from its first step. To retry it from the failed one, bind the optional ClusterRole ${ROLE}, which lets Backstage delete the finished pods of Workflows`,
      cure: [
        `kubectl -n ${namespace} create rolebinding ${ROLE} --clusterrole=${ROLE} ${formatSubjectFlag(
          user,
        )}`,
      ],
    },
  ];
}
