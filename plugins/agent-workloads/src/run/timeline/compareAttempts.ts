import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { MASK } from '../../form/secretValues';
import { toTimeline } from './spans';
import { getStepTitle } from '../../shared/format/stepTitle';

type Attempt = Pick<AttemptView, 'nodes' | 'workflowName' | 'finishedAt'>;

/** The same step in two attempts. Absent where the attempt does not have it. */
export type StepPair = {
  /** Its name without the name of the run. */
  key: string;
  displayName: string;
  shown?: NodeView;
  other?: NodeView;
};

/** A value that differs in the other attempt, or that may differ. */
export type Change = {
  name: string;
  shown?: string;
  other?: string;
  /** Set if the page can't tell, because it lacks all or part of a value. */
  isUnknown?: true;
};

/** An image, input or output of a step that differs. */
export type StepChange = Change & { step: string };

/** What two attempts have in common, and what not. */
export type Comparison = {
  images: readonly StepChange[];
  inputs: readonly StepChange[];
  outputs: readonly StepChange[];
  pairs: readonly StepPair[];
};

export function compareAttempts([shown, other]: readonly [
  Attempt,
  Attempt,
]): Comparison {
  const pairs = pairSteps(shown, other);
  return {
    pairs,
    images: listStepChanges(pairs, listImages),
    inputs: listStepChanges(pairs, step => step.inputs),
    outputs: listStepChanges(pairs, step => step.outputs),
  };
}

/** Pairs the steps of two attempts, in the order of their start. Failed ones come first, and steps that only the other one has come last. */
function pairSteps(shown: Attempt, other: Attempt): StepPair[] {
  const others = indexSteps(other);
  const pairs = [...indexSteps(shown)].map(([key, step]) => ({
    key,
    displayName: getStepTitle(step),
    shown: step,
    other: others.get(key),
  }));
  const shownKeys = new Set(pairs.map(({ key }) => key));
  const missing = [...others]
    .filter(([key]) => !shownKeys.has(key))
    .map(([key, step]) => ({
      key,
      displayName: getStepTitle(step),
      other: step,
    }));
  return [
    ...pairs.filter(pair => hasFailed(pair.shown)),
    ...pairs.filter(pair => !hasFailed(pair.shown)),
    ...missing,
  ];
}

function hasFailed({ phase }: NodeView): boolean {
  return phase === 'Failed' || phase === 'Error';
}

/** Argo starts each step's name with the name of its run, which is another one in each attempt. */
function indexSteps(attempt: Attempt): Map<string, NodeView> {
  const prefix = attempt.workflowName ?? '';
  return new Map(
    toTimeline(attempt).rows.map(({ step }) => [
      // A dot follows in a DAG, and a bracket in a list of steps.
      step.name.startsWith(prefix)
        ? step.name.slice(prefix.length).replace(/^\./, '')
        : step.name,
      step,
    ]),
  );
}

/** The values that differ. Names one that many steps share only once, with the first step. */
function listStepChanges(
  pairs: readonly StepPair[],
  select: (step: NodeView) => NodeView['inputs'],
): StepChange[] {
  const changes = new Map<string, StepChange>();
  for (const { displayName, shown, other } of pairs) {
    // A step that has not started has no inputs yet.
    const [own, others] = [shown, other].map(step => step && select(step));
    if (own && others) {
      for (const change of diffValues(toValueMap(own), toValueMap(others))) {
        const key = JSON.stringify(change);
        if (!changes.has(key))
          changes.set(key, { step: displayName, ...change });
      }
    }
  }
  return [...changes.values()];
}

/** By container. Undefined if the step's pod or its template is unknown. */
function listImages({ pod }: NodeView): NodeView['inputs'] {
  return pod?.containers.length
    ? pod.containers.map(({ name, image }) => ({ name, value: image }))
    : undefined;
}

/** Values by their names. Undefined for one that exists but isn't known, such as one from a ConfigMap. */
export type Values = ReadonlyMap<string, string | undefined>;

/** How the backend marks a value that it shortened. */
const CUT = /…$|^\[Cut here\./m;

/** The values that differ or may differ. Empty unless both sides are known. */
export function diffValues(shown?: Values, other?: Values): Change[] {
  if (!shown || !other) return [];
  return [...new Set([...shown.keys(), ...other.keys()])].flatMap(name => {
    const change = { name, shown: shown.get(name), other: other.get(name) };
    if (!shown.has(name) || !other.has(name)) return [change];
    const isSame = change.shown === change.other;
    // Each run has its own secrets, so a mask on either side says nothing.
    const isUnknown = [change.shown, change.other].some(
      text =>
        text === undefined || text.includes(MASK) || (isSame && CUT.test(text)),
    );
    if (isUnknown) return [{ ...change, isUnknown }];
    return isSame ? [] : [change];
  });
}

/** A step that failed declares outputs for which it has no value. */
function toValueMap(values: NonNullable<NodeView['inputs']>): Values {
  return new Map(
    values.flatMap(({ name, value }) =>
      value === undefined ? [] : [[name, value]],
    ),
  );
}

export type Difference =
  | { kind: 'only'; in: 'shown' | 'other' }
  | { kind: 'longer' | 'shorter'; ms: number };

type Times = Pick<NodeView, 'startedAt' | 'finishedAt'>;

/** What is different in the shown attempt. Undefined if it took the same time, or if one is not at its end. */
export function compareDurations([shown, other]: readonly [
  Times | undefined,
  Times | undefined,
]): Difference | undefined {
  if (!shown || !other) {
    return { kind: 'only', in: shown ? 'shown' : 'other' };
  }
  const [now, before] = [getDurationMs(shown), getDurationMs(other)];
  if (now === undefined || before === undefined) {
    return undefined;
  }
  const ms = Math.abs(now - before);
  // Argo counts in seconds.
  return ms < 1000
    ? undefined
    : { kind: now > before ? 'longer' : 'shorter', ms };
}

function getDurationMs({ startedAt, finishedAt }: Times): number | undefined {
  return startedAt && finishedAt
    ? Date.parse(finishedAt) - Date.parse(startedAt)
    : undefined;
}
