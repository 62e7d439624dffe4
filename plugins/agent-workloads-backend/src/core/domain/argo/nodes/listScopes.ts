import { locateNode } from './locateNode';
import type {
  ArgoInputsOutputs,
  ArgoNode,
  ArgoParameter,
  ArgoTask,
  Workflow,
} from '../types';
import { getEffectiveSpec } from '../effectiveSpec';
import { formatNodeTitle } from './formatNodeTitle';
import {
  findValueSource,
  isOutdated,
  listValidParameters,
  toScopeValue,
  type ScopeValue,
} from './valueSources';
import { findTaskByName } from '../templates/findByName';

type Nodes = Readonly<Record<string, ArgoNode>>;

export interface NodeScope {
  /** Absent for the run. */
  nodeId?: string;
  /** The step with the groups around it. The entrypoint and the run have the Workflow's name. */
  name: string;
  values: ScopeValue[];
}

/** Argo's own limit for recursion. */
const MAX_DEPTH = 100;
const TASK_NAME = /^(?:\[\d+\])?\.([-\w]+)/;
const HOOK_NAME = /\.(?:onExit|hooks\.([-\w]+))(?:\(\d+\))?$/;

/** The values of a node, of each group around it, and of the run, innermost first. */
export function listScopes(
  workflow: Workflow,
  nodes: Nodes,
  node: ArgoNode,
): NodeScope[] {
  return createScopeReader(workflow, nodes)(node);
}

/** Like `listScopes`, and reads each group once for all nodes of a run. */
export function createScopeReader(
  workflow: Workflow,
  nodes: Nodes,
): (node: ArgoNode) => NodeScope[] {
  const { name } = workflow.metadata;
  const known = new Map<string, NodeScope[]>();
  let run: NodeScope | undefined;
  const read = (node: ArgoNode | undefined, depth: number): NodeScope[] => {
    run ??= { name, values: listRunValues(workflow, nodes) };
    if (!node || depth > MAX_DEPTH) return [run];
    const cached = known.get(node.id);
    if (cached) return cached;
    const outer = read(nodes[node.boundaryID ?? ''], depth + 1);
    const scopes = [
      {
        nodeId: node.id,
        name: formatNodeTitle(name, node.name) ?? name,
        values: listInputs(workflow, nodes, node, outer),
      },
      ...outer,
    ];
    known.set(node.id, scopes);
    return scopes;
  };
  return node => read(node, 0);
}

/** The arguments of a run, and the other inputs of its entrypoint. */
export function listRunValues(workflow: Workflow, nodes: Nodes): ScopeValue[] {
  const { name } = workflow.metadata;
  const given = listArguments(workflow);
  const root = nodes[name];
  const inputs = root
    ? listInputs(workflow, nodes, root, [{ name, values: given }])
    : [];
  const byName = new Map(given.map(each => [each.name, each]));
  for (const input of inputs) {
    const argument = byName.get(input.name);
    // The entrypoint's node has the tags of an argument expanded.
    if (argument?.value === undefined && !argument?.source)
      byName.set(input.name, input);
  }
  return [...byName.values()];
}

function listArguments(workflow: Workflow): ScopeValue[] {
  const byName = new Map(
    [workflow.spec, getEffectiveSpec(workflow)]
      .flatMap(spec => listValidParameters(spec.arguments?.parameters))
      .map(parameter => [parameter.name, parameter]),
  );
  const read = (others: ScopeValue[]) =>
    [...byName.values()].map(({ name, value, valueFrom }) => {
      const source = findValueSource(
        { value, valueFrom },
        { workflow: others },
      );
      // With both, Argo 3.6 reads the ConfigMap, and Argo 4 takes the value.
      const hasBoth = valueFrom?.configMapKeyRef && value !== undefined;
      if (!source) return toScopeValue({ name, value }, undefined);
      return {
        name,
        source: hasBoth
          ? `${source} or the given value, depending on Argo's version`
          : source,
      };
    });
  // An argument can refer to another one.
  return read(read([]));
}

function listInputs(
  workflow: Workflow,
  nodes: Nodes,
  node: ArgoNode,
  outer: readonly NodeScope[],
): ScopeValue[] {
  const inputs = listValidParameters(node.inputs?.parameters);
  if (inputs.length === 0) return [];
  const { template } = locateNode(workflow, nodes, node);
  const { task, passed } = findCall(workflow, nodes, node);
  const variables = {
    workflow: outer.at(-1)?.values ?? [],
    inputs: outer[0]?.values,
    loop: task?.withParam ?? task?.withItems ?? task?.withSequence,
  };
  return inputs.map(input => {
    const find = (owner?: ArgoInputsOutputs): ArgoParameter | undefined =>
      listValidParameters(owner?.parameters).find(
        ({ name }) => name === input.name,
      );
    const argument = find(passed);
    if (isOutdated(input, argument?.value, variables))
      return { name: input.name, source: 'a parameter that has changed since' };
    const declared =
      argument?.value === undefined
        ? (argument ?? find(template?.inputs))
        : { value: argument.value };
    // The node has the ConfigMap's name with its tags expanded.
    const origin = input.valueFrom?.configMapKeyRef
      ? input
      : (declared ?? input);
    const resolved = toScopeValue(input, findValueSource(origin, variables));
    // The input of a question only prefills its answer.
    return find(template?.outputs)?.valueFrom?.supplied
      ? { ...resolved, value: undefined }
      : resolved;
  });
}

/** The task that started a node, and the arguments that the task or its hook passes. */
function findCall(
  workflow: Workflow,
  nodes: Nodes,
  node: ArgoNode,
): { task?: ArgoTask; passed?: ArgoInputsOutputs } {
  const spec = getEffectiveSpec(workflow);
  const parent = nodes[node.boundaryID ?? ''];
  const suffix = node.name.slice((parent ?? workflow.metadata).name.length);
  const [step = '', name] = (parent && TASK_NAME.exec(suffix)) ?? [];
  const group = parent && locateNode(workflow, nodes, parent).template;
  const task = findTaskByName(group, name);
  const caller = parent ? task : spec;
  const [isHook, hook = 'exit'] =
    HOOK_NAME.exec(suffix.slice(step.length)) ?? [];
  if (!isHook) return { task, passed: caller?.arguments };
  const own = caller?.hooks?.[hook]?.arguments;
  const inherits = hook === 'exit' && !own?.parameters && !own?.artifacts;
  return { task, passed: inherits ? spec.arguments : own };
}
