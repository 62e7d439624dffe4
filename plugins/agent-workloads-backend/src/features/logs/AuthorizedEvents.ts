import {
  agentWorkloadReadPermission,
  type RunEvent,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AttemptRef } from '../../core/api/artifacts/AuthorizedArtifacts';
import { lastTimeOf } from '../../core/domain/pods/KubeEvent';
import { runEvents } from '../../core/domain/run/runEvents';
import { podsOf } from '../../core/domain/run/stepLog';
import type { Clusters } from '../../core/kube/Clusters';
import { secretMask } from './secretMask';
import type { EventTarget } from '../../core/kube/ClusterStore';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { WorkloadPermissions } from '../../core/api/permissions/WorkloadPermissions';
import type { SeenAttempt } from '../../core/api/workloads/Attempts';
import type { AuthorizedWorkloads } from '../../core/api/workloads/AuthorizedWorkloads';
import type { CallOptions } from '../../core/api/workloads/Callers';

interface Options {
  workloads: Pick<AuthorizedWorkloads, 'seeAttempt'>;
  permissions: Pick<WorkloadPermissions, 'ask'>;
  clusters: Clusters;
  secretsOf(ref: WorkloadRef): Promise<string[]>;
}

/** Tells callers who may read a workload what Kubernetes and Argo reported about an attempt. */
export class AuthorizedEvents {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async list(
    ref: AttemptRef,
    { credentials, signal }: CallOptions & { signal: AbortSignal },
  ): Promise<RunEvent[]> {
    const { workloads, permissions, clusters, secretsOf } = this.#options;
    const permission = { readable: agentWorkloadReadPermission };
    const { readable } = await permissions.ask(credentials, permission);
    const attempt = await workloads.seeAttempt(ref, { credentials, readable });
    const store = clusters.get(ref.cluster);
    // The archive also has runs of clusters that are no longer in the config.
    if (!store) return [];
    const targets = targetsOf(ref, attempt);
    const events = await store.listEvents(ref.namespace, targets, signal);
    const { startedAt = '' } = attempt.view;
    // A deleted run may have had pods of the same names.
    const own = events.filter(
      event =>
        event.involvedObject?.kind !== 'Pod' ||
        lastTimeOf(event).getTime() >= (Date.parse(startedAt) || 0),
    );
    const mask = secretMask(await secretsOf(ref));
    return runEvents(own, attempt.view, text => masked(text, mask));
  }
}

/** The latest pods come first, because a busy cluster tells only about the first objects. */
function targetsOf(
  { name }: AttemptRef,
  { view, workloadUid }: SeenAttempt,
): EventTarget[] {
  const { workflowName, workflowUid } = view;
  const pods = podsOf(view).sort((a, b) =>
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
function masked(text: string, mask: (text: string) => string): string {
  const bytes = Buffer.from(text, 'utf8').toString('latin1');
  return Buffer.from(mask(bytes), 'latin1').toString('utf8');
}
