import type { RunEvent } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describeKubeEvent } from '../argo/pods/describeKubeEvent';
import {
  getLastEventTime,
  formatRawEvent,
  getEventVersion,
  type KubeEvent,
} from '../argo/pods/KubeEvent';
import { truncate } from '../text';
import { listRunPods, type PodNameSource } from './stepLog';

const MAX_EVENTS = 500;
const MAX_TEXT_LENGTH = 2048;
/** Argo writes it on its events about steps. */
const NODE_ID_ANNOTATION = 'workflows.argoproj.io/node-id';
/** Argo reports a step as running even if it failed immediately. The next event reports the failure. */
const FAILED_START = /^WorkflowNodeRunning: .+?: /s;
/** The controller's own events need no rewording. */
const WORKLOAD_KIND = 'AgentWorkload';

type StepRef = Pick<RunEvent['about'], 'step' | 'nodeId'>;

/** What happened in a run, newest first. Aggregates identical events. `mask` removes secrets. */
export function buildRunEvents(
  events: readonly KubeEvent[],
  run: PodNameSource,
  mask: (text: string) => string,
): RunEvent[] {
  const getStep = createStepFinder(run);
  const found = new Map<string, RunEvent>();
  const newestFirst = events
    .map(event => ({
      event,
      at: getLastEventTime(event).toISOString(),
      step: getStep(event),
    }))
    // Argo also emits events for step groups, which the UI does not show.
    .filter(({ event, step }) => step.nodeId || !getEventNodeId(event))
    .filter(({ event }) => !FAILED_START.test(formatRawEvent(event)))
    .sort(
      (a, b) =>
        b.at.localeCompare(a.at) ||
        getEventVersion(b.event) - getEventVersion(a.event),
    );
  for (const { event, at, step } of newestFirst) {
    const { kind = '', name = '' } = event.involvedObject ?? {};
    const isWorkloadEvent = kind === WORKLOAD_KIND;
    const original = formatRawEvent(event);
    const message = isWorkloadEvent
      ? (event.message ?? original)
      : describeKubeEvent(event);
    const view: RunEvent = {
      at,
      count: event.series?.count ?? event.count ?? 1,
      severity: event.type === 'Warning' ? 'Warning' : 'Normal',
      about: { kind, name, ...step },
      message: truncate(mask(message), MAX_TEXT_LENGTH),
      ...(!isWorkloadEvent &&
        message !== original && {
          original: truncate(mask(original), MAX_TEXT_LENGTH),
        }),
    };
    const key = JSON.stringify([view.about, view.severity, view.message]);
    const newer = found.get(key);
    if (newer) newer.count += view.count;
    else if (found.size < MAX_EVENTS) found.set(key, view);
  }
  return [...found.values()];
}

/** Finds the step of an event by the pod, or by Argo's node id annotation. */
function createStepFinder(run: PodNameSource): (event: KubeEvent) => StepRef {
  const pods = listRunPods(run).map(({ podName, node, step }) => ({
    podName,
    ref: { step: step.displayName, nodeId: node.id },
  }));
  const byPod = new Map(pods.map(({ podName, ref }) => [podName, ref]));
  const byNode = new Map<string, StepRef>([
    ...run.nodes.map(
      ({ id, displayName }) => [id, { step: displayName, nodeId: id }] as const,
    ),
    ...pods.map(({ ref }) => [ref.nodeId, ref] as const),
  ]);
  return event =>
    byPod.get(event.involvedObject?.name ?? '') ??
    byNode.get(getEventNodeId(event) ?? '') ??
    {};
}

function getEventNodeId({ metadata }: KubeEvent): string | undefined {
  return metadata.annotations?.[NODE_ID_ANNOTATION];
}
