import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { translateError } from './errors';
import { buildResourcePath, KINDS } from './kinds';
import type { KubeHttp } from './KubeHttp';
import type { ObjectRef } from './storedObjects';
import { WORKFLOW_LABEL } from '../domain/pipeline/network/networkPolicies';

const NODE_ID_ANNOTATION = 'workflows.argoproj.io/node-id';
const PAGE_SIZE = '100';

export interface StepPod extends ObjectRef {
  uid: string;
  nodeId: string;
  hasEnded: boolean;
  /** The name of an init container that ran out of memory. */
  oomKilledInit?: string;
}

interface PodStatus {
  phase?: string;
  initContainerStatuses?: Array<{
    name: string;
    state?: { terminated?: { reason?: string } };
  }>;
}

interface PodList {
  metadata?: { continue?: string };
  items: Array<{ metadata: ObjectMeta; status?: PodStatus }>;
}

/** The pods of a Workflow's steps, without Argo's helpers. */
export async function listStepPods(
  http: Pick<KubeHttp, 'request'>,
  workflow: ObjectRef & { uid: string },
): Promise<StepPod[]> {
  const { namespace } = workflow;
  const pods: StepPod[] = [];
  let next: string | undefined;
  try {
    do {
      const page: PodList = await http.request({
        path: buildResourcePath(KINDS.pods, { namespace }),
        query: {
          labelSelector: `${WORKFLOW_LABEL}=${workflow.name}`,
          limit: PAGE_SIZE,
          continue: next,
        },
      });
      for (const { metadata, status } of page.items) {
        const { name, uid, annotations, ownerReferences } = metadata;
        const nodeId = annotations?.[NODE_ID_ANNOTATION];
        const hasEnded = ['Succeeded', 'Failed'].includes(status?.phase ?? '');
        const oomKilledInit = status?.initContainerStatuses?.find(
          ({ state }) => state?.terminated?.reason === 'OOMKilled',
        )?.name;
        if (
          nodeId &&
          ownerReferences?.some(owner => owner.uid === workflow.uid)
        )
          pods.push({ namespace, name, uid, nodeId, hasEnded, oomKilledInit });
      }
      next = page.metadata?.continue;
    } while (next);
  } catch (error) {
    throw translateError(error, `listing the pods in ${namespace}`);
  }
  return pods;
}
