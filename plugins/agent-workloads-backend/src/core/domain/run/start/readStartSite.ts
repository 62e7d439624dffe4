import type { ArgoNode, Workflow } from '../../argo/types';
import type { GateSite } from '../GateSite';
import { listRunSteps } from '../suspend/listReleasedSteps';

/** The names by which a `beforeStart` rule can select a run. */
export function readStartSite(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  gate: ArgoNode,
): GateSite {
  const own = workflow.spec.workflowTemplateRef?.name;
  return {
    templates: own === undefined ? [] : [own],
    steps: [],
    questions: [],
    hasTemplate: own !== undefined,
    isComplete: true,
    startsInside: false,
    enteredInside: [],
    listReleased: () => listRunSteps(workflow, nodes, gate),
    earlierOutputs: [],
  };
}
