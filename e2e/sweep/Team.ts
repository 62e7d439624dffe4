import { isDeepStrictEqual } from 'node:util';
import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aDagSpec, advanceWorkflow, type Workflow } from './backend';
import { NAMESPACE } from './namespaces';
import type { World } from './World';

const getGate = ({ metadata, status }: Workflow) =>
  status?.nodes?.[`${metadata.name}-gate`];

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

  constructor(world: World) {
    this.#world = world;
  }

  /** `argo submit` */
  submit(run: string): void {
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
      spec: aDagSpec(story.tasks),
    });
  }

  /** `argo resume` */
  resume(run: string): void {
    const workflow = structuredClone(this.#workflows.get(run));
    const gate = workflow && getGate(workflow);
    if (!workflow || gate?.phase !== 'Running') return;
    Object.assign(gate, { phase: 'Succeeded', finishedAt: this.#now() });
    this.#world.record({ kind: 'bypassed', run });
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

  /** One turn of Argo's controller. */
  advance(): void {
    const { tasks } = this.#world.story;
    for (const workflow of this.#workflows.values()) {
      const { spec } = workflow;
      const next = advanceWorkflow(workflow, {
        tasks,
        spec,
        now: this.#now(),
        ends: {},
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
