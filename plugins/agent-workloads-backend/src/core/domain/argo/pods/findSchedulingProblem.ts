import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CauseKind } from './causeKinds';

const CAPACITY_SUGGESTION = 'Let the pod ask for less, or add nodes';
const NODE_SELECTOR_SUGGESTION =
  'Correct the node selector and the tolerations of the pod, or add a node that fits';
const VOLUME_SUGGESTION =
  'Check the PersistentVolumeClaim and its storage class';

/** What the scheduler says about nodes, and what it means. The suggestion of the first match counts. */
const REASONS: ReadonlyArray<readonly [RegExp, string, string]> = [
  [
    /persistentvolumeclaim "([^"]+)" not found/g,
    'the PersistentVolumeClaim $1 does not exist',
    'Create it in the namespace, or correct its name',
  ],
  [
    /unbound immediate PersistentVolumeClaims|didn't find available persistent volumes to bind/g,
    'a PersistentVolumeClaim of the pod has no volume yet',
    VOLUME_SUGGESTION,
  ],
  [
    /volume node affinity conflict/g,
    'the volume of the pod is bound to another node',
    VOLUME_SUGGESTION,
  ],
  [/exceed max volume count/g, 'too many volumes', VOLUME_SUGGESTION],
  [/Insufficient ([\w./-]*\w)/g, 'too little $1', CAPACITY_SUGGESTION],
  [/Too many pods/g, 'too many pods', CAPACITY_SUGGESTION],
  [
    /taint \{([^:}]+)/g,
    'the pod does not tolerate the taint $1',
    NODE_SELECTOR_SUGGESTION,
  ],
  [
    /untolerated taint\(s\)/g,
    'the pod does not tolerate the taints of the nodes',
    NODE_SELECTOR_SUGGESTION,
  ],
  [
    /didn't match (?:Pod's )?node (?:affinity|selector)/g,
    'the node selector of the pod does not match',
    NODE_SELECTOR_SUGGESTION,
  ],
  [
    /node\(s\) were unschedulable/g,
    'the nodes are closed for new pods',
    'Open a node again (kubectl uncordon), or add nodes',
  ],
];

/**
 * Why a pod can't be scheduled. Omits node counts, because they change while nothing else does.
 * Undefined if the text is about something else.
 */
export function findSchedulingProblem(text: string): BlockedStep | undefined {
  const kind: CauseKind = /volume/i.test(text)
    ? 'VolumeUnavailable'
    : 'Unschedulable';
  if (/no nodes available to schedule pods/.test(text))
    return {
      kind,
      message: 'The cluster has no nodes',
      suggestion: 'Add nodes',
    };
  const [, schedulerMessage] =
    /(?:Unschedulable|FailedScheduling): ?(.*)/s.exec(
      text.replace(/\d+\/\d+ nodes are available: /, ''),
    ) ?? [];
  if (schedulerMessage === undefined) return undefined;
  // The rest of the message is about preemption.
  const [nodes = ''] = schedulerMessage.split(/\. |\.? preemption:/);
  const found = REASONS.flatMap(([pattern, template, suggestion]) =>
    [...nodes.matchAll(pattern)]
      .map(([, name = '']) => template.replace('$1', () => name.trim()))
      .sort()
      .map(reason => ({ reason, suggestion })),
  );
  const reasons = [...new Set(found.map(({ reason }) => reason))];
  return {
    kind,
    message: `The pod can't be scheduled: ${reasons.join(', ') || nodes}`,
    suggestion: found[0]?.suggestion ?? NODE_SELECTOR_SUGGESTION,
  };
}
