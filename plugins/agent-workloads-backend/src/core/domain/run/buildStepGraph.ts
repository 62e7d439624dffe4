import {
  errorCause,
  type NodeView,
  withoutTerminalCodes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describeMissingAgentAccount } from '../argo/pods/agentPod';
import type { ArgoNode, ArgoParameter } from '../argo/types';
import type { PlannedStep } from '../pipeline/plannedSteps';
import {
  formatBlockedStep,
  findKnownPodProblem,
  findPodStartProblem,
} from '../argo/pods/findPodStartProblem';
import { INIT_KILLED_PATTERN } from '../argo/pods/findFailureKind';
import { truncate } from '../text';
import { hasFailed } from '../argo/nodes/hasFailed';
import { sortLoopItems } from '../argo/nodes/sortLoopItems';

export interface StepGraphOptions {
  /** Name of the Workflow. Undefined before it exists. */
  workflowName: string | undefined;
  nodes: Readonly<Record<string, ArgoNode>>;
  plan: readonly PlannedStep[];
}

const LEAF_NODE_TYPES = new Set([
  'Pod',
  'Suspend',
  'Retry',
  'Skipped',
  'HTTP',
  'Plugin',
  'Container',
]);
const MAX_VALUE_LENGTH = 4096;
/** A step can have many tries. */
const MAX_FAILURE_LENGTH = 512;
/** Each item of a loop has an edge to each item of the next loop. */
export const MAX_EDGES = 20_000;

class NodeIndex {
  readonly #byName = new Map<string, ArgoNode>();
  readonly #byId: Readonly<Record<string, ArgoNode>>;
  readonly #tries = new Set<string>();
  readonly #leaves: readonly ArgoNode[];
  /** The leaves within each loop or retried group, by its name. */
  readonly #items: Map<string | undefined, ArgoNode[]>;

  constructor(nodes: Readonly<Record<string, ArgoNode>>) {
    this.#byId = nodes;
    for (const node of Object.values(nodes)) {
      this.#byName.set(node.name, node);
      if (node.type === 'Retry')
        for (const child of node.children ?? [])
          if (nodes[child]?.name.startsWith(`${node.name}(`))
            this.#tries.add(child);
    }
    this.#leaves = sortLoopItems(
      Object.values(nodes).filter(
        node => LEAF_NODE_TYPES.has(node.type) && !this.#tries.has(node.id),
      ),
    );
    this.#items = Map.groupBy(
      this.#leaves,
      ({ name }) => /^([^(]*)\(/.exec(name)?.[1],
    );
  }

  findByName(name: string): ArgoNode | undefined {
    return this.#byName.get(name);
  }

  /** The tries of a retried step, oldest first. */
  listTries(node: ArgoNode): ArgoNode[] {
    return (node.children ?? []).flatMap(id => {
      const child = this.#byId[id];
      return child && this.#tries.has(id) ? [child] : [];
    });
  }

  listLeaves(): readonly ArgoNode[] {
    return this.#leaves;
  }

  /** The nodes of a planned step. A loop has one for each item, and a node of its own only in a DAG. */
  listStepNodes(name: string, loop: boolean): ArgoNode[] {
    const node = this.#byName.get(name);
    if (!node && !loop) return [];
    if (node && LEAF_NODE_TYPES.has(node.type)) return [node];
    const items = this.#items.get(name) ?? [];
    return items.length === 0 && node?.type === 'TaskGroup' ? [node] : items;
  }
}

/**
 * Builds the steps and gates that the UI shows. Includes those that have not started. Leaves out groups and single
 * tries. `children` are the next steps and gates.
 */
