import type { RunEvent } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import type { AttemptRef } from '../../core/api/artifacts/readArtifacts';
import { getAttemptMask } from '../../core/api/read/getAttemptMask';
import {
  CONTENT_PERMISSIONS,
  getDisclosure,
} from '../../core/api/masking/disclosure';
import { maskSentence } from '../../core/api/masking/maskValues';
import { redactEvent } from '../../core/api/masking/redactViews';
import type { HttpCaller } from '../../core/api/rest/handlers';
import type { AttemptSnapshot } from '../../core/api/read/AttemptReader';
import { loadAttempt } from '../../core/api/read/loadAttempt';
import { getLastEventTime } from '../../core/domain/argo/pods/KubeEvent';
import { buildRunEvents } from '../../core/domain/run/buildRunEvents';
import { maskLoopItems } from '../../core/domain/run/masking/loopItems';
import { listRunPods } from '../../core/domain/run/stepLog';
import { describeRemovedCluster } from '../../core/kube/Clusters';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import type { EventTarget } from '../../core/kube/storedObjects';
import type { LogServices } from './services';

/** Lists the Kubernetes and Argo events of an attempt, for callers who may read its workload. */
export async function listRunEvents(
  services: LogServices,
  ref: AttemptRef,
  { credentials, signal }: HttpCaller,
): Promise<RunEvent[]> {
  const { clusters } = services;
  const attempt = await loadAttempt({ ...services, credentials }, ref);
  const store = clusters.get(ref.cluster);
  if (!store) throw new ConflictError(describeRemovedCluster(ref.cluster));
  requireNamespace(store, ref.namespace, 'read', { kinds: [] });
  const targets = listEventTargets(ref, attempt);
  const events = await store.listEvents(ref.namespace, targets, signal);
  const { view, podNameFormat, replacedSteps } = attempt;
  // A deleted run may have had pods of the same names, and a retry also has the same Workflow.
  const from = Date.parse(view.startedAt ?? '') || 0;
  const to = (replacedSteps && Date.parse(view.finishedAt ?? '')) || Infinity;
  const own = events.filter(event => {
    const time = getLastEventTime(event).getTime();
    return (
      event.involvedObject?.kind === 'AgentWorkload' ||
      (time >= from && time <= to)
    );
  });
  const mask = await getAttemptMask(services, attempt);
  const disclosure = getDisclosure(
    await services.permissions.authorize(credentials, CONTENT_PERMISSIONS),
    attempt.resource,
    attempt.kind?.usesConnection ??
      getConnection(store, ref.namespace) !== undefined,
  );
  const nodes = view.nodes.map(node => ({
    ...node,
    displayName: maskLoopItems(node.displayName, mask),
  }));
  return buildRunEvents(own, { ...view, nodes, podNameFormat }, text =>
    maskSentence(text, mask),
  ).map(event => redactEvent(event, disclosure));
}

/** The latest pods come first, because on a busy cluster only the events of the first objects are returned. */
function listEventTargets(
  { name }: AttemptRef,
  { view, workloadUid, podNameFormat }: AttemptSnapshot,
): EventTarget[] {
  const { workflowName, workflowUid } = view;
  const pods = listRunPods({ ...view, podNameFormat }).sort((a, b) =>
    (b.node.startedAt ?? '').localeCompare(a.node.startedAt ?? ''),
  );
  return [
    { kind: 'AgentWorkload', name, uid: workloadUid },
    ...(workflowName
      ? [{ kind: 'Workflow', name: workflowName, uid: workflowUid }]
      : []),
    ...pods.map(({ podName }) => ({ kind: 'Pod', name: podName })),
  ];
}
