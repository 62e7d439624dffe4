import type { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import {
  ANNOTATIONS,
  type Approval,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError, stringifyError } from '@backstage/errors';
import { Webhook } from 'standardwebhooks';
import type { ApprovalsConfig } from '../config/approvalsConfig';
import type { Clock } from '../controller/Clock';
import { Controller } from '../controller/Controller';
import { repeat } from '../controller/repeat';
import { causeOf } from '../domain/text';
import type { ClusterStore } from '../kube/ClusterStore';
import type { Portal } from '../portalActions/Portal';
import type { ApprovalAnswers } from './ApprovalAnswers';
import type { Delivery, StoredRequest, WebhookEvent } from './RequestTable';
import { secretFor } from './webhookTarget';

interface Options {
  clusters: ReadonlyMap<string, Pick<ClusterStore, 'workloads'>>;
  portal: Pick<Portal, 'requests'>;
  answers: Pick<ApprovalAnswers, 'ofId'>;
  approvalsConfig: Pick<ApprovalsConfig, 'webhooks'>;
  auth: AuthService;
  clock: Clock;
  logger: LoggerService;
}

const LOOK_MS = 2_000;
const CALL_MS = 15_000;
const FIRST_RETRY_MS = 5_000;
const HOUR_MS = 60 * 60_000;
const DAY_MS = 24 * HOUR_MS;
/** A change of the workload brings a pass at once. This is for one that somebody deleted while no replica ran. */
const SELDOM_MS = 10 * 60_000;

/** Sends programs their answers, at least once. The database has what is left to send, so any replica can go on. */
export class Webhooks {
  readonly #options: Options;
  readonly #controller: Controller;
  #ends: Array<() => void> = [];

  constructor(options: Options) {
    this.#options = options;
    this.#controller = new Controller({
      clock: options.clock,
      concurrency: 16,
      timeoutMs: 4 * CALL_MS,
      isConflict: () => false,
      onError: (_id, error) => this.#complain(error),
      reconcile: async (id, signal) => {
        await this.pass(id, signal);
        return {};
      },
    });
  }

  start(): void {
    const { clusters, portal, clock } = this.#options;
    const controller = this.#controller;
    controller.start();
    this.#ends = [
      ...[...clusters.values()].map(({ workloads }) =>
        workloads.onChange(({ metadata: { name, annotations } }) => {
          if (annotations?.[ANNOTATIONS.launchId] === name)
            controller.enqueue(name);
        }),
      ),
      repeat(clock, LOOK_MS, () =>
        portal.requests.due(clock.now()).then(
          ids => ids.forEach(id => controller.enqueue(id)),
          error => this.#complain(error),
        ),
      ),
    ];
  }

  async stop(): Promise<void> {
    this.#ends.forEach(end => end());
    await this.#controller.stop();
  }

  /** Sends what is due for one request. */
  async pass(id: string, signal: AbortSignal): Promise<void> {
    const { portal, answers, auth, clock } = this.#options;
    const request = await portal.requests.get(id);
    if (!request?.delivery.event) return;
    const { delivery } = request;
    const now = clock.now().toISOString();
    const isDue = (delivery.due ?? '') <= now;
    if (delivery.tries > 0 && !isDue) return;
    const credentials = await auth.getOwnServiceCredentials();
    const move = (next: Delivery) =>
      portal.requests.deliver(id, delivery, next);
    let approval: Approval;
    try {
      approval = await answers.ofId(id, { credentials, signal });
    } catch (error) {
      // The workload may be about to exist.
      const isLost = this.#after(-DAY_MS) > request.createdAt;
      const problem = 'The workload of the request is gone';
      if (NotFoundError.is(error) && isLost) await move({ tries: 0, problem });
      else await move({ ...delivery, due: this.#after(2 * CALL_MS) });
      if (NotFoundError.is(error)) return;
      throw error;
    }
    if (hasHappened(request.delivery.event, approval))
      await this.#try(request, request.delivery.event, approval, signal);
    else if (isDue) await move({ ...delivery, due: this.#after(SELDOM_MS) });
  }

  async #try(
    { id, webhook = '', delivery }: StoredRequest,
    event: WebhookEvent,
    approval: Approval,
    signal: AbortSignal,
  ): Promise<void> {
    const { portal, logger } = this.#options;
    const { since = this.#after(0), tries } = delivery;
    // Only one replica gets this try. If it dies, the try is due again.
    const due = this.#after(2 * CALL_MS);
    const mine = { ...delivery, since, tries: tries + 1, due };
    if (!(await portal.requests.deliver(id, delivery, mine))) return;
    const { webhookProblem: _earlier, ...data } = approval;
    const body = JSON.stringify({ type: event, timestamp: since, data });
    const messageId = `${id}_${event.replace('approval.', '')}`;
    const problem = await this.#send(webhook, messageId, body, signal);
    const hasMore = event === 'approval.decided' && resultsIn(data).length > 0;
    let next: Delivery = { tries: 0 };
    if (problem === undefined && hasMore)
      next = { event: 'approval.done', tries: 0, due: this.#after(0) };
    else if (problem !== undefined && this.#after(-DAY_MS) > since) {
      next = {
        tries: 0,
        problem: `${problem}. The portal gave up after a day`,
      };
      logger.warn('a webhook got no answer for a day', { id, problem });
    } else if (problem !== undefined) {
      const pause = Math.min(HOUR_MS, FIRST_RETRY_MS * 2 ** tries);
      next = { ...mine, problem, due: this.#after(pause) };
    }
    await portal.requests.deliver(id, mine, next);
  }

  /** Returns why it failed. The path of an address can be a secret, so no message has it. */
  async #send(
    address: string,
    messageId: string,
    body: string,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    const { approvalsConfig, clock } = this.#options;
    const { origin } = new URL(address);
    const now = clock.now();
    try {
      // The config may have changed since somebody asked.
      const signer = new Webhook(secretFor(address, approvalsConfig.webhooks));
      const answer = await fetch(address, {
        method: 'POST',
        headers: {
          'content-type': 'application/json',
          'webhook-id': messageId,
          'webhook-timestamp': String(Math.floor(now.getTime() / 1000)),
          'webhook-signature': signer.sign(messageId, now, body),
        },
        body,
        redirect: 'manual',
        signal: AbortSignal.any([signal, AbortSignal.timeout(CALL_MS)]),
      });
      await answer.body?.cancel();
      if (answer.ok) return undefined;
      const hint =
        answer.status < 400 ? ', and the portal follows no redirect' : '';
      return `${origin} answered with HTTP ${answer.status}${hint}`;
    } catch (error) {
      return `${origin} did not answer: ${causeOf(error)}`;
    }
  }

  #after(ms: number): string {
    return new Date(this.#options.clock.now().getTime() + ms).toISOString();
  }

  #complain(error: unknown): void {
    this.#options.logger.warn('webhooks do not go on', {
      error: stringifyError(error),
    });
  }
}

function hasHappened(event: WebhookEvent, approval: Approval): boolean {
  const { state, isEnded } = approval;
  return event === 'approval.decided'
    ? state !== 'Pending' && state !== 'Waiting'
    : isEnded &&
        resultsIn(approval).every(result => result.state !== 'running');
}

function resultsIn({ actions, early = [] }: Approval) {
  return [...actions, ...early].flatMap(({ result }) => result ?? []);
}
