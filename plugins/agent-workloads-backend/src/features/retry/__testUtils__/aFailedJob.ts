import type {
  ArgoNode,
  Workflow,
  ArgoTask,
  ArgoWorkflowSpec,
} from '../../../core/domain/argo/types';

export const FAILED_AT = '2027-01-01T12:00:00Z';

type Task = Partial<ArgoTask> & {
  /** Absent if Argo hasn't reached the task. */
  phase?: ArgoNode['phase'];
  node?: Partial<ArgoNode>;
};

/** A failed DAG. Each task has a container template of its name, and follows the tasks that its `depends` names. */
export function aFailedJob(
  tasks: Record<string, Task>,
  fields: ArgoWorkflowSpec = {},
): { workflow: Workflow; nodes: Record<string, ArgoNode> } {
  const entries = Object.entries(tasks);
  const listAfter = (name?: string) =>
    entries.flatMap(([other, { depends = '', phase }]) =>
      phase &&
      (name ? depends.match(/\w+/g)?.some(word => word === name) : !depends)
        ? other
        : [],
    );
  const nodes: Record<string, ArgoNode> = {
    run: {
      id: 'run',
      name: 'run',
      displayName: 'run',
      type: 'DAG',
      phase: 'Failed',
      templateName: 'main',
      children: listAfter(),
    },
  };
  for (const [name, { phase, node }] of entries)
    if (phase)
      nodes[name] = {
        id: name,
        name: `run.${name}`,
        displayName: name,
        boundaryID: 'run',
        templateName: name,
        phase,
        finishedAt: FAILED_AT,
        children: listAfter(name),
        ...(phase === 'Omitted'
          ? { type: 'Skipped' }
          : { type: 'Pod', hostNodeName: 'node' }),
        ...node,
      };
  const dag = entries.map(
    ([name, { phase: _phase, node: _node, ...task }]) => ({
      name,
      template: name,
      ...task,
    }),
  );
  const workflow: Workflow = {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: {
      name: 'run',
      namespace: 'demo',
      uid: 'run',
      resourceVersion: '1',
      creationTimestamp: FAILED_AT,
    },
    spec: { workflowTemplateRef: { name: 'job' }, shutdown: fields.shutdown },
    status: {
      phase: 'Failed',
      finishedAt: FAILED_AT,
      nodes,
      storedWorkflowTemplateSpec: {
        entrypoint: 'main',
        templates: [
          { name: 'main', dag: { tasks: dag } },
          ...entries.map(([name]) => ({ name, container: { image: 'old' } })),
        ],
        ...fields,
      },
    },
  };
  return { workflow, nodes };
}
