import type { ArgoNode, ArgoTask, ArgoTemplate, Workflow } from '../types';
import { findTaskByName } from '../templates/findByName';
import {
  createRunSource,
  findNodeTemplate,
} from '../templates/resolveTemplate';

/** A step or task, and the `steps` or `dag` template that has it. */
export interface Call {
  task: ArgoTask;
  group: ArgoTemplate;
}

export interface NodeLocation {
  template: ArgoTemplate | undefined;
  /** What leads to the node, innermost first. Undefined if a part of that is unknown. */
  calls: Call[] | undefined;
}

/** Argo's own limit for recursion. */
const MAX_DEPTH = 100;
/** What Argo appends to a group's name: the row of a step, its name, and a loop's item or the number of a try. */
const CALL_SUFFIX = /^(?:\[\d+\])?\.([-\w]+)(?:\(.*\))?$/s;
/** What it appends to the run's name for the entrypoint or the exit handler. */
const ROOT_SUFFIX = /^(\.onExit)?(\(\d+\))?$/;

/** Finds a node in its run's templates. It follows the nodes, so that loops and templates chosen at run time are known. */
export function locateNode(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  node: ArgoNode,
  depth = 0,
): NodeLocation {
  const template = findNodeTemplate(workflow, node);
  const parent = nodes[node.boundaryID ?? ''];
  if (!parent || depth > MAX_DEPTH) {
    const isRoot = ROOT_SUFFIX.test(
      node.name.slice(workflow.metadata.name.length),
    );
    return { template, calls: isRoot ? [] : undefined };
  }
  const { template: group, calls } = locateNode(
    workflow,
    nodes,
    parent,
    depth + 1,
  );
  const [, name] = CALL_SUFFIX.exec(node.name.slice(parent.name.length)) ?? [];
  const task = findTaskByName(group, name);
  return {
    template: task?.inline
      ? createRunSource(workflow).readInline(task.inline)
      : template,
    calls: task && group && calls && [{ task, group }, ...calls],
  };
}

/** Argo still runs such a node after a Stop. Only Terminate ends it. */
export function isInExitHandler({ name }: Pick<ArgoNode, 'name'>): boolean {
  return /\.onExit([.[(]|$)/.test(name);
}
