import {
  ANNOTATIONS,
  type Approval,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError, stringifyError } from '@backstage/errors';
import { Webhook } from 'standardwebhooks';
import type { ReadOptions } from '../../core/api/artifacts/readArtifacts';
import type { ApprovalsConfig } from '../../core/config/approvalsConfig';
import { describeFetchError } from '../../core/domain/text';
import { Controller } from '../../core/runtime/Controller';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { repeat } from '../../core/runtime/repeat';
import type {
  StoredRequest,
  WebhookDelivery,
  WebhookEvent,
} from '../../core/storage/RequestStore';
import type { RequestServices } from './services';
import { recordReceipt } from './recordReceipt';
import { hasResult, isUndecided } from './toApprovalView';

type ReadApproval = (id: string, caller: ReadOptions) => Promise<Approval>;

/** Why a delivery failed, and what the receiver asked for. */
interface DeliveryFailure {
  problem: string;
  isGone?: boolean;
  retryAfterMs?: number;
}

const POLL_INTERVAL_MS = 2_000;
/** How long `approval.decided` waits for a run without actions to end. */
const END_WAIT_MS = 15_000;
const REQUEST_TIMEOUT_MS = 15_000;
const FIRST_RETRY_MS = 5_000;
/** How soon a held webhook goes out after the release. */
const HELD_POLL_MS = 5_000;
const MAX_HELD_POLL_MS = 5 * 60_000;
const HOUR_MS = 60 * 60_000;
const DAY_MS = 24 * HOUR_MS;
/**
 * A workload change triggers a reconcile immediately. The resync catches workloads deleted while no replica was
 * running.
 */
const RESYNC_INTERVAL_MS = 10 * 60_000;

/** Delivers webhooks at least once. Pending deliveries are in the database, so any replica can resume them. */
export class WebhookDispatcher {
  readonly #services: RequestServices;
  readonly #read: ReadApproval;
  readonly #controller: Controller;
  #pendingIds: Promise<Set<string>> | undefined;
  #ends: Array<() => void> = [];

