import type {
  ArgoNode,
  ArgoParameter,
  ArgoTask,
  Workflow,
  ArgoWorkflowSpec,
} from '../argo/types';
import { getEffectiveSpec } from '../argo/effectiveSpec';
import { listStepsBefore, type RunTrace } from './runTrace';
import { locateNode, isInExitHandler } from '../argo/nodes/locateNode';
import { listSuppliedOutputs } from '../pipeline/connected/isGateStep';
import { listCalls } from '../argo/templates/calls';
import { listValidParameters } from '../argo/nodes/valueSources';
import { listRunCalls, type RunCalls } from './calls/listRunCalls';
import { type TemplateLookup } from '../argo/templates/resolveTemplate';
import { type Connection } from '../pipeline/connected/Connection';
import {
  listReleasedSteps,
  type ReleasedSteps,
  listRunSteps,
} from './suspend/listReleasedSteps';
import { isStartGate } from './start/startGateId';
import { findReachable } from '../findReachable';
import { toDictionary } from '../toDictionary';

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
  /** The other WorkflowTemplates that the run enters at such a group, or that can't be read. */
  enteredInside: Array<{ name: string; steps?: string[] }>;
  listReleased(): ReleasedSteps;
  /** What the whole run may call. It stands in for the released steps that can't be listed. */
  listCalls(): RunCalls;
  /** The run's parameters that have a value, but which its template reads from a ConfigMap. */
  overridable: string[];
  /** The outputs and answers of the steps before the gate, which later steps may use instead of an input. */
  earlierOutputs: ArgoParameter[];
}

export function readGateSite(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  nodeId: string,
  context: { trace: RunTrace; lookup: TemplateLookup; connection?: Connection },
): GateSite {
  const { trace, lookup, connection } = context;
  const gate = nodes[nodeId];
  if (gate && isStartGate(nodeId))
    return readStartSite(workflow, nodes, gate, lookup);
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
    startsInside: startsInside(workflow, [...path].at(-1)),
    enteredInside: listEnteredInside(own, [...path].reverse(), lookup),
    listReleased: () =>
      gate
        ? listReleasedSteps(workflow, omitLaterNodes(nodes, gate), gate, {
            connection,
          })
        : { steps: [], isComplete: false },
    listCalls: () => listRunCalls(workflow, lookup),
    overridable: listOverridable(workflow, getEffectiveSpec(workflow)),
    earlierOutputs: listStepsBefore(trace, nodeId).flatMap(
      ({ outputs }) => outputs?.items ?? [],
    ),
  };
}

function listOverridable(
  workflow: Workflow,
  ...specs: Array<ArgoWorkflowSpec | undefined>
): string[] {
  const listParameters = (spec: ArgoWorkflowSpec | undefined) =>
    listValidParameters(spec?.arguments?.parameters);
  const sourced = specs
    .flatMap(listParameters)
    .flatMap(({ name, valueFrom }) => (valueFrom?.configMapKeyRef ? name : []));
  return listParameters(getEffectiveSpec(workflow)).flatMap(
    ({ name, value }) =>
      value !== undefined && sourced.includes(name) ? name : [],
  );
}

/** A retry asks for the terms of a gate that has ended, and must see the steps that it released. */
function omitLaterNodes(
  nodes: Readonly<Record<string, ArgoNode>>,
  gate: ArgoNode,
): Readonly<Record<string, ArgoNode>> {
  if (gate.phase !== 'Succeeded') return nodes;
  const later = findReachable(
    gate.children ?? [],
    id => nodes[id]?.children ?? [],
  );
  return toDictionary(Object.entries(nodes).filter(([id]) => !later.has(id)));
}

/** A Workflow can replace the entrypoint and the exit handler of its template. */
function startsInside(workflow: Workflow, root: ArgoNode | undefined): boolean {
  const { entrypoint, onExit, workflowTemplateRef } = workflow.spec;
  const isHandler = root && isInExitHandler(root) && workflowTemplateRef;
  const name = isHandler ? onExit : entrypoint;
  return (
    name !== undefined && isInnerTemplate(getEffectiveSpec(workflow), name)
  );
}

function isInnerTemplate(
  { templates = [] }: ArgoWorkflowSpec,
  name: string | undefined,
): boolean {
  return templates
    .filter(template => template.name !== name)
    .flatMap(listCalls)
    .some(({ task }) => (task.templateRef?.template ?? task.template) === name);
}

/** `path` is outermost first. Only the first reference to a WorkflowTemplate enters it. */
function listEnteredInside(
  own: string | undefined,
  path: readonly ArgoNode[],
  lookup: TemplateLookup,
): GateSite['enteredInside'] {
  const entered = new Set([own]);
  return path.flatMap(({ templateRef }) => {
    const { name, template, clusterScope } = templateRef ?? {};
    if (name === undefined || entered.has(name)) return [];
    entered.add(name);
    const spec = lookup(name, clusterScope === true)?.spec;
    if (!spec) return { name };
    if (template === spec.entrypoint || !isInnerTemplate(spec, template))
      return [];
    const tasks = (spec.templates ?? []).flatMap(listCalls);
    const { steps } = listCallNames(
      name,
      tasks.map(({ task }) => task),
    );
    return { name, steps };
  });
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

/** The names by which a `beforeStart` rule can select a run. */
export function readStartSite(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  gate: ArgoNode,
  lookup: TemplateLookup,
): GateSite {
  const { name: own, clusterScope } = workflow.spec.workflowTemplateRef ?? {};
  return {
    templates: own === undefined ? [] : [own],
    steps: [],
    questions: [],
    hasTemplate: own !== undefined,
    isComplete: true,
    startsInside: false,
    enteredInside: [],
    listReleased: () => listRunSteps(workflow, nodes, gate),
    listCalls: () => listRunCalls(workflow, lookup),
    // Argo 3.7 and later drop the ConfigMap from their copy. The gate must still name the rule that has held the launch.
    overridable: listOverridable(
      workflow,
      getEffectiveSpec(workflow),
      own === undefined ? undefined : lookup(own, clusterScope === true)?.spec,
    ),
    earlierOutputs: [],
  };
}
