import type { Variables } from '../../argo/next/resolveCondition';
import { listRunValues } from '../../argo/nodes/listScopes';
import type { ArgoNode, ArgoTemplate, Workflow } from '../../argo/types';

/** False for a secret. */
export type MayShow = (name: string, value: string) => boolean;

/** The node of a task in a group, or of one of its items. */
export interface Member {
  task: string;
  /** The position of the item in its loop. */
  item?: number;
  node: ArgoNode;
}

type Values = ReadonlyArray<{ name: string; value?: string }>;
/** Values with the prefix of their variables, such as `inputs.parameters`. */
type PrefixedValues = Array<[string, Values?]>;

/** Bounds what filling values into other values can produce. */
export const MAX_VALUE_LENGTH = 4096;
/** Matches a task and a loop's item, but no try or hook. */
const TASK_SUFFIX = /^(?:\[\d+\])?\.([-\w]+)(?:\((\d+):[^()]*\))?$/;

/** `secret` stands for a secret. By default, it is unknown. */
export function createVariableReader(
  mayShow: MayShow,
  secret?: string,
): (byPrefix: PrefixedValues, outer?: Variables) => Variables {
  return (byPrefix, outer) => {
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
}

export function listGlobals(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
): PrefixedValues {
  const { name, namespace } = workflow.metadata;
  return [
    ['workflow.parameters', listRunValues(workflow, nodes)],
    [
      'workflow',
      toValues({ name, namespace, status: getFinalPhase(nodes[name]) }),
    ],
  ];
}

export function listMembers(
  group: ArgoNode,
  nodes: readonly ArgoNode[],
): Member[] {
  return nodes.flatMap(node => {
    if (node.boundaryID !== group.id || node.type === 'TaskGroup') return [];
    const [, task, item] =
      TASK_SUFFIX.exec(node.name.slice(group.name.length)) ?? [];
    return task ? { task, node, ...(item && { item: Number(item) }) } : [];
  });
}

/** What the ended tasks of a group pass on to the others. */
export function listOutputs(
  group: ArgoTemplate,
  members: readonly Member[],
): PrefixedValues {
  return members.flatMap(({ task, item, node }): PrefixedValues => {
    if (!getFinalPhase(node) || item !== undefined) return [];
    const step = `${group.dag ? 'tasks' : 'steps'}.${task}`;
    const { parameters, result, exitCode } = node.outputs ?? {};
    return [
      [step, toValues({ exitCode })],
      [`${step}.outputs`, toValues({ result })],
      [`${step}.outputs.parameters`, parameters ?? []],
    ];
  });
}

/** Undefined until the node has ended. */
export function getFinalPhase(node: ArgoNode | undefined): string | undefined {
  const phase = node?.phase;
  return phase === 'Pending' || phase === 'Running' ? undefined : phase;
}

function toValues(values: Record<string, string | undefined>): Values {
  return Object.entries(values).map(([name, value]) => ({ name, value }));
}