  constructor(services: RequestServices, read: ReadApproval) {
    this.#services = services;
    this.#read = read;
    this.#controller = new Controller({
      clock: services.clock,
      concurrency: 16,
      timeoutMs: 4 * REQUEST_TIMEOUT_MS,
      onError: (_id, error) => this.#logFailure(error),
      reconcile: (id, signal) => this.reconcile(id, signal),
    });
  }

  start(): void {
    const { clusters, execution, clock } = this.#services;
    const controller = this.#controller;
    controller.start();
    this.#ends = [
      ...[...clusters.values()].map(store =>
        store.workloads.onChange(
          ({ metadata: { namespace, name, annotations } }) => {
            if (annotations?.[ANNOTATIONS.launchId] !== name) return;
            if (store.resolve(namespace, ['workloads']).isListed)
              controller.enqueue(name);
            else void this.#enqueueIfPending(name);
          },
        ),
      ),
      repeat(clock, POLL_INTERVAL_MS, () =>
        execution.requests.listDueWebhooks(clock.now()).then(
          ids => ids.forEach(id => controller.enqueue(id)),
          error => this.#logFailure(error),
        ),
      ),
    ];
  }

  async stop(): Promise<void> {
    this.#ends.forEach(end => end());
    await this.#controller.stop();
  }

  /** Most requests in a namespace's first list have nothing left to send. They all share one query. */
  async #enqueueIfPending(id: string): Promise<void> {
    this.#pendingIds ??= this.#services.execution.requests
      .listPendingWebhooks()
      .then(ids => new Set(ids))
      .finally(() => {
        this.#pendingIds = undefined;
      });
    const mayBePending = await this.#pendingIds.then(
      ids => ids.has(id),
      () => true,
    );
    if (mayBePending) this.#controller.enqueue(id, 'low');
  }

  /** Sends what is due for one request. */
  async reconcile(id: string, signal: AbortSignal): Promise<void> {
    const { clusters, execution, clock } = this.#services;
    const request = await execution.requests.get(id);
    if (!request?.delivery.event) return;
    // This database may be a copy of the deployment's. Receivers would keep our message, and drop its own as a repeat.
    if (clusters.get(request.cluster)?.writeProblem) return;
    const { delivery } = request;
    const now = clock.now().toISOString();
    const isDue = (delivery.due ?? '') <= now;
    if (delivery.tries > 0 && !isDue) return;
    const updateDelivery = (next: WebhookDelivery) =>
      execution.requests.updateDelivery(id, delivery, next);
    let approval: Approval;
    try {
      approval = await this.#readApproval(id, signal);
    } catch (error) {
      // The workload may be about to exist.
      const isLost = this.#timestampAfter(-DAY_MS) > request.createdAt;
      const problem = 'The workload of the request is gone';
      if (hasErrorName(error, 'NotFoundError') && isLost)
        await updateDelivery({ tries: 0, problem });
      else
        await updateDelivery({
          ...delivery,
          due: this.#timestampAfter(2 * REQUEST_TIMEOUT_MS),
        });
      if (hasErrorName(error, 'NotFoundError')) return;
      throw error;
    }
    const { event } = request.delivery;
    if (approval.isHeld && !isUndecided(approval))
      await updateDelivery(this.#holdDelivery(delivery));
    else if (isAboutToEnd(event, approval) && !(delivery.since && isDue)) {
      // Argo ends the run within seconds, and then a single event carries the final state.
      if (!delivery.since)
        await updateDelivery({
          ...delivery,
          since: now,
          due: this.#timestampAfter(END_WAIT_MS),
        });
    } else if (hasEventOccurred(event, approval))
      await this.#attemptDelivery(request, event, approval, signal);
    else if (event === 'approval.stopped' && approval.isEnded) {
      // Nobody can stop it any more.
      const isUpdated = await updateDelivery({
        event: 'approval.done',
        tries: 0,
        due: now,
      });
      if (isUpdated) await this.reconcile(id, signal);
    } else if (approval.state === 'Failed' && hasResult(approval, ['running']))
      // The workload has ended, so it won't change when the action does.
      await updateDelivery({
        ...delivery,
        due: this.#timestampAfter(POLL_INTERVAL_MS),
      });
    else if (isDue)
      await updateDelivery({
        ...delivery,
        due: this.#timestampAfter(RESYNC_INTERVAL_MS),
      });
  }

  async #attemptDelivery(
    { id, webhook = '', delivery }: StoredRequest,
    event: WebhookEvent,
    approval: Approval,
    signal: AbortSignal,
  ): Promise<void> {
    const { execution, logger } = this.#services;
    const { since = this.#timestampAfter(0), tries } = delivery;
    // Only one replica claims this attempt. If it crashes, the attempt becomes due again.
    const due = this.#timestampAfter(2 * REQUEST_TIMEOUT_MS);
    const claimed = { ...delivery, since, tries: tries + 1, due };
    if (!(await execution.requests.updateDelivery(id, delivery, claimed)))
      return;
    // A stop may have been stored during the claim.
    if (approval.mayProceed && (await this.#readApproval(id, signal)).isHeld) {
      const held = this.#holdDelivery(delivery);
      await execution.requests.updateDelivery(id, claimed, held);
      return;
    }
    const messageId = `${id}_${event.replace('approval.', '')}`;
    const message = { type: event, timestamp: since, data: approval };
    const failure = await this.#send(webhook, messageId, message, signal);
    if (!failure) recordReceipt(this.#services, approval, signal);
    let next = this.#nextDelivery(event, approval, tries > 0);
    if (failure?.isGone) {
      const problem = `${failure.problem}, so it gets no more calls for this request`;
      next = { tries: 0, problem };
    } else if (failure && this.#timestampAfter(-DAY_MS) > since) {
      const { problem } = failure;
      next = {
        tries: 0,
        problem: `${problem}. Delivery was abandoned after a day`,
      };
      logger.warn('Gave up delivering webhook after a day', { id, problem });
    } else if (failure) {
      const { problem, retryAfterMs = 0 } = failure;
      const backoff = Math.min(HOUR_MS, FIRST_RETRY_MS * 2 ** tries);
      const delayMs = Math.max(backoff, Math.min(DAY_MS, retryAfterMs));
      next = { ...claimed, problem, due: this.#timestampAfter(delayMs) };
    }
    await execution.requests.updateDelivery(id, claimed, next);
  }

  async #readApproval(id: string, signal: AbortSignal): Promise<Approval> {
    const credentials = await this.#services.auth.getOwnServiceCredentials();
    return this.#read(id, { credentials, signal });
  }

  /** A hold is no try, and the day for retries starts again after the release. */
  #holdDelivery(delivery: WebhookDelivery): WebhookDelivery {
    const { clock, stops } = this.#services;
    const now = clock.now().getTime();
    const releases = stops
      .list()
      .map(({ releasedAt }) => (releasedAt ? Date.parse(releasedAt) : now));
    // After a release, a policy can hold an approval for good, and each check evaluates it.
    const backoff =
      releases.length > 0 ? (now - Math.max(...releases)) / 10 : 0;
    const due = this.#timestampAfter(
      Math.min(MAX_HELD_POLL_MS, Math.max(HELD_POLL_MS, backoff)),
    );
    return { ...delivery, since: undefined, due };
  }

  /** The event to wait for after this one. */
  #nextDelivery(
    event: WebhookEvent,
    approval: Approval,
    wasRetried = false,
  ): WebhookDelivery {
    const { state, isEnded, by } = approval;
    const due = this.#timestampAfter(0);
    // An earlier try may have arrived as Approved, and receivers drop a repeated message id.
    const mayHaveSeenApproval =
      wasRetried && state === 'Failed' && by.length > 0;
    const canBeStopped = state === 'Approved' && !isEnded;
    if (event === 'approval.decided' && (canBeStopped || mayHaveSeenApproval))
      return { event: 'approval.stopped', tries: 0, due };
    return event !== 'approval.done' && (hasResult(approval) || !isEnded)
      ? { event: 'approval.done', tries: 0, due }
      : { tries: 0 };
  }

  /** Returns the failure, if any. The URL's path can be a secret, so messages contain only the origin. */
  async #send(
    address: string,
    messageId: string,
    message: { type: WebhookEvent; timestamp: string; data: Approval },
    signal: AbortSignal,
  ): Promise<DeliveryFailure | undefined> {
    const { approvalsConfig, clock } = this.#services;
    const { origin } = new URL(address);
    const now = clock.now();
    try {
      // The config may have changed since the request was submitted.
      const { secret, payload } = getWebhookTarget(
        address,
        approvalsConfig.webhooks,
      );
      const { webhookProblem: _earlier, ...full } = message.data;
      const { id, state, url, mayProceed, isEnded, metadata } = full;
      const short = { id, state, url, mayProceed, isEnded, metadata };
      const data = payload === 'short' ? short : full;
      const body = JSON.stringify({ ...message, data });
      const response = await fetch(address, {
        method: 'POST',
        headers: {
          'content-type': 'application/json',
          'webhook-id': messageId,
          'webhook-timestamp': String(Math.floor(now.getTime() / 1000)),
          'webhook-signature': new Webhook(secret).sign(messageId, now, body),
        },
        body,
        redirect: 'manual',
        signal: AbortSignal.any([
          signal,
          AbortSignal.timeout(REQUEST_TIMEOUT_MS),
        ]),
      });
      await response.body?.cancel();
      if (response.ok) return undefined;
      const { status, headers } = response;
      const hint = status < 400 ? ", and redirects aren't followed" : '';
      const advice =
        status === 413 ? '. Set payload: short for this origin' : '';
      return {
        problem: `${origin} answered with HTTP ${status}${hint}${advice}`,
        isGone: status === 410,
        retryAfterMs: parseRetryAfter(
          headers.get('retry-after') ?? '',
          clock.now(),
        ),
      };
    } catch (error) {
      return {
        problem: `${origin} did not answer: ${describeFetchError(error)}`,
      };
    }
  }

  #timestampAfter(ms: number): string {
    return new Date(this.#services.clock.now().getTime() + ms).toISOString();
  }

  #logFailure(error: unknown): void {
    this.#services.logger.warn('Failed to deliver webhooks', {
      error: stringifyError(error),
    });
  }
}

