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
import { POLICY } from '../domain/gate/judgeGate';
import { nextMove } from '../domain/portalActions/nextMove';
import {
  currentItem,
  hasApprovedWork,
  restAfter,
  type PlacedAction,
  type WithoutPeople,
  type WorkItem,
} from '../domain/portalActions/work';
import { messageOf } from '../domain/text';
import { audited } from '../runtime/audited';
import { endingOf } from './endingOf';
import type { Portal } from './Portal';
import type { SignIn, SignIns } from './SignIns';
import { HOLD_MS, type Ending, type GatePlace } from '../storage/WorkTable';

/** An action that is about to start at a gate. */
export interface Start extends GatePlace {
  /** Set if it needs no approval. */
  early?: PlacedAction;
}

export interface ActionRunnerOptions {
  portal: Pick<Portal, 'work' | 'registry'>;
  signIns: SignIns;
  /** Asks the cluster whether the action may still start. */
  isOpen(start: Start): Promise<boolean>;
  withoutPeople: WithoutPeople;
  auth: AuthService;
  auditor: AuditorService;
  clock: Clock;
  logger: LoggerService;
}

const LOOK_MS = 1_000;
/** Another replica may end the last action, and then nothing moves that would drop the sign-in here. */
const SIGN_INS_MS = 30_000;
const CONCURRENCY = 8;
/** After a restart, other plugins need a moment. */
const PATIENCE_MS = 60_000;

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
      onError: (_gate, error) => this.#complain(error),
      reconcile: async (gate, signal) => {
        while (!signal.aborted && (await this.pass(gate)));
        return {};
      },
    });
  }

  start(): void {
    const { portal, signIns, clock } = this.#options;
    const enqueue = (gates: string[]) =>
      gates.forEach(gate => this.#controller.enqueue(gate));
    this.#controller.start();
    this.#ends = [
      repeat(clock, LOOK_MS, () =>
        portal.work.moving().then(enqueue, error => this.#complain(error)),
      ),
      repeat(clock, SIGN_INS_MS, async () => enqueue(signIns.gates())),
    ];
  }

  /** Waits for the answers of actions that run. */
  async stop(): Promise<void> {
    this.#ends.forEach(end => end());
    await this.#controller.stop();
  }

  /** One move at a gate. True if the next one can follow at once. */
  async pass(gate: string): Promise<boolean> {
    const { portal, signIns, withoutPeople } = this.#options;
    const signIn = signIns.of(gate);
    const token = signIns.lifetimeAt(gate);
    const work = await portal.work.ofGate(gate);
    const item = work && currentItem(work.items);
    if (!item || item.state === 'waiting') {
      // After early actions, the approved ones still need the sign-in.
      if (hasApprovedWork(work?.items ?? [])) signIns.forget(gate, signIn);
      this.#troubles.delete(gate);
      return false;
    }
    const { isHeld } = work;
    const signedIn = signIn?.user;
    const move = nextMove(item, { signedIn, token, isHeld, withoutPeople });
    switch (move.kind) {
      case 'run':
        return this.#run(gate, work, item, signIn);
      case 'follow':
        if (signedIn === item.by) await portal.work.hold(gate);
        return this.#follow(gate, item);
      case 'lost': {
        const message = 'The portal ended before the action answered';
        await this.#record(gate, item, {
          state: item.action.idempotent ? 'queued' : 'perhapsDone',
          message,
        });
        return true;
      }
      case 'wait':
        await portal.work.park(gate, item, move.why);
        return true;
      default:
        return false;
    }
  }

  async #run(
    gate: string,
    place: GatePlace,
    item: WorkItem,
    signIn: SignIn | undefined,
  ): Promise<boolean> {
    const { portal, auth, isOpen } = this.#options;
    await portal.work.hold(gate);
    const credentials =
      item.by === POLICY
        ? await auth.getOwnServiceCredentials()
        : signIn?.credentials;
    if (!credentials) return false;
    const refusal = await this.#whyNot(gate, item, credentials);
    if (refusal !== undefined) {
      await portal.work.park(gate, item, refusal);
      return true;
    }
    const early = item.isEarly && item;
    if (!(await isOpen({ ...place, early }))) {
      await portal.work.close(gate, early?.place);
      return true;
    }
    const claim = randomUUID();
    if (!(await portal.work.claim(gate, item, claim))) return false;
    await this.#invoke(gate, place, { ...item, claim }, credentials);
    return true;
  }

  /** Why the action must wait for somebody else. Rejects for a while if Backstage or the cluster does not answer. */
  async #whyNot(
    gate: string,
    { action: { use, template }, by }: WorkItem,
    credentials: BackstageCredentials,
  ): Promise<string | undefined> {
    const { portal, clock } = this.#options;
    const { registry } = portal;
    try {
      await portal.work.checkRestore(gate);
      const isOffered = await registry.isOffered(use, credentials);
      const found = isOffered ? undefined : (await registry.read())(use);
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
      if (now - since < PATIENCE_MS) throw error;
      return `The portal could not start it: ${messageOf(error)}`;
    }
  }

  async #invoke(
    gate: string,
    { cluster, namespace, name }: GatePlace,
    item: WorkItem,
    credentials: BackstageCredentials,
  ): Promise<void> {
    const { portal, auditor, clock } = this.#options;
    const { id, use, input, template = '' } = item.action;
    const stopHolding = repeat(clock, HOLD_MS / 3, () =>
      portal.work.hold(gate).catch(error => this.#complain(error)),
    );
    const meta = { cluster, namespace, name, id, use, template, by: item.by };
    try {
      await audited(
        auditor,
        { eventId: 'action-run', severityLevel: 'high', meta },
        async () => {
          const invoked = await portal.registry.invoke(use, input, credentials);
          const ending = endingOf(item, invoked);
          await this.#record(gate, item, ending);
          return ending;
        },
        ({ state, task = '' }) => ({ state, task }),
      );
    } finally {
      stopHolding();
    }
  }

  async #follow(gate: string, item: WorkItem): Promise<boolean> {
    const { templates } = this.#options.portal.registry;
    const ending = await templates.endOf(item.task ?? '');
    if (ending) await this.#record(gate, item, ending);
    return ending !== undefined;
  }

  #record(gate: string, item: WorkItem, ending: Ending): Promise<void> {
    const { work } = this.#options.portal;
    return work.record(gate, item, ending, restAfter(item, ending));
  }

  #complain(error: unknown): void {
    this.#options.logger.warn('approved actions do not go on', {
      error: stringifyError(error),
    });
  }
}
