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
import {
  POLICY_ACTOR,
  findCurrentAction,
  findFollowUpBlocker,
  hasQueuedApprovedActions,
  type ActionRecord,
  type WithoutPeople,
} from '../domain/actions/actionRecords';
import { planExecutionStep } from '../domain/actions/planExecutionStep';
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
import type { AdmissionRequest, Admit } from '../admission/admission';
import {
  checkActionStart,
  type ExecutingLocation,
  type WorkloadReader,
} from './checkActionStart';
import { flagRestoredTask } from '../domain/gate/restore/lostActions';

export interface ActionRunnerOptions {
  execution: Pick<ExecutionServices, 'actionStore' | 'registry' | 'wakeUps'>;
  approverCredentials: ApproverCredentials;
  liveWorkloads: WorkloadReader;
  admit: Admit;
  assertEvidenceUnchanged(
    location: GateLocation,
    early: ActionRecord | undefined,
  ): Promise<void>;
  withoutPeople: WithoutPeople;
  auth: AuthService;
  auditor: AuditorService;
  clock: Clock;
  logger: LoggerService;
}

/** Why an action does not start. It waits only if another approver, or a later try, can help. */
interface Blocker {
  state: 'waiting' | 'failed';
  message: string;
}

const POLL_INTERVAL_MS = 1_000;
/** If another replica finishes the last action, nothing else would make this replica drop the credentials. */
const CREDENTIALS_SWEEP_INTERVAL_MS = 30_000;
const CONCURRENCY = 8;
/** After a restart, other plugins need time to become available. */
const UNAVAILABLE_GRACE_MS = 60_000;

/**
 * Runs approved Backstage actions. Every replica has a runner, because only the replica that received a decision has
 * the approver's credentials. An action is marked as running before it starts, so after a crash its outcome is unknown,
 * and it never runs again unless it is idempotent.
 */
export class ActionRunner {
  readonly #options: ActionRunnerOptions;
  readonly #controller: Controller;
  /** By gate: when Backstage became unavailable. */
  readonly #unavailableSince = new Map<string, number>();
  #stopTimers: Array<() => void> = [];

