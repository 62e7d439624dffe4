import { isDeepStrictEqual } from 'node:util';
import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aDagSpec, advanceWorkflow, type Workflow } from './backend';
import { NAMESPACE } from './namespaces';
import type { World } from './World';

const getGate = ({ metadata, status }: Workflow) =>
  status?.nodes?.[`${metadata.name}-gate`];

const withEnv = (value: string) => ({ parameters: [{ name: 'env', value }] });

/** The paths at which two objects differ. */
function listChanges(before: unknown, after: unknown, path = ''): string[] {
  if (isDeepStrictEqual(before, after)) return [];
  if (!(before instanceof Object && after instanceof Object)) return [path];
  return Object.keys({ ...before, ...after }).flatMap(key =>
    listChanges(
      Reflect.get(before, key),
      Reflect.get(after, key),
      `${path}/${key}`,
    ),
  );
}

/** A team that uses Argo without Backstage. It records every change to its Workflows that isn't its own or Argo's. */
export class Team {
  readonly #world: World;
  readonly #workflows = new Map<string, Workflow>();
  readonly #retried = new Set<string>();
  #mayFinish = false;

  constructor(world: World) {
    this.#world = world;
  }

  /** `argo submit` */
  submit(run: string, env?: string): void {
    const { story, clock } = this.#world;
    this.#put({
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Workflow',
      metadata: {
        name: run,
        namespace: NAMESPACE,
        uid: `uid-${run}`,
        resourceVersion: '',
        creationTimestamp: clock.now().toISOString(),
      },
      spec: {
        ...aDagSpec(story.tasks),
        ...(env && { arguments: withEnv(env) }),
      },
    });
  }

  hasEnded(run: string): boolean {
    return this.#workflows.get(run)?.status?.finishedAt !== undefined;
  }

  /** `argo retry -p env=ENV` lifts the stop and removes the failed steps, but keeps a gate however it ended. */
  retry(run: string, env: string): void {
    const workflow = this.#workflows.get(run);
    if (workflow?.status?.phase !== 'Failed')
      throw new Error(`Argo can't retry ${run}, which hasn't failed`);
    const { shutdown: _shutdown, ...kept } = workflow.spec;
    const spec = { ...kept, arguments: withEnv(env) };
    const nodes = structuredClone({ ...workflow.status.nodes });
    for (const { id, type, phase } of Object.values(nodes))
      if (type === 'Pod' && phase === 'Failed') delete nodes[id];
    for (const node of Object.values(nodes))
      node.children &&= node.children.filter(id => id in nodes);
    this.#retried.add(run);
    this.#world.record({ kind: 'retried', run });
    this.#put({
      ...workflow,
      spec,
      status: {
        startedAt: this.#now(),
        nodes,
        storedWorkflowTemplateSpec: spec,
      },
    });
  }

  /** `argo resume` */
  resume(run: string, kind: 'bypassed' | 'unpaused' = 'bypassed'): void {
    const workflow = structuredClone(this.#workflows.get(run));
    const gate = workflow && getGate(workflow);
    if (!workflow || gate?.phase !== 'Running') return;
    Object.assign(gate, { phase: 'Succeeded', finishedAt: this.#now() });
    this.#world.record({ kind, run });
    this.#put(workflow);
  }

  /** Resumes at the moment when the cluster stores such a gate, so before the backend's next call. */
  resumeWhen(run: string, matches: (gate: WorkloadGate) => boolean): void {
    this.#world.cluster.workloads.onChange(({ spec, status }) => {
      if (
        spec.orchestration.workflowRef?.name === run &&
        status?.gates?.some(matches)
      )
        this.resume(run);
    });
  }

  finishSlowSteps(): void {
    this.#mayFinish = true;
  }

  /** One turn of Argo's controller. In a story with a retry, a slow step takes one turn, and fails until the run is retried. */
  advance(): void {
    const { tasks, hasRetry } = this.#world.story;
    const slow = tasks.filter(
      ({ isSlow }) => isSlow && (hasRetry || this.#mayFinish),
    );
    for (const [run, workflow] of this.#workflows) {
      const { spec } = workflow;
      const end = hasRetry && !this.#retried.has(run) ? 'Failed' : 'Succeeded';
      const next = advanceWorkflow(workflow, {
        tasks,
        spec,
        now: this.#now(),
        ends: Object.fromEntries(slow.map(({ name }) => [name, end])),
        proposalKey: () => '',
      });
      if (!isDeepStrictEqual(next, workflow)) this.#put(next);
    }
  }

  /** Called after each write of the backend. It reads the stored Workflows, because the caches leave some out. */
  async recordWrites(): Promise<void> {
    const world = this.#world;
    for (const [run, before] of this.#workflows) {
      const after = await world.cluster.readWorkflow(before.metadata);
      if (after === before) continue;
      const gatePhase = after && getGate(after)?.phase;
      world.record({
        kind: 'written',
        run,
        gatePhase,
        paths: listChanges(before, after),
      });
      if (gatePhase === 'Succeeded')
        world.record(
          { kind: 'resumed', run, gate: 'gate' },
          world.resumeSentAt,
        );
      if (after) this.#workflows.set(run, after);
    }
  }

  #put(workflow: Workflow): void {
    this.#workflows.set(
      workflow.metadata.name,
      this.#world.cluster.put(workflow),
    );
  }

  #now(): string {
    return this.#world.clock.now().toISOString().replace(/\.\d+/, '');
  }
}
