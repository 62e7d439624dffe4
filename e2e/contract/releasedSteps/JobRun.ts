/* eslint-disable @backstage/no-forbidden-package-imports -- runs the embedded Argo's pure core, without a cluster */
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { advance } from '@agent-workloads/dev-cluster/src/argo/core/advance';
import type { PodFact } from '@agent-workloads/dev-cluster/src/argo/core/Operation';
import {
  aConnectedNamespace,
  buildRetriedWorkflow,
  planReset,
  planSuspension,
  previewNextSteps,
  readWorkflow,
  RUN_KINDS,
  type Workflow,
} from '../engine/backend';
import type { Job } from './generateJob';

export interface StartedStep {
  name: string;
  value?: string;
}

const connection = aConnectedNamespace();
const MAX_PASSES = 200;

/** Plays a generated job behind a start gate. Its pods end at once. */
export class JobRun {
  #workflow: Workflow;
  #now = Date.parse('2027-01-01T00:00:00Z');
  #podCount = 0;
  readonly #pods = new Map<string, PodFact>();
  readonly #job: Job;

  constructor(job: Job) {
    this.#job = job;
    const suspension = { attempt: 1, at: this.#tick(), hasGate: true };
    this.#workflow = {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Workflow',
      metadata: {
        ...this.#getMetadata('run'),
        annotations: { [ANNOTATIONS.terms]: JSON.stringify({ suspension }) },
      },
      spec: { workflowTemplateRef: { name: 'job' }, suspend: true },
    };
    this.#settle();
  }

  get status(): NonNullable<Workflow['status']> {
    return this.#workflow.status ?? {};
  }

  listWaitingGates(): string[] {
    return this.status.finishedAt
      ? []
      : this.#read().gates.flatMap(({ id, phase }) =>
          phase === 'Running' ? id : [],
        );
  }

  /** What the gate's page lists. */
  preview(nodeId: string): ReturnType<typeof previewNextSteps> {
    const { nodes, suspends } = this.#read();
    const { next } = suspends.get(nodeId) ?? {};
    if (!next) throw new Error(`The gate ${nodeId} has no next steps`);
    return previewNextSteps(this.#workflow, nodes, {
      nodeId,
      next,
      connection,
      mayShow: () => true,
    });
  }

  /** Returns the steps that start until the run waits again. */
  approve(nodeId: string): StartedStep[] {
    const next = structuredClone(this.#workflow);
    const node = next.status?.nodes?.[nodeId];
    const at = this.#tick();
    if (node) Object.assign(node, { phase: 'Succeeded', finishedAt: at });
    else {
      delete next.spec.suspend;
      Object.assign(next.metadata.annotations ?? {}, {
        [ANNOTATIONS.startOutcome]: JSON.stringify({ at }),
      });
    }
    this.#workflow = next;
    return this.#settle();
  }

  /** Returns what the dialog lists, or undefined if Retry is refused. */
  retry(): Exclude<ReturnType<typeof planReset>, string>['steps'] | undefined {
    const facts = {
      run: this.#read(),
      record: { attempt: 1, status: {} },
      template: this.#findTemplate('job'),
      lookup: (name: string) => this.#findTemplate(name),
      connection,
      now: new Date(this.#tick()),
    };
    const plan = planReset(this.#workflow, facts);
    if (typeof plan === 'string') return undefined;
    const suspension = planSuspension(this.#workflow, plan, facts);
    const sealedStart = JSON.stringify({ suspension });
    this.#workflow = buildRetriedWorkflow(this.#workflow, {
      ...plan,
      suspension,
      sealedStart,
    });
    plan.reset.removed.forEach(id => this.#pods.delete(id));
    this.#podCount = Infinity;
    this.#settle();
    return plan.steps;
  }

  #settle(): StartedStep[] {
    const started: StartedStep[] = [];
    for (let pass = 0; pass < MAX_PASSES; pass += 1) {
      const before = JSON.stringify(this.#workflow);
      const { workflow, podsToStart } = advance(JSON.parse(before), {
        now: new Date(this.#tick()),
        pods: this.#pods,
        configMap: () => undefined,
        workflowTemplate: name =>
          JSON.parse(JSON.stringify(this.#findTemplate(name))),
        artifactRepository: () => ({ ok: { artifactRepository: {} } }),
      });
      const after = JSON.stringify(workflow);
      if (after === before) return started;
      this.#workflow = JSON.parse(after);
      for (const { nodeId } of podsToStart) {
        const { displayName = '', inputs } = this.status.nodes?.[nodeId] ?? {};
        started.push({
          name: displayName.replace(/\(.*/, ''),
          value: inputs?.parameters?.[0]?.value,
        });
        const fails = this.#podCount++ === this.#job.failingPod;
        this.#pods.set(nodeId, {
          state: 'ended',
          phase: fails ? 'Failed' : 'Succeeded',
          host: 'node',
          outputs: { result: fails ? 'no' : 'yes' },
        });
      }
    }
    throw new Error("The run doesn't come to rest");
  }

  #read(): ReturnType<typeof readWorkflow> {
    return readWorkflow(this.#workflow, {
      kind: RUN_KINDS.connected,
      prefix: '',
      connection,
    });
  }

  #findTemplate(
    name: string,
  ): Parameters<typeof planSuspension>[2]['template'] {
    const { templates, entrypoint, onExit } = this.#job;
    const parameters = [
      { name: 'env', value: 'production' },
      { name: 'items', value: '["x","y"]' },
      { name: 'value', value: 'start' },
    ];
    const spec =
      name === 'job'
        ? {
            entrypoint,
            onExit,
            arguments: { parameters },
            templates: templates.job,
          }
        : { templates: templates.library };
    return {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'WorkflowTemplate',
      metadata: this.#getMetadata(name),
      spec: JSON.parse(JSON.stringify(spec)),
    };
  }

  #getMetadata(name: string): Workflow['metadata'] {
    return {
      name,
      namespace: 'demo',
      uid: name,
      resourceVersion: '1',
      creationTimestamp: '2027-01-01T00:00:00Z',
    };
  }

  #tick(): string {
    this.#now += 1000;
    return new Date(this.#now).toISOString().replace('.000', '');
  }
}
