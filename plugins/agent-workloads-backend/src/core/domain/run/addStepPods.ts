import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveSpec } from '../argo/effectiveSpec';
import { locateNode } from '../argo/nodes/locateNode';
import { listPodContainers } from '../argo/pods/listPodContainers';
import { findNodeTemplate } from '../argo/templates/resolveTemplate';
import type { ArgoNode, ArgoParameter, Workflow } from '../argo/types';
import { withEnvironmentImages } from './environmentImages';
import { listRunPods, POD_NAME_FORMAT_ANNOTATION } from './stepLog';

const PARAMETER = /\{\{\s*(inputs|workflow)\.parameters\.([-\w]+)\s*\}\}/g;

/** Gives the steps that have started their pods. They come from the templates, because Argo may have deleted the pods. */
export function addStepPods(
  views: readonly NodeView[],
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  environment?: Readonly<Record<string, string>>,
): NodeView[] {
  const { name: workflowName, annotations } = workflow.metadata;
  const spec = getEffectiveSpec(workflow);
  const globals = withEnvironmentImages(
    [workflow.spec, spec].flatMap(each => each.arguments?.parameters ?? []),
    workflow,
    environment,
  );
  const runPods = listRunPods({
    nodes: [...views],
    workflowName,
    podNameFormat: annotations?.[POD_NAME_FORMAT_ANNOTATION],
  });
  const podNames = new Map(runPods.map(pod => [pod.node.id, pod.podName]));
  // The last try of a step wins.
  const pods = new Map(runPods.map(pod => [pod.step, pod]));
  return views.map(view => {
    const pod = pods.get(view);
    const node = nodes[pod?.node.id ?? ''];
    if (!pod || node?.type !== 'Pod' || node.memoizationStatus?.hit)
      return view;
    const template =
      findNodeTemplate(workflow, node) ??
      locateNode(workflow, nodes, nodes[view.id] ?? node).template;
    const scopes = { inputs: node.inputs?.parameters ?? [], workflow: globals };
    const containers = listPodContainers(template, spec, text =>
      fillParameters(text, scopes),
    );
    const tries = view.tries?.map(each => ({
      ...each,
      podName: podNames.get(each.id),
    }));
    return {
      ...view,
      ...(tries && { tries }),
      pod: { name: pod.podName, containers },
    };
  });
}

/** Leaves expressions and unknown parameters as they are written. */
function fillParameters(
  text: string,
  scopes: Readonly<Record<string, readonly ArgoParameter[]>>,
): string {
  return text.replace(
    PARAMETER,
    (tag, scope: string, name: string) =>
      scopes[scope]?.find(each => each.name === name)?.value ?? tag,
  );
}
