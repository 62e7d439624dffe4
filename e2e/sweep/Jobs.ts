import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { advanceWorkflow, type ArgoNode, type Workflow } from './backend';
import { EXIT_HANDLER } from './events';
import type { World } from './World';

export type StepEnds = Record<string, 'Succeeded' | 'Failed'>;

export const getAttempt = ({ metadata }: Workflow): number =>
  Number(metadata.labels?.[LABELS.attempt]);

/** How long a deleted pod of a team's run stays. That is past Argo's next turn. */
const POD_DELETION_MS = 400;

/** Argo, for a run that can have a start gate and a retry. It knows suspensions, pods and an exit handler. */
export class Jobs {
  readonly #world: World;
  readonly #suspended = new Set<string>();
  readonly #deletedPods = new Set<string>();

  constructor(world: World) {
    this.#world = world;
    const { cluster } = world;
    // The store in memory would list the pods of every Workflow.
    cluster.listStepPods = async (workflow?: { name: string }) =>
      cluster.stepPods.filter(({ nodeId }) =>
        nodeId.startsWith(`${workflow?.name}-`),
      );
    const deletePod = cluster.deletePod.bind(cluster);
    cluster.deletePod = async (ref, uid) => {
      const [run = '', step = ''] = uid.split('/');
      if (this.#deletedPods.has(uid)) return;
      this.#deletedPods.add(uid);
      world.record({ kind: 'podDeleted', run, step });
      if (world.story.hasOperators)
        void world.sleep(POD_DELETION_MS).then(() => deletePod(ref, uid));
      else await deletePod(ref, uid);
    };
  }

  /** Called at each change of a Workflow. */
  recordLift({ metadata, spec }: Workflow, run: string): void {
    const world = this.#world;
    if (spec.suspend) this.#suspended.add(metadata.uid);
    else if (this.#suspended.delete(metadata.uid))
      world.record({ kind: 'resumed', run, gate: 'start' });
  }

  /** One turn of Argo's controller. Without `ends`, a slow step takes one turn, and fails in the first attempt. */
  advance(workflow: Workflow, run: string, ends?: StepEnds): Workflow {
    const { cluster, clock, story } = this.#world;
    const { metadata, spec } = workflow;
    const now = clock.now().toISOString().replace(/\.\d+/, '');
    const stored =
      workflow.status?.storedWorkflowTemplateSpec ??
      cluster.templates.get({ ...metadata, name: story.pipeline ?? '' })
        ?.spec ??
      {};
    const status = {
      startedAt: now,
      ...workflow.status,
      phase: 'Running' as const,
      ...(spec.workflowTemplateRef && { storedWorkflowTemplateSpec: stored }),
    };
    // Argo ignores even a shutdown.
    if (spec.suspend) return { ...workflow, status };

    const { [metadata.name]: root, ...before } = status.nodes ?? {};
    const end = getAttempt(workflow) === 1 ? 'Failed' : 'Succeeded';
    const slow = story.tasks.filter(({ isSlow }) => isSlow);
    const next = advanceWorkflow(
      { ...workflow, status: { ...status, nodes: before } },
      {
        tasks: story.tasks,
        spec: stored,
        now,
        ends: ends ?? Object.fromEntries(slow.map(({ name }) => [name, end])),
        proposalKey: () => '',
      },
    );
    const { nodes = {}, finishedAt, phase: reached } = next.status ?? {};
    const tasks = Object.values(nodes);
    for (const node of tasks) {
      node.boundaryID = metadata.name;
      node.templateName = node.type === 'Suspend' ? 'gate' : 'step';
      if (node.phase !== 'Running') node.finishedAt ??= now;
      if (node.type === 'Pod')
        this.#runPod(workflow, run, node, !before[node.id]);
    }
    if (finishedAt && spec.shutdown !== 'Terminate')
      this.#world.record({ kind: 'stepStarted', run, step: EXIT_HANDLER });
    const phase = spec.shutdown ? 'Failed' : reached || 'Running';
    nodes[metadata.name] = {
      id: metadata.name,
      name: metadata.name,
      displayName: metadata.name,
      type: 'DAG',
      templateName: 'main',
      startedAt: root?.startedAt ?? now,
      children: tasks.slice(0, 1).map(({ id }) => id),
      phase,
      finishedAt,
    };
    return { ...workflow, status: { ...status, phase, finishedAt, nodes } };
  }

  #runPod(
    { metadata: { namespace } }: Workflow,
    run: string,
    node: ArgoNode,
    isNew: boolean,
  ): void {
    const world = this.#world;
    const { stepPods } = world.cluster;
    const { id, displayName: step } = node;
    const hasEnded = node.phase !== 'Running';
    const pod = stepPods.find(({ nodeId }) => nodeId === id);
    node.hostNodeName = 'node';
    if (isNew)
      world.record({ kind: 'stepStarted', run, step, hasOldPod: Boolean(pod) });
    if (pod) pod.hasEnded = hasEnded;
    else if (isNew)
      stepPods.push({
        namespace,
        name: id,
        uid: `${run}/${step}/${world.time}`,
        nodeId: id,
        hasEnded,
      });
  }
}
