import { isDeepStrictEqual } from 'node:util';
import {
  ARGO_API_VERSION,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aDagSpec, advanceWorkflow, type Workflow } from './backend';
import { AUTHOR } from './backstage';
import type { StepEnds } from './Jobs';
import { NAMESPACE, toRunName } from './namespaces';
import type { World } from './World';

const getGate = ({ metadata, status }: Workflow) =>
  status?.nodes?.[`${metadata.name}-gate`];

const withEnv = (value: string) => ({ parameters: [{ name: 'env', value }] });

const CREATOR = 'workflows.argoproj.io/creator';
/** As with a copy of a launched run's manifest. A new Workflow must not inherit them. */
const OUR_KEYS = { 'agent-workloads.io/note': 'copied' };
const AUTHORED = { [`${CREATOR}-preferred-username`]: AUTHOR };
const TERMINATION = ['/metadata/resourceVersion', '/spec/shutdown'];

/** Our labels, annotations and finalizers, and a suspension. */
const listMarks = (workflow?: Workflow): string[] => {
  const { labels, annotations, finalizers = [] } = workflow?.metadata ?? {};
  const keys = [...Object.keys({ ...labels, ...annotations }), ...finalizers];
  return [
    ...keys.filter(key => key.includes('agent-workloads.io')),
    ...(workflow?.spec.suspend ? ['spec.suspend'] : []),
  ];
};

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
  /** True once the backend has created or reset a Workflow. */
  isRepaired = false;
  readonly #world: World;
  readonly #workflows = new Map<string, Workflow>();
  readonly #retried = new Set<string>();
  /** Their first slow step fails, until they are retried. */
  readonly #failing = new Set<string>();
  #mayFinish = false;

  constructor(world: World) {
    this.#world = world;
  }

  /** `argo submit` */
  submit(
    run: string,
    env?: string,
    metadata?: Partial<Workflow['metadata']>,
  ): void {
    const { story, clock } = this.#world;
    // Argo's sign-in can name a user just as the backend names an operator.
    const labels = { [CREATOR]: `user-default-${AUTHOR}` };
    this.#put({
      apiVersion: ARGO_API_VERSION,
      kind: 'Workflow',
      metadata: {
        name: run,
        namespace: NAMESPACE,
        uid: `uid-${run}`,
        resourceVersion: '',
        creationTimestamp: clock.now().toISOString(),
        ...(story.hasOperators && { labels }),
        ...metadata,
      },
      spec: {
        ...aDagSpec(story.tasks),
        ...(env && { arguments: withEnv(env) }),
      },
    });
  }

  submitFailing(run: string): void {
    this.#failing.add(run);
    this.submit(run, undefined, {
      labels: { ...AUTHORED, ...OUR_KEYS },
      annotations: OUR_KEYS,
    });
  }

  /** Its schedule is never due. */
  addCronWorkflow(name: string): void {
    const { story, clock, cluster } = this.#world;
    const workflowMetadata = {
      labels: OUR_KEYS,
      annotations: OUR_KEYS,
      finalizers: Object.keys(OUR_KEYS),
    };
    cluster.cronWorkflows.receive(
      {
        apiVersion: ARGO_API_VERSION,
        kind: 'CronWorkflow',
        metadata: {
          name,
          namespace: NAMESPACE,
          uid: `uid-${name}`,
          resourceVersion: '1',
          creationTimestamp: clock.now().toISOString(),
          labels: AUTHORED,
        },
        spec: {
          schedules: ['0 0 1 1 *'],
          concurrencyPolicy: 'Forbid',
          workflowMetadata,
          workflowSpec: aDagSpec(story.tasks),
        },
      },
      false,
    );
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
    const { tasks, hasRetry, hasOperators } = this.#world.story;
    if (hasOperators) {
      this.#advanceJobs();
      return;
    }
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
    for (const [name, before] of this.#workflows) {
      const after = await world.cluster.readWorkflow(before.metadata);
      if (after === before) continue;
      if (after) this.#workflows.set(name, after);
      if (after && before.status?.finishedAt && !after.status?.finishedAt)
        this.#recordRepair(after, before);
      else this.#recordChange(before, after);
    }
    for (const workflow of world.cluster.externalWorkflows.list()) {
      if (this.#workflows.has(workflow.metadata.name)) continue;
      this.#workflows.set(workflow.metadata.name, workflow);
      this.#recordRepair(workflow);
    }
  }

  #recordChange(before: Workflow, after: Workflow | undefined): void {
    const world = this.#world;
    const { name } = before.metadata;
    const run = toRunName(name);
    const paths = listChanges(before, after).map(path =>
      path.replace(name, run),
    );
    if (
      after?.spec.shutdown === 'Terminate' &&
      paths.every(path => TERMINATION.includes(path))
    ) {
      world.record({ kind: 'terminated', run });
      return;
    }
    const gatePhase = after && getGate(after)?.phase;
    world.record({ kind: 'written', run, gatePhase, paths });
    if (gatePhase === 'Succeeded')
      world.record({ kind: 'resumed', run, gate: 'gate' }, world.resumeSentAt);
  }

  /** `failed` is set for a retry, which keeps what the team has put on the Workflow. */
  #recordRepair(workflow: Workflow, failed?: Workflow): void {
    const world = this.#world;
    const run = toRunName(workflow.metadata.name);
    const kept = listMarks(failed);
    const marks = listMarks(workflow).filter(mark => !kept.includes(mark));
    this.#failing.delete(run);
    this.isRepaired = true;
    world.record(
      failed ? { kind: 'started', run, attempt: 2 } : { kind: 'launched', run },
    );
    world.record({ kind: 'repaired', run, marks });
  }

  #advanceJobs(): void {
    const { story, jobs } = this.#world;
    const [first, ...later] = story.tasks.filter(({ isSlow }) => isSlow);
    for (const [name, workflow] of this.#workflows) {
      if (workflow.status?.finishedAt) continue;
      const ends: StepEnds = {};
      if (first)
        ends[first.name] = this.#failing.has(name) ? 'Failed' : 'Succeeded';
      if (this.#mayFinish)
        for (const task of later) ends[task.name] = 'Succeeded';
      const next = jobs.advance(workflow, toRunName(name), ends);
      if (JSON.stringify(next) !== JSON.stringify(workflow)) this.#put(next);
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
