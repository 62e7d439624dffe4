import { findReachable } from '../../findReachable';
import type { ArgoNode, Workflow } from '../types';
import { hasFailed } from './hasFailed';
import { findNodeTemplate } from '../templates/resolveTemplate';
import { isRecord } from '../../isRecord';
import { listTries } from './tries';
import { findParent } from './findParent';

type Nodes = Readonly<Record<string, ArgoNode>>;

const GROUP_TYPES = ['Steps', 'StepGroup', 'DAG', 'TaskGroup', 'Retry'];
const HOOK_SUFFIX = /^\.(onExit|hooks\..+)$/;
/** What Argo says of the steps that the run's deadline kept from starting. */
const PAST_DEADLINE = 'Step exceeded its deadline';

const wasSkipped = ({ phase }: ArgoNode) =>
  phase === 'Skipped' || phase === 'Omitted';

/** A run that is stopped or errors can leave the groups around a failed step running. */
const mayHoldFailure = (node: ArgoNode) =>
  hasFailed(node) ||
  (node.phase === 'Running' && GROUP_TYPES.includes(node.type));

/**
 * The IDs of the nodes through which a failure reached the Workflow, from the entrypoint down to the steps. It follows
 * the phases that Argo recorded, and evaluates no `depends`. Where those don't clear a failed step, it is included.
 */
export function findEndingNodes(workflow: Workflow, nodes: Nodes): Set<string> {
  const { metadata, status } = workflow;
  const isRunFailed = hasFailed(status ?? {});
  const root = nodes[metadata.name];
  if (!isRunFailed && !(root && hasFailed(root))) return new Set();
  const tree = buildTree(nodes);
  // The exit handler decides only if the entrypoint has succeeded.
  const start =
    root?.phase === 'Succeeded'
      ? tree.byName.get(`${metadata.name}.onExit`)
      : root;
  if (!start) return new Set();

  const listCauses = (group: ArgoNode): ArgoNode[] => {
    if (!GROUP_TYPES.includes(group.type)) return [];
    if (group.type === 'Retry')
      return listTries(group, nodes).slice(-1).filter(mayHoldFailure);
    const members = tree.members.get(group) ?? [];
    const failed = members.filter(mayHoldFailure);
    const mayContinue = readContinueOn(workflow, nodes, group);
    const unhandled = group.type === 'DAG' && findUnhandled(members, tree);
    const causes = failed.filter(
      node => !mayContinue(node) && (!unhandled || unhandled.has(node.id)),
    );
    // Argo also fails a DAG if only skipped tasks follow one with `continueOn`.
    const isUnexplained =
      causes.length === 0 &&
      hasFailed(group) &&
      !group.message &&
      !workflow.spec.shutdown;
    return isUnexplained ? failed : causes;
  };
  const ids = findReachable([start.id], id => {
    const node = nodes[id];
    return node ? listCauses(node).map(cause => cause.id) : [];
  });
  // The step that used up the run's time may have `continueOn`.
  if ([...ids].some(id => nodes[id]?.message === PAST_DEADLINE))
    for (const { id, message } of Object.values(nodes))
      if (message?.endsWith('specified deadline')) ids.add(id);
  return ids;
}

interface NodeTree {
  byName: ReadonlyMap<string, ArgoNode>;
  /** The nodes directly in a group, without hooks. */
  members: ReadonlyMap<ArgoNode, ArgoNode[]>;
  /** For each task of a DAG, the tasks that directly depend on it. */
  dependents: ReadonlyMap<ArgoNode, ArgoNode[]>;
}

/** Only names say what is in a group: `children` mixes a group's members with the steps that follow it. */
function buildTree(nodes: Nodes): NodeTree {
  const all = Object.values(nodes);
  const byName = new Map(all.map(node => [node.name, node]));
  const parents = new Map(
    all.map(node => [node, findParent(node.name, byName)]),
  );
  const members = new Map<ArgoNode, ArgoNode[]>();
  const dependents = new Map<ArgoNode, ArgoNode[]>();
  for (const node of all) {
    const parent = parents.get(node);
    if (parent && !isHook(node, parent)) append(members, parent, node);
    for (const child of (node.children ?? []).flatMap(id => nodes[id] ?? [])) {
      const dag = parents.get(child);
      if (dag?.type !== 'DAG' || dag === node) continue;
      // The edge starts at the last pod of a task that is a group, a loop or retried.
      let task: ArgoNode | undefined = node;
      while (task && parents.get(task) !== dag) task = parents.get(task);
      if (task && task !== child) append(dependents, task, child);
    }
  }
  return { byName, members, dependents };
}

/** A task can have the name of a hook, but then its parent is its boundary, or a group of steps. */
function isHook({ name, boundaryID }: ArgoNode, parent: ArgoNode): boolean {
  return (
    HOOK_SUFFIX.test(name.slice(parent.name.length)) &&
    boundaryID !== parent.id &&
    parent.type !== 'StepGroup'
  );
}

function append<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}

/**
 * The IDs of a DAG's tasks after which some branch never succeeded again. A task that fails right after another may
 * be its rollback or simply the next step, so it clears nothing.
 */
function findUnhandled(
  tasks: readonly ArgoNode[],
  { dependents }: NodeTree,
): Set<string> {
  const dependencies = new Map<string, string[]>();
  const deadEnds: string[] = [];
  for (const task of tasks.filter(({ phase }) => phase !== 'Succeeded')) {
    const next = dependents.get(task) ?? [];
    if (next.length === 0 || next.some(mayHoldFailure)) deadEnds.push(task.id);
    for (const { id } of next.filter(wasSkipped))
      append(dependencies, id, task.id);
  }
  return findReachable(deadEnds, id => dependencies.get(id) ?? []);
}

/** Whether a group goes on after the failure of a member, by the template that Argo stored. */
function readContinueOn(
  workflow: Workflow,
  nodes: Nodes,
  group: ArgoNode,
): (member: ArgoNode) => boolean {
  const owner =
    group.type === 'StepGroup' ? nodes[group.boundaryID ?? ''] : group;
  const template = owner && findNodeTemplate(workflow, owner);
  const index = Number(/\[(\d+)\]$/.exec(group.name)?.[1]);
  const tasks =
    group.type === 'DAG' ? template?.dag?.tasks : template?.steps?.[index];
  const settings = new Map(
    (Array.isArray(tasks) ? tasks : []).map(task => [
      task?.name,
      task?.continueOn,
    ]),
  );
  return ({ name, phase }) => {
    const [task = ''] = name.slice(group.name.length + 1).split('(');
    const continueOn = settings.get(task);
    return (
      isRecord(continueOn) &&
      continueOn[phase === 'Error' ? 'error' : 'failed'] === true
    );
  };
}