export function buildStepGraph(options: StepGraphOptions): NodeView[] {
  const { plan, workflowName = '' } = options;
  const index = new NodeIndex(options.nodes);
  const viewsByPath = new Map<string, NodeView[]>();
  for (const step of plan) {
    const members = index.listStepNodes(
      `${workflowName}${step.path}`,
      step.loop,
    );
    const views = members.map(node => toNodeView(node, index));
    viewsByPath.set(
      step.path,
      views.length > 0 ? views : [toPlannedNodeView(step, workflowName, index)],
    );
  }
  let remainingEdges = MAX_EDGES;
  for (const step of plan)
    for (const before of remainingEdges > 0 ? step.after : [])
      for (const view of viewsByPath.get(before) ?? []) {
        const next = (viewsByPath.get(step.path) ?? []).slice(
          0,
          remainingEdges,
        );
        view.children.push(...next.map(({ id }) => id));
        remainingEdges -= next.length;
      }
  const planned = [...viewsByPath.values()].flat();
  const shown = new Set(planned.map(view => view.id));
  // A skipped group has a node like a step's. The graph shows the group's steps instead.
  const groups = new Set(
    plan.flatMap(step => step.groups.map(path => `${workflowName}${path}`)),
  );
  // Nodes outside the plan, e.g. exit handlers.
  const extra = index
    .listLeaves()
    .filter(node => !shown.has(node.id) && !groups.has(node.name));
  return [...planned, ...extra.map(node => toNodeView(node, index))];
}

/** Counts the steps and gates: how many are done, and how many there are. */
export function computeProgress(
  views: readonly NodeView[],
  plan: readonly PlannedStep[],
): { done: number; total: number } {
  if (plan.length === 0) return { done: 0, total: 0 };
  const done = views.filter(
    ({ phase }) => phase === 'Succeeded' || phase === 'Skipped',
  );
  return { done: done.length, total: views.length };
}

/** Phase of a step that has no node, because Argo skipped its group. */
function toSkippedPhase({ phase }: ArgoNode): NodeView['phase'] {
  return phase === 'Skipped' ? 'Skipped' : 'Omitted';
}

function toPlannedNodeView(
  step: PlannedStep,
  workflowName: string,
  index: NodeIndex,
): NodeView {
  const group = step.groups
    .map(path => index.findByName(`${workflowName}${path}`))
    .find(node => node?.phase === 'Skipped' || node?.phase === 'Omitted');
  return {
    id: `planned:${step.path.replace(/^\./, '')}`,
    name: `${workflowName}${step.path}`,
    displayName: step.task || step.template,
    ...(step.title && { title: step.title }),
    type: step.kind === 'gate' ? 'Suspend' : 'Pod',
    phase: group ? toSkippedPhase(group) : 'NotStarted',
    templateName: step.template,
    children: [],
  };
}

function toNodeView(node: ArgoNode, index: NodeIndex): NodeView {
  const tries = index.listTries(node);
  const last = tries.at(-1);
  const message = getNodeMessage(node, tries);
  const waiting = node.type === 'Suspend' && node.phase === 'Running';
  const templateName = node.templateRef?.template ?? node.templateName;
  const exitCode = node.outputs?.exitCode ?? last?.outputs?.exitCode;
  const pod = last ?? node;
  const blocked =
    pod.type === 'Pod' && pod.phase === 'Pending'
      ? findPodStartProblem(pod.message ?? '')
      : undefined;
  const failedContainer = findFailedContainer(pod);
  return {
    id: node.id,
    name: node.name,
    displayName: node.displayName ?? node.name,
    type: node.type === 'Retry' ? (last?.type ?? 'Pod') : node.type,
    phase: waiting ? 'Waiting' : (node.phase ?? 'Pending'),
    ...(message !== undefined && {
      message: truncate(message, MAX_VALUE_LENGTH),
    }),
    ...(templateName && { templateName }),
    ...(node.startedAt && { startedAt: node.startedAt }),
    ...(node.finishedAt && { finishedAt: node.finishedAt }),
    children: [],
    inputs: toParameterViews(node.inputs?.parameters),
    outputs: toParameterViews(
      node.outputs?.parameters ?? last?.outputs?.parameters,
    ),
    ...(blocked && { blocked }),
    ...(failedContainer && { failedContainer }),
    ...(exitCode !== undefined && { exitCode }),
    ...(tries.length > 0 && {
      attempts: tries.length,
      tries: tries.map(toTryView),
    }),
  };
}

