import type {
  NodeView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listSuppliedOutputs } from '../../domain/pipeline/connected/isGateStep';
import type { Workflow } from '../../domain/argo/types';
import { formatNodeTitle } from '../../domain/argo/nodes/formatNodeTitle';
import { readNodes } from '../../domain/argo/nodes/nodes';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { findNodeTemplate } from '../../domain/argo/templates/resolveTemplate';

interface GateStep {
  name: string;
  hasQuestions?: boolean;
}

/** Otherwise each list would unpack the nodes of each large run. Cached Workflows are immutable. */
const stepsByWorkflow = new WeakMap<Workflow, Map<string, GateStep>>();
/** A loop can have a gate for each item. */
const stepsByArchive = new WeakMap<
  readonly NodeView[],
  Map<string, GateStep>
>();

/** What only the run knows about a gate. */
export function describeGateStep(
  { workflow, archivedNodes, status }: WorkloadSnapshot,
  { nodeId, name }: WorkloadGate,
): { title?: string; hasQuestions?: true } {
  const step: GateStep | undefined =
    (workflow && indexGateSteps(workflow).get(nodeId)) ??
    (archivedNodes && indexArchivedSteps(archivedNodes).get(nodeId));
  const title =
    step && formatNodeTitle(status.argoWorkflow?.name ?? '', step.name);
  return {
    ...(title && title !== name && { title }),
    ...(step?.hasQuestions && { hasQuestions: true }),
  };
}

function indexArchivedSteps(nodes: readonly NodeView[]): Map<string, GateStep> {
  const steps =
    stepsByArchive.get(nodes) ?? new Map(nodes.map(node => [node.id, node]));
  stepsByArchive.set(nodes, steps);
  return steps;
}

function indexGateSteps(workflow: Workflow): Map<string, GateStep> {
  const cached = stepsByWorkflow.get(workflow);
  if (cached) return cached;
  const reading = readNodes(workflow.status);
  const steps = new Map(
    Object.values('nodes' in reading ? reading.nodes : {})
      .filter(({ type }) => type === 'Suspend')
      .map(node => [
        node.id,
        {
          name: node.name,
          hasQuestions:
            listSuppliedOutputs(findNodeTemplate(workflow, node) ?? node)
              .length > 0,
        },
      ]),
  );
  stepsByWorkflow.set(workflow, steps);
  return steps;
}
