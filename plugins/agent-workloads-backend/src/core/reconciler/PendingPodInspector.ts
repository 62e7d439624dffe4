import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import { findEarliestTime } from '../domain/workload/gates/planGateActions';
import {
  getLastEventTime,
  type KubeEvent,
} from '../domain/argo/pods/KubeEvent';
import {
  findAgentProblem,
  getAgentPodName,
  isAgentStep,
} from '../domain/argo/pods/agentPod';
import type { CauseKind } from '../domain/argo/pods/causeKinds';
import { INIT_KILLED_PATTERN } from '../domain/argo/pods/findFailureKind';
import { findPendingCause } from '../domain/argo/pods/findPendingCause';
import { findEndingStep } from '../domain/run/describeStepFailures';
import type { Run } from '../domain/run/Run';
import { getLastTry, listRunPods, type StepPod } from '../domain/run/stepLog';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { ClusterStore } from '../kube/ClusterStore';

const INITIAL_DELAY_MS = 10_000;
const POLL_INTERVAL_MS = 15_000;
const TIMEOUT_MS = 5_000;
/** The first pods are enough: the others usually wait for the same reason. */
const MAX_PODS = 3;
/** A pod that was not inspected for this long has started. */
const INSPECTION_TTL_MS = 4 * POLL_INTERVAL_MS;

interface InspectorPorts {
  store: Pick<ClusterStore, 'listEvents' | 'listStepPods'>;
  logger: LoggerService;
}

interface PodInspection {
  at: number;
  blockedStep: BlockedStep | undefined;
}

/**
 * Finds out why pods don't start when Argo does not report it, e.g. if a volume can't be mounted. Inspects a pod after
 * 10 seconds, and then at most every 15 seconds.
 */
export class PendingPodInspector {
  /** Keyed by run uid and pod name. The latest inspection is the last entry. */
  readonly #inspections = new Map<string, PodInspection>();
  #problem: string | undefined;

  /** Adds the reasons to the steps of a run, and returns when to inspect again. */
  async explain(
    ports: InspectorPorts,
    { run, stage, stop, now: at }: ObservedWorkload,
    signal: AbortSignal,
  ): Promise<Pick<ObservedWorkload, 'run' | 'recheckPodsAt'>> {
    if (run && stage === 'over')
      return { run: await explainKilledInit(ports, run) };
    if (!run || stage !== 'running' || stop) return { run };
    const now = at.getTime();
    const pods = [
      ...listRunPods({ workflowName: run.name, nodes: run.graph }),
      ...run.graph.filter(isAgentStep).map(step => ({
        step,
        node: getLastTry(step),
        podName: getAgentPodName(run.name),
      })),
    ]
      .filter(({ node, step }) => node.phase === 'Pending' && !step.blocked)
      .slice(0, MAX_PODS);
    if (pods.length === 0) return { run };
    const due = pods.filter(
      pod => this.#getNextInspectionTime(run, pod) <= now,
    );
    if (due.length > 0) await this.#inspect(ports, run, due, { now, signal });
    const causes = new Map(
      pods.map(pod => [
        pod.step,
        this.#inspections.get(toPodKey(run, pod))?.blockedStep,
      ]),
    );
    return {
      run: {
        ...run,
        graph: run.graph.map(step => {
          const blocked = causes.get(step);
          return blocked ? { ...step, blocked } : step;
        }),
      },
      recheckPodsAt: findEarliestTime(
        pods.map(pod => new Date(this.#getNextInspectionTime(run, pod))),
      ),
    };
  }

  #getNextInspectionTime(run: Run, pod: StepPod): number {
    const last = this.#inspections.get(toPodKey(run, pod));
    if (last) return last.at + POLL_INTERVAL_MS;
    return getPodStartTime(pod) + INITIAL_DELAY_MS;
  }

  async #inspect(
    { store, logger }: InspectorPorts,
    run: Run,
    pods: readonly StepPod[],
    { now, signal }: { now: number; signal: AbortSignal },
  ): Promise<void> {
    const involvedObjects = pods.map(({ podName }) => ({
      kind: 'Pod',
      name: podName,
    }));
    const timeoutSignal = AbortSignal.any([
      signal,
      AbortSignal.timeout(TIMEOUT_MS),
    ]);
    let events: KubeEvent[] = [];
    try {
      events = await store.listEvents(
        run.namespace,
        involvedObjects,
        timeoutSignal,
      );
      this.#problem = undefined;
    } catch (error) {
      // The run continues without a reason. Log the error once, not on every inspection.
      const problem = String(error);
      if (problem !== this.#problem)
        logger.warn('Failed to list events of pending pods', { problem });
      this.#problem = problem;
    }
    for (const pod of pods) {
      // A deleted run may have had a pod of the same name.
      const podEvents = events.filter(
        event =>
          event.involvedObject?.name === pod.podName &&
          getLastEventTime(event).getTime() >= getPodStartTime(pod),
      );
      this.#inspections.delete(toPodKey(run, pod));
      this.#inspections.set(toPodKey(run, pod), {
        at: now,
        blockedStep: isAgentStep(pod.step)
          ? findAgentProblem(podEvents)
          : (findPendingCause(podEvents) ?? findLeftoverPod(run, pod)),
      });
    }
    for (const [key, { at }] of this.#inspections) {
      if (at > now - INSPECTION_TTL_MS) break;
      this.#inspections.delete(key);
    }
  }
}

/** Only the pod says which init container ran out of memory. */
async function explainKilledInit(
  { store, logger }: InspectorPorts,
  run: Run,
): Promise<Run> {
  const step = findEndingStep(run);
  const node = step && run.nodes[getLastTry(step).id];
  if (!node || !INIT_KILLED_PATTERN.test(node.message ?? '')) return run;
  const pods = await store.listStepPods(run).catch(error => {
    logger.warn('Failed to list the pods of a failed run', error);
    return [];
  });
  const container = pods.find(pod => pod.nodeId === node.id)?.oomKilledInit;
  if (!container) return run;
  const blocked = {
    kind: 'OutOfMemory' satisfies CauseKind,
    container,
    message: `The init container ${container} ran out of memory`,
    suggestion: 'Raise its memory limit',
  };
  const graph = run.graph.map(one =>
    one === step ? { ...one, blocked } : one,
  );
  return { ...run, graph };
}

/** Argo takes the pod of the failed attempt for the new one, but no longer follows it. A Stop would wait for the exit handler, whose name is taken too. */
function findLeftoverPod(
  { isResumedRetry, nodes }: Run,
  { node, podName }: StepPod,
): BlockedStep | undefined {
  const own = nodes[node.id];
  return isResumedRetry && !own?.hostNodeName && !own?.message
    ? {
        message: `The retry was resumed in Argo, so the failed pod ${podName} wasn't deleted, and its name is still taken. Terminate the run, and then select Run again`,
      }
    : undefined;
}

function getPodStartTime({ node }: StepPod): number {
  return Date.parse(node.startedAt ?? '') || 0;
}

function toPodKey(run: Run, { podName }: StepPod): string {
  return `${run.uid}/${podName}`;
}