  constructor(options: ActionRunnerOptions) {
    this.#options = options;
    this.#controller = new Controller({
      clock: options.clock,
      concurrency: CONCURRENCY,
      timeoutMs: 60 * 60_000,
      onError: (_gate, error) => this.#logError(error),
      reconcile: async (gate, signal) => {
        while (!signal.aborted && (await this.reconcileGate(gate)));
      },
    });
  }

  start(): void {
    const { execution, approverCredentials, clock } = this.#options;
    const enqueue = (gates: string[]) =>
      gates.forEach(gate => this.#controller.enqueue(gate));
    const poll = async () => {
      const { gates, hasWakeUps } = await execution.actionStore.poll();
      enqueue(gates);
      if (hasWakeUps) await execution.wakeUps.deliver();
    };
    this.#controller.start();
    this.#stopTimers = [
      repeat(clock, POLL_INTERVAL_MS, () =>
        poll().catch(error => this.#logError(error)),
      ),
      repeat(clock, CREDENTIALS_SWEEP_INTERVAL_MS, async () =>
        enqueue(approverCredentials.listGates()),
      ),
    ];
  }

  /** Waits for running actions to return. */
  async stop(): Promise<void> {
    this.#stopTimers.forEach(stop => stop());
    await this.#controller.stop();
  }

  /** Executes one step at a gate. Returns true if the next step can follow immediately. */
  async reconcileGate(gate: string): Promise<boolean> {
    const { execution, approverCredentials, withoutPeople } = this.#options;
    const approver = approverCredentials.get(gate);
    const token = approverCredentials.getTokenLifetime(gate);
    const stored = await execution.actionStore.getByGate(gate);
    const current = stored && findCurrentAction(stored.items);
    if (!current || current.state === 'waiting') {
      // After early actions, the approved ones still need the credentials.
      if (hasQueuedApprovedActions(stored?.items ?? []))
        approverCredentials.delete(gate, approver);
      this.#unavailableSince.delete(gate);
      return false;
    }
    const { isLeased } = stored;
    const approverRef = approver?.user;
    const step = planExecutionStep(current, {
      signedIn: approverRef,
      token,
      isLeased,
      withoutPeople,
    });
    switch (step.kind) {
      case 'run':
        return this.#run(gate, stored, current, approver);
      case 'follow':
        if (approverRef === current.by)
          await execution.actionStore.heartbeat(gate);
        return this.#pollTask(gate, current);
      case 'lost': {
        const message = 'The backend stopped before the action returned';
        await this.#record(gate, current, {
          state: current.action.idempotent ? 'queued' : 'perhapsDone',
          message,
        });
        return true;
      }
      case 'wait':
        await execution.actionStore.pause(gate, current, step.reason);
        return true;
      default:
        return false;
    }
  }

  async #run(
    gate: string,
    location: ExecutingLocation,
    current: ActionRecord,
    approver: ApproverCredential | undefined,
  ): Promise<boolean> {
    const { execution, auth, liveWorkloads } = this.#options;
    await execution.actionStore.heartbeat(gate);
    const credentials =
      current.by === POLICY_ACTOR
        ? await auth.getOwnServiceCredentials()
        : approver?.credentials;
    if (!credentials) return false;
    const blocker = await this.#findBlocker(
      gate,
      location,
      current,
      credentials,
    );
    if (blocker?.state === 'waiting') {
      await execution.actionStore.pause(gate, current, blocker.message);
      return true;
    }
    const early = current.isEarly && current;
    const request = await checkActionStart(liveWorkloads, location, early);
    if (!request || (await this.#findRefusal(request))) {
      await execution.actionStore.cancelPending(gate, early?.index);
      return true;
    }
    const claim = randomUUID();
    if (!(await execution.actionStore.claim(gate, current, claim)))
      return false;
    const claimed = { ...current, claim };
    // Checks again after the claim: a stop that this misses sees the claim, and waits for the action.
    const message = await this.#findRefusal(request).catch(async error => {
      await this.#record(gate, claimed, { state: 'queued' });
      throw error;
    });
    if (message)
      await execution.actionStore.recordResult(gate, claimed, {
        state: 'notDone',
        message,
      });
    else if (blocker) await this.#record(gate, claimed, blocker);
    else await this.#invoke(gate, location, claimed, credentials);
    return true;
  }

  /** Returns why the action must never run. Rejects if it is only held, so that the queue retries. */
  async #findRefusal(request: AdmissionRequest): Promise<string | undefined> {
    const admission = await this.#options.admit(request);
    if (admission.result === 'allow') return undefined;
    if (admission.result === 'hold') throw new Error(admission.message);
    return (admission.stop ?? admission).message;
  }

  /** Rejects during the grace period if Backstage or the cluster is unavailable, or the evidence can't be verified. */
  async #findBlocker(
    gate: string,
    location: GateLocation,
    current: ActionRecord,
    credentials: BackstageCredentials,
  ): Promise<Blocker | undefined> {
    const { execution, clock, assertEvidenceUnchanged } = this.#options;
    const {
      action: { use, template },
      by,
    } = current;
    const { registry } = execution;
    const wait = (message: string): Blocker => ({ state: 'waiting', message });
    try {
      await execution.actionStore.checkRestore(gate);
      const isVisible = await registry.isVisibleTo(use, credentials);
      const found = isVisible
        ? undefined
        : (await registry.loadDescriptors())(use);
      const mayRun =
        isVisible &&
        (!template || (await registry.templates.mayRun(template, credentials)));
      await assertEvidenceUnchanged(location, current.isEarly && current);
      this.#unavailableSince.delete(gate);
      if (found && 'problem' in found)
        return wait(`Can't run it right now: ${found.problem}`);
      if (mayRun) return undefined;
      const described =
        template && (await registry.templates.describe(template));
      if (!described || !('problem' in described))
        return wait(`${by} doesn't have permission to run ${template ?? use}`);
      return described.isUnsupported
        ? { state: 'failed', message: `Not started: ${described.problem}` }
        : wait(`Can't run it right now: ${described.problem}`);
    } catch (error) {
      const now = clock.now().getTime();
      const since = this.#unavailableSince.get(gate) ?? now;
      this.#unavailableSince.set(gate, since);
      if (now - since < UNAVAILABLE_GRACE_MS) throw error;
      return wait(`Failed to start it: ${getErrorMessage(error)}`);
    }
  }

  async #invoke(
    gate: string,
    { cluster, namespace, name }: GateLocation,
    current: ActionRecord,
    credentials: BackstageCredentials,
  ): Promise<void> {
    const { execution, auditor, clock } = this.#options;
    const { id, use, input, template = '' } = current.action;
    const stopHeartbeat = repeat(clock, HEARTBEAT_TTL_MS / 3, () =>
      execution.actionStore
        .heartbeat(gate)
        .catch(error => this.#logError(error)),
    );
    const meta = {
      cluster,
      namespace,
      name,
      id,
      use,
      template,
      by: current.by,
    };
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
          const result = toActionResult(current, invoked);
          await this.#record(gate, current, result);
          return result;
        },
        ({ state, task = '' }) => ({ state, task }),
      );
    } finally {
      stopHeartbeat();
    }
  }

  async #pollTask(gate: string, current: ActionRecord): Promise<boolean> {
    const { actionStore, registry } = this.#options.execution;
    const result = await registry.templates.getTaskResult(current.task ?? '');
    if (!result) return false;
    const isRestored = await actionStore.isTaskRestored(gate, current);
    await this.#record(
      gate,
      current,
      isRestored ? flagRestoredTask(result) : result,
    );
    return true;
  }

  #record(
    gate: string,
    current: ActionRecord,
    result: ActionResult,
  ): Promise<void> {
    const { actionStore } = this.#options.execution;
    return actionStore.recordResult(
      gate,
      current,
      result,
      findFollowUpBlocker(current, result),
    );
  }

  #logError(error: unknown): void {
    this.#options.logger.warn('Failed to run approved actions', {
      error: stringifyError(error),
    });
  }
}
