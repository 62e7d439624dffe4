import { findReachable } from '../../findReachable';
import { evaluateDepends } from '../next/evaluateConditions';
import { hasResult } from '../next/followGroupInTemplate';
import { resolveCondition } from '../next/resolveCondition';
import type { ArgoNode, ArgoTask, Workflow } from '../types';
import { hasFailed } from './hasFailed';
import { isInExitHandler, locateNode } from './locateNode';
import { isStepNode } from './resetNodes';
import { walkUpstream } from './upstreamNodes';

type Nodes = Readonly<Record<string, ArgoNode>>;

interface FailureHandler {
  handler: ArgoNode;
  failed: ArgoNode;
  /** True if the step would also have started without the failure. Its script may still react to it. */
  alwaysRuns: boolean;
}

/** The node whose lifecycle hook a step is, or is in. */
const HOOK_OWNER = /^(.*)\.hooks\.[-\w]+(?:[.[(].*)?$/s;

/**
 * Finds a step that started because another failed, such as a rollback, and that may have undone what the `retried`
 * steps rely on. One that came before all of them doesn't count, because they have already run after it. If there
 * is none, finds a step that followed a failure for another reason, such as a teardown.
 */
export function findFailureHandler(
  workflow: Workflow,
  nodes: Nodes,
  retried: readonly ArgoNode[],
): FailureHandler | undefined {
  const steps = Object.values(nodes).filter(node => !isInExitHandler(node));
  const listChildren = (id: string) => nodes[id]?.children ?? [];
  const failures = steps.filter(
    node => hasFailed(node) && (isStepNode(node) || node.type === 'Retry'),
  );
  const afterFailure = findReachable(
    failures.flatMap(({ id, name }) =>
      // A try doesn't follow its step.
      listChildren(id).filter(
        child => !nodes[child]?.name.startsWith(`${name}(`),
      ),
    ),
    listChildren,
  );
  const failedNames = [
    ...new Set(
      failures.map(({ displayName }) => displayName.replace(/\(.*/s, '')),
    ),
  ];
  const byName = new Map(steps.map(node => [node.name, node]));

  const findCause = (step: ArgoNode): FailureHandler | undefined => {
    const [, ownerName] = HOOK_OWNER.exec(step.name) ?? [];
    if (ownerName !== undefined) {
      const owner = byName.get(ownerName);
      // Like the exit handler, a hook of the whole run follows its end rather than a step.
      return owner?.boundaryID &&
        hasFailed(owner) &&
        !startedBefore(step, owner)
        ? { handler: step, failed: owner, alwaysRuns: false }
        : undefined;
    }
    if (!afterFailure.has(step.id)) return undefined;
    const { calls } = locateNode(workflow, nodes, step);
    const tasks = calls?.map(({ task }) => task);
    const alwaysRuns = tasks !== undefined && !needsFailure(tasks, failedNames);
    const before = walkUpstream(nodes, [step.id]);
    const failed = failures.findLast(({ id }) => before.has(id));
    return failed && { handler: step, failed, alwaysRuns };
  };
  let following: FailureHandler | undefined;
  for (const step of steps.filter(hasRun)) {
    const found = findCause(step);
    if (!found || (found.alwaysRuns && following)) continue;
    const after = findReachable(listChildren(step.id), listChildren);
    if (!hasFailed(step) && retried.every(({ id }) => after.has(id))) continue;
    if (!found.alwaysRuns) return found;
    if (retried.some(({ id }) => id === found.failed.id)) following = found;
  }
  return following;
}

function startedBefore(hook: ArgoNode, owner: ArgoNode): boolean {
  return Date.parse(hook.startedAt ?? '') < Date.parse(owner.finishedAt ?? '');
}

/** After a stop or the deadline, Argo also gives nodes to pods that it never creates. */
function hasRun(node: ArgoNode): boolean {
  return node.type === 'Pod'
    ? Boolean(node.hostNodeName ?? node.outputs?.exitCode) || !hasFailed(node)
    : isStepNode(node);
}

/** False if the tasks that lead to a step would also have started it if nothing had failed. */
function needsFailure(
  tasks: readonly ArgoTask[],
  failedNames: readonly string[],
): boolean {
  // An outer task can pass a status on to the condition of an inner one.
  const text = JSON.stringify(tasks.map(task => [task.when, task.arguments]));
  const readsResult =
    /\.(status|exitCode)\b/.test(text) ||
    failedNames.some(name => text.includes(`.${name}.outputs`));
  const succeeds = (name: string) => {
    if (name.endsWith('.status')) return ['Succeeded'];
    return name.endsWith('.exitCode') ? ['0'] : undefined;
  };
  return tasks.some(
    ({ depends, when }) =>
      (depends &&
        evaluateDepends(depends, (_, result) =>
          result === 'AnySucceeded' || result === 'Daemoned'
            ? true
            : hasResult(undefined, ['Succeeded'], result),
        ) !== true) ||
      (when &&
        readsResult &&
        resolveCondition(String(when), succeeds).holds !== true),
  );
}
