import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode, Workflow } from '../argo/types';
import type { PlannedStep } from '../pipeline/plannedSteps';
import { addStepPods } from './addStepPods';
import { addStepTitles } from './addStepTitles';
import { buildStepGraph } from './buildStepGraph';
import { correctStepGraph } from './correctStepGraph';
import type { RunKind } from './runKind';
import type { SuspendDetails } from './suspend/describeSuspendNodes';

export interface RunSteps {
  /** What people see, with the steps that haven't started. */
  graph: NodeView[];
  /** Argo's nodes of the steps, without groups. Digests depend on this list, so it ignores corrections of the graph. */
  stepNodes: ArgoNode[];
  /** Argo's nodes of each try of these steps. */
  tryNodes: ArgoNode[];
  /** Argo's nodes of the steps in `graph`. */
  graphNodes: ArgoNode[];
}

/** Joins the steps that a run's templates plan with the nodes that Argo has created for them. */
export function readRunSteps(
  workflow: Workflow,
  run: {
    kind: RunKind;
    nodes: Readonly<Record<string, ArgoNode>>;
    plan: PlannedStep[];
    suspends: ReadonlyMap<string, SuspendDetails>;
    environment?: Readonly<Record<string, string>>;
  },
): RunSteps {
  const { kind, nodes, plan, suspends, environment } = run;
  const options = { workflowName: workflow.metadata.name, nodes, plan };
  const steps = buildStepGraph(options);
  const linkedSteps = correctStepGraph(steps, {
    ...options,
    linksExitHandler: !kind.hasFixedSteps,
  });
  const titledSteps = addStepTitles(linkedSteps, workflow, nodes);
  const graph = addStepPods(titledSteps, workflow, nodes, environment).map(
    step => {
      const suspend = suspends.get(step.id);
      return suspend ? { ...step, suspend } : step;
    },
  );
  const findNodes = (views: ReadonlyArray<{ id: string }>) =>
    views.flatMap(({ id }) => nodes[id] ?? []);
  return {
    graph,
    stepNodes: findNodes(steps),
    tryNodes: findNodes(steps.flatMap(({ tries = [] }) => tries)),
    graphNodes: findNodes(graph),
  };
}
