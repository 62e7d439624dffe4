import type {
  ArgoNode,
  ArgoParameter,
  ArgoTask,
  Workflow,
} from '../argo/types';
import { getEffectiveSpec } from '../argo/effectiveSpec';
import { listStepsBefore, type RunTrace } from './runTrace';
import { locateNode } from '../argo/nodes/locateNode';
import { listSuppliedOutputs } from '../pipeline/connected/isGateStep';

/** The names by which an approval rule can select a gate. */
export interface GateSite {
  /** The run's WorkflowTemplate, and those that it calls on the way to the gate. */
  templates: string[];
  /** The gate's step, the steps around it, and their templates. */
  steps: string[];
  /** The values that approvers supply at the gate. */
  questions: string[];
  /** False for a Workflow with its own steps, which may be a copy of any template. */
  hasTemplate: boolean;
  /** False if names may be missing, as for a gate in a lifecycle hook. */
  isComplete: boolean;
  /** True if the run's entrypoint is a group that other steps normally call, so it lacks their names. */
  startsInside: boolean;
  /** The outputs and answers of the steps before the gate, which later steps may use instead of an input. */
  earlierOutputs: ArgoParameter[];
}

export function readGateSite(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  nodeId: string,
  trace: RunTrace,
): GateSite {
  const gate = nodes[nodeId];
  const { template, calls } = gate ? locateNode(workflow, nodes, gate) : {};
  // Unlike the tasks, the nodes name a template that was chosen at run time.
  const path = new Set(gate ? [gate] : []);
  for (const { boundaryID = '' } of path)
    if (nodes[boundaryID]) path.add(nodes[boundaryID]);
  const own = workflow.spec.workflowTemplateRef?.name;
  return {
    ...listCallNames(own, [
      ...(calls ?? []).map(({ task }) => task),
      ...[...path].map(({ templateName, templateRef }) => ({
        template: templateName,
        templateRef,
      })),
    ]),
    questions: listSuppliedOutputs(template ?? gate ?? {}).map(
      ({ name }) => name,
    ),
    hasTemplate: own !== undefined,
    isComplete: calls !== undefined,
    startsInside: startsInside(workflow),
    earlierOutputs: listStepsBefore(trace, nodeId).flatMap(
      ({ outputs }) => outputs?.items ?? [],
    ),
  };
}

function startsInside(workflow: Workflow): boolean {
  const { entrypoint } = workflow.spec;
  return (
    Boolean(entrypoint) &&
    (getEffectiveSpec(workflow).templates ?? [])
      .filter(({ name }) => name !== entrypoint)
      .flatMap(({ dag, steps }) => dag?.tasks ?? steps?.flat() ?? [])
      .some(({ template }) => template === entrypoint)
  );
}

export function listCallNames(
  workflowTemplate: string | undefined,
  calls: ReadonlyArray<
    Partial<Pick<ArgoTask, 'name' | 'template'>> & Pick<ArgoNode, 'templateRef'>
  >,
): Pick<GateSite, 'templates' | 'steps'> {
  // Argo's minimal CRDs accept fields of any type.
  const isName = (name: unknown): name is string => typeof name === 'string';
  return {
    templates: [
      workflowTemplate,
      ...calls.map(call => call.templateRef?.name),
    ].filter(isName),
    steps: calls
      .flatMap(call => [call.name, call.template, call.templateRef?.template])
      .filter(isName),
  };
}
