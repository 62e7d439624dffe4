import type {
  ArgoNode,
  ArgoWorkflowSpec,
  Workflow,
} from '../core/domain/argo/types';

/** A task of a DAG. Without `gate`, it is a step. */
export interface Task {
  name: string;
  after?: string[];
  /** All gates share one template, and so this duration. */
  duration?: string;
  gate?: boolean;
  /** It also runs if the tasks before it have failed. */
  ignoresFailure?: boolean;
  /** Its condition is false. */
  isSkipped?: boolean;
  /** The step runs until a test ends it. */
  isSlow?: boolean;
  /** The step writes a proposal. */
  proposes?: boolean;
  /** It also declares the folder `evidence` beside it. */
  hasEvidence?: boolean;
}

export function aDagSpec(tasks: readonly Task[]): Partial<ArgoWorkflowSpec> {
  const files = [
    ...tasks.filter(({ gate }) => gate).map(({ name }) => `approved-${name}`),
    'previous',
  ];
  const duration = tasks.find(task => task.duration)?.duration;
  const sources = files.map(name => ({
    configMap: { name: `{{workflow.name}}-${name}`, optional: true },
  }));
  const dagTasks = tasks.map(({ name, after, gate, ignoresFailure }) => ({
    name,
    template: gate ? 'gate' : 'step',
    ...(after && {
      depends: after
        .map(one =>
          ignoresFailure ? `(${one}.Succeeded || ${one}.Failed)` : one,
        )
        .join(' && '),
    }),
  }));
  return {
    entrypoint: 'main',
    volumes: [{ name: 'in', projected: { sources } }],
    templates: [
      { name: 'main', dag: { tasks: dagTasks } },
      { name: 'step', container: { image: 'agent' } },
      { name: 'gate', suspend: duration ? { duration } : {} },
    ],
  };
}

/** Does what Argo's controller would do next. Tasks must come after those that they depend on. */
export function advanceWorkflow(
  workflow: Workflow,
  options: {
    tasks: readonly Task[];
    spec: ArgoWorkflowSpec;
    now: string;
    proposalKey(step: string): string;
    /** How slow steps have ended. */
    ends: Readonly<Record<string, 'Succeeded' | 'Failed'>>;
  },
): Workflow {
  if (workflow.status?.finishedAt) return workflow;
  const { tasks, now, ends } = options;
  const { name: run } = workflow.metadata;
  const nodes = structuredClone({ ...workflow.status?.nodes });
  const nodeOf = (task: string) => nodes[`${run}-${task}`];
  for (const task of tasks) {
    const node = nodeOf(task.name);
    const end = workflow.spec.shutdown ? 'Failed' : ends[task.name];
    if (node?.phase === 'Running' && end)
      Object.assign(node, { phase: end, finishedAt: now });
    const parents = (task.after ?? []).map(nodeOf);
    const isBlocked = parents.some(one => !one || one.phase === 'Running');
    if (node || isBlocked || workflow.spec.shutdown) continue;
    const id = `${run}-${task.name}`;
    const key = options.proposalKey(task.name);
    const state = initialState(task, parents);
    nodes[id] = {
      id,
      name: `${run}.${task.name}`,
      displayName: task.name,
      startedAt: now,
      ...state,
      ...(task.duration && { templateName: 'gate' }),
      ...(task.proposes &&
        state.phase === 'Succeeded' && {
          outputs: {
            artifacts: [
              { name: 'proposal', s3: { key } },
              ...(task.hasEvidence
                ? [
                    {
                      name: 'evidence',
                      s3: { key: key.replace('proposal.json', 'evidence') },
                    },
                  ]
                : []),
            ],
          },
        }),
    };
    for (const parent of parents)
      if (parent) parent.children = [...(parent.children ?? []), id];
  }
  const phases = Object.values(nodes).map(({ phase }) => phase);
  const isIgnored = (task: string) =>
    !workflow.spec.shutdown &&
    tasks.some(one => one.ignoresFailure && one.after?.includes(task));
  const hasFailed = Object.values(nodes).some(
    ({ phase, displayName }) => phase === 'Failed' && !isIgnored(displayName),
  );
  const end = hasFailed ? 'Failed' : 'Succeeded';
  return {
    ...workflow,
    status: {
      startedAt: workflow.status?.startedAt ?? now,
      ...(phases.includes('Running')
        ? { phase: 'Running' }
        : { phase: end, finishedAt: now }),
      nodes,
      storedWorkflowTemplateSpec: options.spec,
    },
  };
}

function initialState(
  { gate, ignoresFailure, isSkipped, isSlow }: Task,
  parents: ReadonlyArray<ArgoNode | undefined>,
): Pick<ArgoNode, 'type' | 'phase'> {
  if (
    !ignoresFailure &&
    parents.some(one => one?.phase === 'Failed' || one?.phase === 'Omitted')
  )
    return { type: 'Skipped', phase: 'Omitted' };
  if (isSkipped) return { type: 'Skipped', phase: 'Skipped' };
  if (gate) return { type: 'Suspend', phase: 'Running' };
  return { type: 'Pod', phase: isSlow ? 'Running' : 'Succeeded' };
}
