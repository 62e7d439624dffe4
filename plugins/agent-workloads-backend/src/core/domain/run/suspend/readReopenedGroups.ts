import { getEffectiveSpec } from '../../argo/effectiveSpec';
import type { Variables } from '../../argo/next/resolveCondition';
import { createScopeReader } from '../../argo/nodes/listScopes';
import { locateNode } from '../../argo/nodes/locateNode';
import { listTries } from '../../argo/nodes/tries';
import { isLoop, listTemplateTasks } from '../../argo/templates/calls';
import {
  createRunSource,
  LOCAL_SCOPE,
} from '../../argo/templates/resolveTemplate';
import { getRetryStrategy } from '../../argo/templates/retryStrategy';
import type {
  ArgoNode,
  ArgoTask,
  ArgoTemplate,
  Workflow,
} from '../../argo/types';
import { getExitHook } from './decideNextSteps';
import {
  createVariableReader,
  getFinalPhase,
  listGlobals,
  listMembers,
  listOutputs,
  type MayShow,
  type Member,
} from './groupVariables';
import { type Arguments, SECRET } from './stepArguments';

type Nodes = Readonly<Record<string, ArgoNode>>;
type Hooks = Pick<ArgoTask, 'onExit' | 'hooks'>;

/** A `steps` or `dag` template that a retry has set running again. */
export interface ReopenedGroup {
  template: ArgoTemplate;
  /** The Workflow's name, then the names of the steps that lead to the group. */
  path: string[];
  /** Argo's `templateScope` for the group's tasks. */
  scope: string;
  inputs: Arguments;
  variables: Variables;
  /** The tasks that have nodes. Argo starts the others as in a new run. */
  tasks: Array<{
    task: ArgoTask;
    /** How each item has ended. Undefined for one that hasn't. */
    phases: Array<string | undefined>;
    /** The loop with the items that have no node. */
    remaining?: ArgoTask;
    /** Those that haven't started yet. */
    hooks: Hooks;
  }>;
}

/** Has undefined in place of a group whose template can't be found. */
export function readReopenedGroups(
  workflow: Workflow,
  nodes: Nodes,
  mayShow: MayShow,
): Array<ReopenedGroup | undefined> {
  const all = Object.values(nodes);
  const byName = new Map(all.map(node => [node.name, node]));
  const byGroup = Map.groupBy(all, ({ boundaryID = '' }) => boundaryID);
  const readScopes = createScopeReader(workflow, nodes);
  const toVariables = createVariableReader(mayShow, SECRET);
  const globals = toVariables(listGlobals(workflow, nodes));
  const { parallelism } = getEffectiveSpec(workflow);
  const { name } = workflow.metadata;

  const getPath = (node: ArgoNode) => [
    name,
    ...listStepNames(node.name.slice(name.length)),
  ];
  return (
    all
      .filter(node => isGroup(node) && node.phase === 'Running')
      // The inner groups go on first.
      .sort((a, b) => getPath(b).length - getPath(a).length)
      .map(node => {
        const { template } = locateNode(workflow, nodes, node);
        const scope = node.templateRef
          ? createRunSource(workflow).findOwner(node.templateRef)
          : (node.templateScope ?? LOCAL_SCOPE);
        if (!template || !scope) return undefined;
        const members = listMembers(node, byGroup.get(node.id) ?? []);
        const byTask = Map.groupBy(members, ({ task }) => task);
        const values = readScopes(node)[0]?.values ?? [];
        const hasQueue =
          parallelism || template.parallelism || template.failFast;

        const readTask = (task: ArgoTask, items: readonly Member[]) => {
          const own = items.map(item => item.node);
          const row = template.steps?.findIndex(each => each.includes(task));
          // What ends with the loop's last item.
          const loop = byName.get(
            template.dag ? `${node.name}.${task.name}` : `${node.name}[${row}]`,
          );
          const remaining =
            isLoop(task) && !getFinalPhase(loop)
              ? findRemainingItems(task, items, Boolean(hasQueue))
              : undefined;
          return {
            task,
            phases: [
              ...own.map(getFinalPhase),
              ...(remaining ? [undefined] : []),
            ],
            remaining,
            hooks: listPendingHooks(task, own, byName),
          };
        };
        return {
          template,
          path: getPath(node),
          scope,
          inputs: new Map(values.map(each => [each.name, each.value])),
          variables: toVariables(
            [['inputs.parameters', values], ...listOutputs(template, members)],
            globals,
          ),
          tasks: listTemplateTasks(template).flatMap(({ task }) => {
            const items = byTask.get(task.name);
            return items ? readTask(task, items) : [];
          }),
        };
      })
  );
}

/** Undefined if every item has a node. */
function findRemainingItems(
  task: ArgoTask,
  items: readonly Member[],
  hasQueue: boolean,
): ArgoTask | undefined {
  const started = new Set(items.map(({ item }) => item));
  // The whole loop was skipped.
  if (started.has(undefined)) return undefined;
  if (Array.isArray(task.withItems)) {
    const withItems = task.withItems.filter((_, index) => !started.has(index));
    return withItems.length > 0 ? { ...task, withItems } : undefined;
  }
  // Without a queue, all items started together. A retry removes those that are pods, but keeps groups.
  return !hasQueue && items.some(({ node }) => isGroup(node))
    ? undefined
    : task;
}

/** The hooks of a task, or of the run, that may still start for one of its nodes. */
export function listPendingHooks(
  owner: Hooks,
  nodes: readonly ArgoNode[],
  names: { has(nodeName: string): boolean },
): Hooks {
  const isPending = (suffix: string) =>
    nodes.some(
      ({ name, type }) => type !== 'Skipped' && !names.has(`${name}.${suffix}`),
    );
  const exit = getExitHook(owner);
  const hooks = Object.entries({ ...owner.hooks, ...(exit && { exit }) });
  return {
    hooks: Object.fromEntries(
      hooks.filter(([event]) =>
        isPending(event === 'exit' ? 'onExit' : `hooks.${event}`),
      ),
    ),
  };
}

/** True if a reopened group has tries left. Its next try would also repeat the steps that have succeeded. */
export function mayRepeatGroup(workflow: Workflow, nodes: Nodes): boolean {
  return Object.values(nodes).some(node => {
    if (node.type !== 'Retry' || node.phase !== 'Running') return false;
    const { template = {} } = locateNode(workflow, nodes, node);
    const { limit } =
      getRetryStrategy(template, getEffectiveSpec(workflow)) ?? {};
    return !(listTries(node, nodes).length > Number(limit));
  });
}

function isGroup({ type }: ArgoNode): boolean {
  return type === 'Steps' || type === 'DAG';
}

/** Without rows, tries and the items of loops. */
function listStepNames(nodeName: string): string[] {
  return (
    nodeName.replace(/\([^()]*\)|\[\d+\]/g, '').match(/(?:hooks\.)?[^.]+/g) ??
    []
  );
}
