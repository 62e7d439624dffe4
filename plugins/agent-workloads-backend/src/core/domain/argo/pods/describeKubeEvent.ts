import { formatRawEvent, type KubeEvent } from './KubeEvent';
import { formatBlockedStep, findKnownPodProblem } from './findPodStartProblem';

/** E.g. `Failed node run-1.scraper: exit code 1`. Not all nodes have a message. */
const NODE_MESSAGE = /^\w+ node .+?(?:: (.+))?$/s;

/** Normal events of pods and Workflows, by reason. The pattern reads the message. */
const EVENT_MESSAGES: Record<
  string,
  readonly [pattern: RegExp, words: string]
> = {
  Scheduled: [/ to (\S+)$/, 'The pod was scheduled on the node $1'],
  Pulling: [/image "([^"]+)"/, 'Pulling the image $1'],
  Pulled: [/image "([^"]+)"/i, 'The node has the image $1'],
  BackOff: [
    /pulling image "([^"]+)"/,
    'The node waits before it pulls the image $1 again',
  ],
  Created: [/container:? (\S+)/i, 'The container $1 is ready to start'],
  Started: [/container:? (\S+)/i, 'The container $1 started'],
  Killing: [/container (\S+)/, 'The container $1 is being stopped'],
  Preempted: [/^/, 'The pod was preempted by one with a higher priority'],
  Evicted: [/(.+)/s, 'The pod was evicted: $1'],
  WorkflowRunning: [/^/, 'The run started'],
  WorkflowSucceeded: [/^/, 'The run completed'],
  WorkflowFailed: [/(.*)/s, 'The run failed: $1'],
  WorkflowTimedOut: [/^/, 'The run took too long'],
  WorkflowNodeRunning: [/^/, 'The step started'],
  WorkflowNodeSucceeded: [/^/, 'The step completed'],
  WorkflowNodeFailed: [NODE_MESSAGE, 'The step failed: $1'],
  WorkflowNodeError: [NODE_MESSAGE, 'The step failed: $1'],
};

/** Describes an event in plain words. Unknown events keep the text that Kubernetes reported. */
export function describeKubeEvent(event: KubeEvent): string {
  const original = formatRawEvent(event);
  const problem =
    event.type === 'Warning' ? findKnownPodProblem(original) : undefined;
  if (problem) return formatBlockedStep(problem);
  const { reason = '' } = event;
  // Anybody can write an event with the reason `constructor`.
  const [pattern, template] = Object.hasOwn(EVENT_MESSAGES, reason)
    ? (EVENT_MESSAGES[reason] ?? [])
    : [];
  const groups = pattern?.exec(event.message?.trim() ?? '');
  if (!template || !groups) return original;
  const [, detail] = groups;
  return detail
    ? template.replace('$1', () => detail)
    : template.replace(': $1', '');
}
