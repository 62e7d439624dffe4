import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { listNodeStates, type NodeState } from './gateWrites';
import type { KubeApi } from './KubeApi';
import type { PortalApi } from './portalApi';
import { ROOT } from './portalAccount';
import { CLUSTER, TEAMS } from './portalSettings';
import { Recorder } from './Recorder';
import { until } from './until';
import {
  readWorkload,
  untilPhase,
  untilWorkload,
  listWorkflows,
  type Live,
  type WorkloadRef,
} from './workloads';

const PIPELINE = 'gate-pipeline';
const FILE = join(ROOT, 'e2e/cluster/tests/fixtures/gate-pipeline.yaml');

/** Installs a pipeline with few steps and a gate in the test environments. */
export async function installGatePipeline(admin: KubeApi): Promise<void> {
  const template = parse(readFileSync(FILE, 'utf8'), { merge: true });
  for (const namespace of TEAMS) {
    const { status, body } = await admin.patch(
      `/apis/argoproj.io/v1alpha1/namespaces/${namespace}/workflowtemplates/${PIPELINE}?fieldManager=tests&force=true`,
      template,
      'apply',
    );
    if (status >= 300) throw new Error(`${PIPELINE}: ${body.message}`);
  }
}

export interface GateRunOptions {
  parameters?: Record<string, string>;
  /** More fields for the launch request. */
  request?: object;
}

/** A run with few steps and a gate. It records every write. */
export class GateRun {
  readonly at: WorkloadRef;
  readonly #admin: KubeApi;
  readonly #writes: Recorder;
  readonly #launched: number;

  private constructor(
    at: WorkloadRef,
    admin: KubeApi,
    writes: Recorder,
    launched: number,
  ) {
    this.at = at;
    this.#admin = admin;
    this.#writes = writes;
    this.#launched = launched;
  }

  /** Launches the run in the portal. */
  static async launch(
    admin: KubeApi,
    somebody: PortalApi,
    what: string,
    { parameters = {}, request = {} }: GateRunOptions = {},
  ): Promise<GateRun> {
    const at = {
      namespace: 'team-a',
      name: `${what}-${Date.now().toString(36)}`,
    };
    const writes = await Recorder.workflows(at);
    const launched = Date.now();
    const { status, body } = await somebody.post('/workloads', {
      cluster: CLUSTER,
      ...at,
      objective: 'May it go on?',
      pipeline: { name: PIPELINE },
      parameters,
      ...request,
    });
    if (status !== 201)
      throw new Error(`launch: ${status} ${JSON.stringify(body)}`);
    return new GateRun(at, admin, writes, launched);
  }

  /** Each write to the gate's node. The first one opened the gate. */
  get gateStates(): NodeState[] {
    return listNodeStates(this.#writes.events, 'gate');
  }

  /** Each write to the gate's node after the gate opened. */
  get gateWrites(): string[] {
    return this.gateStates.slice(1).map(({ phase }) => phase);
  }

  /** Uids of all Workflows of the workload, including deleted ones. */
  get workflowUids(): string[] {
    return this.#writes.uids;
  }

  /** Waits until the gate is open and the workload has its record. */
  untilSuspended(): Promise<Live> {
    return untilWorkload(
      this.#admin,
      this.at,
      'waits at its gate',
      ({ status }) =>
        status?.phase === 'Suspended' &&
        status.gates?.[0]?.policy !== undefined,
    );
  }

  untilPhase(phase: string): Promise<Live> {
    return untilPhase(this.#admin, this.at, phase);
  }

  async workload(): Promise<Live> {
    const found = await readWorkload(this.#admin, this.at);
    if (!found) throw new Error(`workload ${this.at.name} is gone`);
    return found;
  }

  async workflow(): Promise<Live | undefined> {
    const [found] = await listWorkflows(this.#admin, this.at);
    return found;
  }

  /** Waits until the last write ended the gate. Returns the time when this process saw the write. */
  async untilResolved(): Promise<number> {
    return until(
      `the gate of ${this.at.name} is ended`,
      async () => this.gateStates.find(({ phase }) => phase !== 'Running')?.at,
      120_000,
    );
  }

  /** Milliseconds for the report. */
  get times() {
    const [opened, resolved] = this.gateStates;
    return {
      ...(opened && { submitToGateMs: opened.at - this.#launched }),
      ...(opened && resolved && { gateToResolvedMs: resolved.at - opened.at }),
    };
  }

  stop(): void {
    this.#writes.stop();
  }
}
