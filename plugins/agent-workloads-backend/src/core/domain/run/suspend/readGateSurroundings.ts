import type { ArgoHook, ArgoNode, Workflow } from '../../argo/types';
import { getEffectiveSpec } from '../../argo/effectiveSpec';
import { listScopes } from '../../argo/nodes/listScopes';
import { type Call, locateNode } from '../../argo/nodes/locateNode';
import { fillIn, type Variables } from '../../argo/next/resolveCondition';
import { LOCAL_SCOPE } from '../../argo/templates/resolveTemplate';
import { type Phases } from '../../argo/next/evaluateConditions';

/** False for a secret. */
export type MayShow = (name: string, value: string) => boolean;

/** A group around a gate, as it is now. */
export interface Level extends Call {
  /** The node of the call, which is the gate or contains it. */
  nodeName: string;
  /** Argo's `templateScope` for the group's tasks. */
  scope: string;
  /** The nodes of the group's other tasks and items. */
  siblings: Array<{ task: string; node: ArgoNode }>;
  variables: Variables;
}

export interface GateSurroundings {
  /** Innermost first. Undefined if the gate can't be found in the templates. */
  levels: Level[] | undefined;
  globals: Variables;
  readHookInputs(hook: ArgoHook, caller: Variables): Variables;
}

type Values = ReadonlyArray<{ name: string; value?: string }>;

/** Bounds what filling values into other values can produce. */
export const MAX_VALUE_LENGTH = 4096;
/** Matches a task and a loop's item, but no try or hook. */
const TASK_SUFFIX = /^(?:\[\d+\])?\.([-\w]+)(?:\(\d+:[^()]*\))?$/;

/** The groups around a gate, and the values that their conditions can use. */
export function readGateSurroundings(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  gate: ArgoNode,
  mayShow: MayShow,
  /** Stands for a secret. By default, it is unknown. */
  secret?: string,
): GateSurroundings {
  const toVariables = (
    byPrefix: Array<[string, Values?]>,
    outer?: Variables,
  ): Variables => {
    const known = new Map<string, Values[number]>(
      byPrefix.flatMap(([prefix, values = []]) =>
        values.map(each => [`${prefix}.${each.name}`, each] as const),
      ),
    );
    // A secret counts as unknown, because the result of a comparison would reveal it too.
    return variable => {
      const { name = '', value } = known.get(variable) ?? {};
      if (typeof value !== 'string') return outer?.(variable);
      const isPlain = value.length <= MAX_VALUE_LENGTH && !value.includes('{{');
      if (!mayShow(name, value)) return secret ? [secret] : undefined;
      return isPlain ? [value] : undefined;
    };
  };
  const { name, namespace } = workflow.metadata;
  const scopes = listScopes(workflow, nodes, gate);
  const globals = toVariables([
    ['workflow.parameters', scopes.at(-1)?.values],
    [
      'workflow',
      toValues({ name, namespace, status: getFinalPhase(nodes[name]) }),
    ],
  ]);
  let inner = gate;
  const levels = locateNode(workflow, nodes, gate).calls?.map((call, index) => {
    const nodeName = inner.name.replace(/\(\d+\)$/, '');
    const scope = inner.templateScope ?? LOCAL_SCOPE;
    const parent = nodes[inner.boundaryID ?? ''] ?? inner;
    inner = parent;
    const siblings = Object.values(nodes).flatMap(node => {
      if (node.boundaryID !== parent.id || node.type === 'TaskGroup') return [];
      const [, task] =
        TASK_SUFFIX.exec(node.name.slice(parent.name.length)) ?? [];
      return task && node.name !== nodeName ? [{ task, node }] : [];
    });
    const outputs = siblings.flatMap(
      ({ task, node }): Array<[string, Values?]> => {
        if (!getFinalPhase(node) || node.name.endsWith(')')) return [];
        const step = `${call.group.dag ? 'tasks' : 'steps'}.${task}`;
        const { parameters, result, exitCode } = node.outputs ?? {};
        return [
          [step, toValues({ exitCode })],
          [`${step}.outputs`, toValues({ result })],
          [`${step}.outputs.parameters`, parameters ?? []],
        ];
      },
    );
    const variables = toVariables(
      [['inputs.parameters', scopes[index + 1]?.values], ...outputs],
      globals,
    );
    return { ...call, nodeName, scope, siblings, variables };
  });
  const readHookInputs = ({ arguments: own }: ArgoHook, caller: Variables) => {
    // An exit hook without arguments gets those of the run.
    const passed =
      own?.parameters || own?.artifacts
        ? own
        : getEffectiveSpec(workflow).arguments;
    const inputs = passed?.parameters?.flatMap(each =>
      each.value === undefined || each.valueFrom
        ? []
        : { name: each.name, value: fillIn(String(each.value), caller) },
    );
    return toVariables([['inputs.parameters', inputs]]);
  };
  return { levels, globals, readHookInputs };
}

/** Undefined until the node has ended. */
export function getFinalPhase(node: ArgoNode | undefined): string | undefined {
  const phase = node?.phase;
  return phase === 'Pending' || phase === 'Running' ? undefined : phase;
}

function toValues(values: Record<string, string | undefined>): Values {
  return Object.entries(values).map(([name, value]) => ({ name, value }));
}

/** How the tasks of a group that have started can end, for each of their items. `own` is for the call that has the gate. */
export function listStartedTasks(
  { task, siblings }: Level,
  own: Phases,
  later: Phases,
): Map<string, Phases[]> {
  const started = new Map([[task.name, [own]]]);
  for (const sibling of siblings) {
    const items = started.get(sibling.task) ?? [];
    const phase = getFinalPhase(sibling.node);
    items.push(phase ? [phase] : later);
    started.set(sibling.task, items);
  }
  return started;
}
