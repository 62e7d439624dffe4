import type { RunEvent } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  buildRunEvents,
  getLastEventTime,
  listRunPods,
  type AttemptRef,
  type AttemptSnapshot,
  type AuthorizedWorkloads,
  type CallOptions,
  type Clusters,
  type EventTarget,
  type WorkloadRef,
} from '../../core';
import { createSecretMask } from './createSecretMask';

interface Options {
  workloads: Pick<AuthorizedWorkloads, 'loadAttempt'>;
  clusters: Clusters;
  getSecrets(ref: WorkloadRef): Promise<string[]>;
}

/** Lists the Kubernetes and Argo events of an attempt, for callers who may read its workload. */
export class AuthorizedEvents {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async list(
    ref: AttemptRef,
    { credentials, signal }: CallOptions & { signal: AbortSignal },
  ): Promise<RunEvent[]> {
    const { workloads, clusters, getSecrets } = this.#options;
    const attempt = await workloads.loadAttempt(ref, { credentials });
    const store = clusters.get(ref.cluster);
    // The archive also has runs of clusters that are no longer in the config.
    if (!store) return [];
    const targets = listEventTargets(ref, attempt);
    const events = await store.listEvents(ref.namespace, targets, signal);
    const { startedAt = '' } = attempt.view;
    // A deleted run may have had pods of the same names.
    const own = events.filter(
      event =>
        event.involvedObject?.kind !== 'Pod' ||
        getLastEventTime(event).getTime() >= (Date.parse(startedAt) || 0),
    );
    const mask = createSecretMask(await getSecrets(ref));
    return buildRunEvents(own, attempt.view, text => maskUtf8Text(text, mask));
  }
}

/** The latest pods come first, because on a busy cluster only the events of the first objects are returned. */
function listEventTargets(
  { name }: AttemptRef,
  { view, workloadUid }: AttemptSnapshot,
): EventTarget[] {
  const { workflowName, workflowUid } = view;
  const pods = listRunPods(view).sort((a, b) =>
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

/** The mask works on bytes, each as one character. */
function maskUtf8Text(text: string, mask: (text: string) => string): string {
  const bytes = Buffer.from(text, 'utf8').toString('latin1');
  return Buffer.from(mask(bytes), 'latin1').toString('utf8');
}
