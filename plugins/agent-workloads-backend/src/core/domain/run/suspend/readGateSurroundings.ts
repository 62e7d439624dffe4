import type { ArgoHook, ArgoNode, Workflow } from '../../argo/types';
import { getEffectiveSpec } from '../../argo/effectiveSpec';
import { listScopes } from '../../argo/nodes/listScopes';
import { type Call, locateNode } from '../../argo/nodes/locateNode';
import { fillIn, type Variables } from '../../argo/next/resolveCondition';
import { LOCAL_SCOPE } from '../../argo/templates/resolveTemplate';
import { type Phases } from '../../argo/next/evaluateConditions';
import {
  createVariableReader,
  getFinalPhase,
  listGlobals,
  listMembers,
  listOutputs,
  type MayShow,
  type Member,
} from './groupVariables';

/** A group around a gate, as it is now. */
export interface Level extends Call {
  /** The node of the call, which is the gate or contains it. */
  nodeName: string;
  /** Argo's `templateScope` for the group's tasks. */
  scope: string;
  /** The nodes of the group's other tasks and items. */
  siblings: Member[];
  variables: Variables;
}

export interface GateSurroundings {
  /** Innermost first. Undefined if the gate can't be found in the templates. */
  levels: Level[] | undefined;
  globals: Variables;
  readHookInputs(hook: ArgoHook, caller: Variables): Variables;
}

/** The groups around a gate, and the values that their conditions can use. */
export function readGateSurroundings(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  gate: ArgoNode,
  mayShow: MayShow,
  /** Stands for a secret. By default, it is unknown. */
  secret?: string,
): GateSurroundings {
  const toVariables = createVariableReader(mayShow, secret);
  const scopes = listScopes(workflow, nodes, gate);
  const globals = toVariables(listGlobals(workflow, nodes));
  let inner = gate;
  const levels = locateNode(workflow, nodes, gate).calls?.map((call, index) => {
    const nodeName = inner.name.replace(/\(\d+\)$/, '');
    const scope = inner.templateScope ?? LOCAL_SCOPE;
    const parent = nodes[inner.boundaryID ?? ''] ?? inner;
    inner = parent;
    const siblings = listMembers(parent, Object.values(nodes)).filter(
      ({ node }) => node.name !== nodeName,
    );
    const variables = toVariables(
      [
        ['inputs.parameters', scopes[index + 1]?.values],
        ...listOutputs(call.group, siblings),
      ],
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