/** The webhook config for this URL. Throws unless the config lists its origin. */
export function getWebhookTarget(
  address: string,
  listed: ApprovalsConfig['webhooks'],
): ApprovalsConfig['webhooks'][number] {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password)
    throw new InputError(
      'The webhook must be an http(s) URL without a password',
    );
  const found = listed.find(({ origin }) => origin === url.origin);
  if (!found)
    throw new InputError(
      `Webhooks can't be sent to ${url.origin}. An administrator can add it to agentWorkloads.approvals.webhooks in app-config`,
    );
  return found;
}

function hasEventOccurred(event: WebhookEvent, approval: Approval): boolean {
  if (event === 'approval.decided') return !isUndecided(approval);
  if (event === 'approval.stopped') return approval.state === 'Failed';
  return approval.isEnded;
}

function isAboutToEnd(event: WebhookEvent, approval: Approval): boolean {
  return (
    event === 'approval.decided' &&
    !isUndecided(approval) &&
    !approval.isEnded &&
    !hasResult(approval)
  );
}

/** The header has seconds or an HTTP date. Returns milliseconds from now, and 0 for anything else. */
function parseRetryAfter(header: string, now: Date): number {
  if (/^\d+(\.\d+)?$/.test(header)) return Number(header) * 1000;
  // All HTTP dates are in GMT, but the asctime format does not say so.
  return Date.parse(header.replace(/( GMT)?$/, ' GMT')) - now.getTime() || 0;
}
