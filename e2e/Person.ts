import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  AgentWorkloadsClient,
  ApiError,
  type DecisionRequest,
  type DecisionView,
  type WorkloadDetail,
  type WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export const refOf = (name: string) => ({
  cluster: 'embedded',
  namespace: 'agent-workloads-demo',
  name,
});

/** A plain name means a workload in the example environment. */
const toRef = (workload: string | WorkloadRef): WorkloadRef =>
  typeof workload === 'string' ? refOf(workload) : workload;

const PATIENCE_SECONDS = 180;

export const isWaiting = ({ phase, gateHistory }: WorkloadDetail) =>
  phase === 'Suspended' && gateHistory.some(({ state }) => state === 'Waiting');

export const hasEnded = ({ finishedAt }: WorkloadDetail) =>
  finishedAt !== undefined;

/** Returns the token of an example user. The guest of another Backstage can be one of them too. */
export async function signIn(
  portal: string,
  userRef: string,
  provider: 'development' | 'guest' = 'development',
): Promise<string> {
  const answer = await fetch(`${portal}/api/auth/${provider}/refresh`, {
    headers: {
      'x-development-user': userRef,
      'x-requested-with': 'XMLHttpRequest',
    },
    signal: AbortSignal.timeout(60_000),
  });
  const words = await answer.text();
  if (!answer.ok) throw new Error(`${userRef} can't sign in: ${words}`);
  return JSON.parse(words).backstageIdentity.token;
}

/** An example user who has signed in. */
export class Person {
  readonly client: AgentWorkloadsClient;

  private constructor(
    private readonly portal: string,
    private readonly token: string,
  ) {
    this.client = new AgentWorkloadsClient({
      discoveryApi: { getBaseUrl: async id => `${portal}/api/${id}` },
      fetchApi: { fetch: (input, init) => this.fetch(input, init) },
    });
  }

  static async signIn(
    portal: string,
    name: string,
    provider?: 'development' | 'guest',
  ): Promise<Person> {
    const token = await signIn(portal, `user:default/${name}`, provider);
    return new Person(portal, token);
  }

  /** Reads a path of the portal's API, or sends something to it. */
  ask(path: string, body?: object): Promise<Response> {
    return this.fetch(`${this.portal}/api${path}`, {
      ...(body && {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      }),
    });
  }

  /** Waits until a workload is as wanted. */
  async until(
    which: string | WorkloadRef,
    isSo: (workload: WorkloadDetail) => boolean,
    seconds = PATIENCE_SECONDS,
  ): Promise<WorkloadDetail> {
    const ref = toRef(which);
    const giveUpAt = Date.now() + seconds * 1000;
    for (;;) {
      const isLate = Date.now() > giveUpAt;
      // An approver sees a run only once its gate has opened.
      const workload = await this.client.getWorkload(ref).catch(cause => {
        if (isLate || !(cause instanceof ApiError && cause.status === 404))
          throw cause;
        return undefined;
      });
      if (workload && isSo(workload)) return workload;
      if (isLate)
        throw new Error(
          `${ref.name} does not go on: ${JSON.stringify(workload)}`,
        );
      await sleep(500);
    }
  }

  /** The portal sees a new pipeline a moment after the cluster. */
  async untilPipeline(name: string): Promise<void> {
    const isThere = async () =>
      (await this.client.listPipelines()).items.some(p => p.name === name);
    while (!(await isThere())) await sleep(200);
  }

  /** The catalog reads its templates shortly after the portal starts. */
  async untilTemplate(name: string): Promise<void> {
    const path = `/catalog/entities/by-name/template/default/${name}`;
    while (!(await this.ask(path)).ok) await sleep(200);
  }

  /** Waits until a run of this pipeline waits for this person. Returns its name. */
  async untilAsked(pipeline: string): Promise<string> {
    for (;;) {
      const { items } = await this.client.listWorkloads({ waitingForMe: true });
      const asking = items.find(one => one.pipeline.name === pipeline);
      if (asking) return asking.name;
      await sleep(500);
    }
  }

  /** Decides at the gate that waits, on the evidence that it shows. */
  async decide(
    which: string | WorkloadRef,
    decision: Omit<DecisionRequest, 'evidenceDigest'>,
  ): Promise<DecisionView> {
    const { name, gateHistory } = await this.until(which, isWaiting);
    const gate = gateHistory.find(({ state }) => state === 'Waiting');
    if (!gate) throw new Error(`${name} has no gate that waits.`);
    const { nodeId, evidenceDigest } = gate;
    const body = { ...decision, evidenceDigest };
    const once = { idempotencyKey: randomUUID() };
    const send = () => this.client.decide(toRef(which), nodeId, body, once);
    // On a busy machine the catalog can answer too late, and the portal then asks to try again.
    return send().catch(async cause => {
      if (!(cause instanceof ApiError && cause.status === 503)) throw cause;
      await sleep(5000);
      return send();
    });
  }

  private fetch(
    input: Parameters<typeof fetch>[0],
    init?: RequestInit,
  ): Promise<Response> {
    const headers = new Headers(init?.headers);
    headers.set('authorization', `Bearer ${this.token}`);
    return fetch(input, { ...init, headers });
  }
}

export type People = Record<'rita' | 'adam' | 'petra', Person>;

export async function signInAll(portal: string): Promise<People> {
  return {
    rita: await Person.signIn(portal, 'rita'),
    adam: await Person.signIn(portal, 'adam'),
    petra: await Person.signIn(portal, 'petra'),
  };
}
