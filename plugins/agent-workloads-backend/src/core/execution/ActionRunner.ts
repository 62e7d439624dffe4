import { randomUUID } from 'node:crypto';
import type {
  AuditorService,
  AuthService,
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { stringifyError } from '@backstage/errors';
import type { Clock } from '../runtime/Clock';
import { Controller } from '../runtime/Controller';
import { repeat } from '../runtime/repeat';
import { POLICY_ACTOR } from '../domain/gate/evaluateGate';
import { planExecutionStep } from '../domain/actions/planExecutionStep';
import {
  findCurrentAction,
  hasQueuedApprovedActions,
  findFollowUpBlocker,
  type IndexedAction,
  type WithoutPeople,
  type ActionRecord,
} from '../domain/actions/actionRecords';
import { getErrorMessage } from '../domain/text';
import { withAuditEvent } from '../runtime/audited';
import { toActionResult } from './toActionResult';
import type { ExecutionServices } from './ExecutionServices';
import type {
  ApproverCredential,
  ApproverCredentials,
} from './ApproverCredentials';
import {
  HEARTBEAT_TTL_MS,
  type ActionResult,
  type GateLocation,
} from '../storage/ActionStore';

/** An action that is about to start at a gate. */
export interface ActionStartRequest extends GateLocation {
  /** Set if it needs no approval. */
  early?: IndexedAction;
}

export interface ActionRunnerOptions {
  execution: Pick<ExecutionServices, 'work' | 'registry'>;
  approverCredentials: ApproverCredentials;
  /** Asks the cluster whether the action may still start. */
  isOpen(start: ActionStartRequest): Promise<boolean>;
  withoutPeople: WithoutPeople;
  auth: AuthService;
  auditor: AuditorService;
  clock: Clock;
  logger: LoggerService;
}

const POLL_INTERVAL_MS = 1_000;
/** Another replica may end the last action, and then nothing moves that would drop the sign-in here. */
const CREDENTIALS_SWEEP_INTERVAL_MS = 30_000;
const CONCURRENCY = 8;
/** After a restart, other plugins need a moment. */
const UNAVAILABLE_GRACE_MS = 60_000;

/**
 * Runs approved actions of Backstage. Every replica has one, because only the replica that took a decision has the approver's
 * sign-in. An action is marked as running before it starts. So after a crash it is "perhaps done", and never runs again
 * unless it is idempotent.
 */
export class ActionRunner {
  readonly #options: ActionRunnerOptions;
  readonly #controller: Controller;
  /** Since when Backstage does not answer, by gate. */
  readonly #troubles = new Map<string, number>();
  #ends: Array<() => void> = [];

  constructor(options: ActionRunnerOptions) {
    this.#options = options;
    this.#controller = new Controller({
      clock: options.clock,
      concurrency: CONCURRENCY,
      timeoutMs: 60 * 60_000,
      isConflict: () => false,
      onError: (_gate, error) => this.#logError(error),
      reconcile: async (gate, signal) => {
        while (!signal.aborted && (await this.reconcileGate(gate)));
        return {};
      },
    });
  }

  start(): void {
    const { execution, approverCredentials, clock } = this.#options;
    const enqueue = (gates: string[]) =>
      gates.forEach(gate => this.#controller.enqueue(gate));
    this.#controller.start();
    this.#ends = [
      repeat(clock, POLL_INTERVAL_MS, () =>
        execution.work
          .listPendingGates()
          .then(enqueue, error => this.#logError(error)),
      ),
      repeat(clock, CREDENTIALS_SWEEP_INTERVAL_MS, async () =>
        enqueue(approverCredentials.listGates()),
      ),
    ];
  }

  /** Waits for the answers of actions that run. */
  async stop(): Promise<void> {
    this.#ends.forEach(end => end());
    await this.#controller.stop();
  }

  /** One move at a gate. True if the next one can follow at once. */
  async reconcileGate(gate: string): Promise<boolean> {
    const { execution, approverCredentials, withoutPeople } = this.#options;
    const signIn = approverCredentials.get(gate);
    const token = approverCredentials.getTokenLifetime(gate);
    const work = await execution.work.getByGate(gate);
    const item = work && findCurrentAction(work.items);
    if (!item || item.state === 'waiting') {
      // After early actions, the approved ones still need the sign-in.
      if (hasQueuedApprovedActions(work?.items ?? []))
        approverCredentials.delete(gate, signIn);
      this.#troubles.delete(gate);
      return false;
    }
    const { isHeld } = work;
    const signedIn = signIn?.user;
    const move = planExecutionStep(item, {
      signedIn,
      token,
      isHeld,
      withoutPeople,
    });
    switch (move.kind) {
      case 'run':
        return this.#run(gate, work, item, signIn);
      case 'follow':
        if (signedIn === item.by) await execution.work.heartbeat(gate);
        return this.#pollTask(gate, item);
      case 'lost': {
        const message = 'The portal ended before the action answered';
        await this.#record(gate, item, {
          state: item.action.idempotent ? 'queued' : 'perhapsDone',
          message,
        });
        return true;
      }
      case 'wait':
        await execution.work.pause(gate, item, move.why);
        return true;
      default:
        return false;
    }
  }

  async #run(
    gate: string,
    place: GateLocation,
    item: ActionRecord,
    signIn: ApproverCredential | undefined,
  ): Promise<boolean> {
    const { execution, auth, isOpen } = this.#options;
    await execution.work.heartbeat(gate);
    const credentials =
      item.by === POLICY_ACTOR
        ? await auth.getOwnServiceCredentials()
        : signIn?.credentials;
    if (!credentials) return false;
    const refusal = await this.#findBlocker(gate, item, credentials);
    if (refusal !== undefined) {
      await execution.work.pause(gate, item, refusal);
      return true;
    }
    const early = item.isEarly && item;
    if (!(await isOpen({ ...place, early }))) {
      await execution.work.cancelPending(gate, early?.place);
      return true;
    }
    const claim = randomUUID();
    if (!(await execution.work.claim(gate, item, claim))) return false;
    await this.#invoke(gate, place, { ...item, claim }, credentials);
    return true;
  }

  /** Why the action must wait for somebody else. Rejects for a while if Backstage or the cluster does not answer. */
  async #findBlocker(
    gate: string,
    { action: { use, template }, by }: ActionRecord,
    credentials: BackstageCredentials,
  ): Promise<string | undefined> {
    const { execution, clock } = this.#options;
    const { registry } = execution;
    try {
      await execution.work.checkRestore(gate);
      const isOffered = await registry.isVisibleTo(use, credentials);
      const found = isOffered
        ? undefined
        : (await registry.loadDescriptors())(use);
      const mayRun =
        isOffered &&
        (!template || (await registry.templates.mayRun(template, credentials)));
      this.#troubles.delete(gate);
      if (found && 'problem' in found)
        return `The portal can't run it now: ${found.problem}`;
      if (mayRun) return undefined;
      const gone = template && (await registry.templates.describe(template));
      return gone && 'problem' in gone
        ? `The portal can't run it now: ${gone.problem}`
        : `${by} may not run ${template ?? use}`;
    } catch (error) {
      const now = clock.now().getTime();
      const since = this.#troubles.get(gate) ?? now;
      this.#troubles.set(gate, since);
      if (now - since < UNAVAILABLE_GRACE_MS) throw error;
      return `The portal could not start it: ${getErrorMessage(error)}`;
    }
  }

  async #invoke(
    gate: string,
    { cluster, namespace, name }: GateLocation,
    item: ActionRecord,
    credentials: BackstageCredentials,
  ): Promise<void> {
    const { execution, auditor, clock } = this.#options;
    const { id, use, input, template = '' } = item.action;
    const stopHolding = repeat(clock, HEARTBEAT_TTL_MS / 3, () =>
      execution.work.heartbeat(gate).catch(error => this.#logError(error)),
    );
    const meta = { cluster, namespace, name, id, use, template, by: item.by };
    try {
      await withAuditEvent(
        auditor,
        { eventId: 'action-run', severityLevel: 'high', meta },
        async () => {
          const invoked = await execution.registry.invoke(
            use,
            input,
            credentials,
          );
          const ending = toActionResult(item, invoked);
          await this.#record(gate, item, ending);
          return ending;
        },
        ({ state, task = '' }) => ({ state, task }),
      );
    } finally {
      stopHolding();
    }
  }

  async #pollTask(gate: string, item: ActionRecord): Promise<boolean> {
    const { templates } = this.#options.execution.registry;
    const ending = await templates.getTaskResult(item.task ?? '');
    if (ending) await this.#record(gate, item, ending);
    return ending !== undefined;
  }

  #record(
    gate: string,
    item: ActionRecord,
    ending: ActionResult,
  ): Promise<void> {
    const { work } = this.#options.execution;
    return work.recordResult(
      gate,
      item,
      ending,
      findFollowUpBlocker(item, ending),
    );
  }

  #logError(error: unknown): void {
    this.#options.logger.warn('approved actions do not go on', {
      error: stringifyError(error),
    });
  }
}
