import { getEffectiveSpec } from '../../argo/effectiveSpec';
import { LOCAL_SCOPE } from '../../argo/templates/resolveTemplate';
import type { ArgoNode, Workflow } from '../../argo/types';
import type { Connection } from '../../pipeline/connected/Connection';
import { isGateStep } from '../../pipeline/connected/isGateStep';
import {
  createVariableReader,
  listGlobals,
  type MayShow,
} from './groupVariables';
import { readGateSurroundings } from './readGateSurroundings';
import {
  listPendingHooks,
  mayRepeatGroup,
  readReopenedGroups,
} from './readReopenedGroups';
import { type ReleasedSteps, ReleaseWalk, SUCCESS, WAITS } from './ReleaseWalk';
import { SECRET } from './stepArguments';

export type { ReleasedStep, ReleasedSteps } from './ReleaseWalk';

/** The steps that an approval lets run before the next certain gate, with the arguments that they will receive. */
export function listReleasedSteps(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  gate: ArgoNode,
  options: { connection?: Connection; mayShow?: MayShow },
): ReleasedSteps {
  const { connection, mayShow = () => true } = options;
  const { levels, globals } = readGateSurroundings(
    workflow,
    nodes,
    gate,
    mayShow,
    SECRET,
  );
  if (!levels) return { steps: [], isComplete: false };
  const walk = new ReleaseWalk(
    workflow,
    ({ name: step }, template) =>
      !connection ||
      isGateStep(connection, {
        pipeline: workflow.spec.workflowTemplateRef?.name,
        step,
        template,
      }),
    mayShow,
  );
  try {
    const ending = levels.reduce(
      (phases, level) =>
        phases === WAITS ? phases : walk.leave(level, phases),
      SUCCESS,
    );
    if (ending !== WAITS)
      walk.followHooks(getEffectiveSpec(workflow), {
        path: [workflow.metadata.name],
        scope: LOCAL_SCOPE,
        variables: name =>
          name === 'workflow.status' ? ending : globals(name),
        callers: [],
      });
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    return { steps: walk.steps, isComplete: false };
  }
  return { steps: walk.steps, isComplete: walk.isComplete };
}

/** The steps that a start gate releases. It stands for the whole run, so they include those after other gates. */
export function listRunSteps(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  startGate: ArgoNode,
  mayShow: MayShow = () => true,
): ReleasedSteps {
  const walk = new ReleaseWalk(workflow, () => false, mayShow);
  try {
    walk.start(
      readGateSurroundings(workflow, nodes, startGate, mayShow, SECRET).globals,
    );
  } catch {
    return { steps: walk.steps, isComplete: false };
  }
  return { steps: walk.steps, isComplete: walk.isComplete };
}

/** The steps that a run may still start, given the nodes that a retry has kept. Without nodes, those of the whole run. */
export function listRemainingSteps(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  options: { mayShow?: MayShow; listsSuspends?: boolean } = {},
): ReleasedSteps & { reachesSuspend: boolean } {
  const { mayShow = () => true } = options;
  const { name } = workflow.metadata;
  const walk = new ReleaseWalk(workflow, () => false, mayShow, options);
  try {
    const toVariables = createVariableReader(mayShow, SECRET);
    const variables = toVariables(listGlobals(workflow, nodes));
    const root = nodes[name];
    if (root) {
      for (const group of readReopenedGroups(workflow, nodes, mayShow))
        if (group) walk.resume(group);
        else walk.isComplete = false;
      const names = new Set(Object.values(nodes).map(node => node.name));
      walk.followHooks(
        listPendingHooks(getEffectiveSpec(workflow), [root], names),
        { path: [name], scope: LOCAL_SCOPE, variables, callers: [] },
      );
      walk.isComplete &&= !mayRepeatGroup(workflow, nodes);
    } else walk.start(variables);
  } catch {
    walk.isComplete = false;
  }
  const { steps, isComplete, reachesSuspend } = walk;
  return { steps, isComplete, reachesSuspend };
}