/** Argo names the container that failed a pod. If that is `wait`, the step didn't write an output, so its own log tells why. */
function findFailedContainer(pod: ArgoNode): string | undefined {
  if (pod.type !== 'Pod' || !hasFailed(pod)) return undefined;
  const [, name] =
    /^([a-z0-9][-a-z0-9]{0,62}): \w+ \(exit code \d+\)/.exec(
      pod.message ?? '',
    ) ?? [];
  return name === 'main' || name === 'wait' ? undefined : name;
}

function toTryView(node: ArgoNode) {
  const { id, phase = 'Pending', startedAt, finishedAt, message } = node;
  return {
    id,
    phase,
    ...(startedAt && { startedAt }),
    ...(finishedAt && { finishedAt }),
    ...(message &&
      hasFailed(node) && {
        message: truncate(describeStepFailure(message), MAX_FAILURE_LENGTH),
      }),
  };
}

/** For a failed step, returns the message of its last try. Argo's own message only says that no retries are left. */
function getNodeMessage(
  node: ArgoNode,
  tries: readonly ArgoNode[],
): string | undefined {
  const last = tries.at(-1)?.message ?? node.message;
  if (!hasFailed(node)) return node.message ?? last;
  const failure = last && describeStepFailure(last);
  return failure && tries.length > 1
    ? `${failure} (tried ${tries.length} times)`
    : failure;
}

/** Why a step or try failed, in readable form. A traceback is reduced to its cause, because the log has the rest. */
function describeStepFailure(rawMessage: string): string {
  const message = withoutTerminalCodes(rawMessage);
  if (INIT_KILLED_PATTERN.test(message)) return 'An init container was killed';
  return (
    describePodRejection(message) ??
    describeMissingAgentAccount(message) ??
    describeMissingOutput(message) ??
    errorCause(message) ??
    describeExitCode(message) ??
    message.replace(/^main: (?:Error \(exit code \d+\): |(?=OOMKilled))/, '')
  );
}

/** Argo's message for a container that failed without saying why. */
function describeExitCode(message: string): string | undefined {
  const [, container = 'main', code] =
    /^(?:([-\w]+): )?Error \(exit code (\d+)\)$/.exec(message) ?? [];
  const place = container === 'main' ? '' : ` in container ${container}`;
  return code && `Exit code ${code}${place}`;
}

const POD_REJECTED_PATTERN =
  /^(?:task '[^']+' errored: )?(?:pods? "[^"]+" is (?:forbidden|invalid)|admission webhook "[^"]+" denied)/i;

/** Why the cluster rejected a pod. Argo then fails the step immediately, unless the cause is an exceeded quota. */
function describePodRejection(message: string): string | undefined {
  const problem = POD_REJECTED_PATTERN.test(message)
    ? findKnownPodProblem(message)
    : undefined;
  return problem && formatBlockedStep(problem);
}

/** The file of an output that the step's program did not write. */
function describeMissingOutput(message: string): string | undefined {
  const [, file] =
    /^wait: .*?(\/\S+?):? no such file or directory/.exec(message) ?? [];
  return file && `It ended without the file ${file}, which it must write`;
}

/** True if a step's view has only the start of an output. */
export function hasTruncatedOutput({ outputs = [] }: NodeView): boolean {
  return outputs.some(({ value = '' }) => isTruncatedValue(value));
}

export function isTruncatedValue(value: string): boolean {
  return value.endsWith('…') && Array.from(value).length === MAX_VALUE_LENGTH;
}

function toParameterViews(list: readonly ArgoParameter[] | undefined) {
  return (list ?? []).map(({ name, value }) =>
    value === undefined
      ? { name }
      : { name, value: truncate(value, MAX_VALUE_LENGTH) },
  );
}
