import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import {
  createServer,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Webhook } from 'standardwebhooks';
import { parse } from 'yaml';
import { renderPricingPage } from './priceBaseline/pricingPage';
import { CONFIG_FILE } from './product';
import { renderSite } from './textBaseline/site';

const [{ origin, secret }] = parse(readFileSync(CONFIG_FILE, 'utf8'))
  .agentWorkloads.approvals.webhooks;

export const WEBHOOK_URL = `${origin}/webhook`;
export const DOWNLOAD_URL = `${origin}/download`;
export const MISSING_URL = `${origin}/missing`;
export const PRICING_URL = `${origin}/pricing`;
const REGISTRY_URL = `${origin}/registry`;
export const SITE_URL = `${origin}/routely/`;

const head = { sha: 'abc123' };
/** By path, in the format of GitHub's API. */
const PULL_REQUESTS: Record<string, object> = {
  '/git/repos/shop/cart/pulls/7': { state: 'closed', merged: true, head },
  '/git/repos/shop/checkout/pulls/7': {
    state: 'open',
    merged: false,
    mergeable: true,
    mergeable_state: 'clean',
    head,
  },
};

interface WebhookEvent {
  type: string;
  data: Approval;
}

/**
 * Receives the backend's webhooks and serves a download. Both stay unfinished until the caller allows them. It also
 * serves a pricing page, a small site, two pull requests, and a registry that is down at first.
 */
export class ExternalServer {
  acceptsWebhooks = false;
  finishesDownloads = false;
  isRegistryUp = false;
  teamPlanPrice = 24;
  supportDays = 'weekdays';
  /** The accepted webhooks. All of them had a valid signature. */
  readonly events: WebhookEvent[] = [];

  private readonly server = createServer((request, response) =>
    request.method === 'POST'
      ? this.receiveWebhook(request, response)
      : this.serve(request.url ?? '', response),
  );

  async start(): Promise<void> {
    const { hostname, port } = new URL(origin);
    await once(this.server.listen(Number(port), hostname), 'listening');
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await this.server[Symbol.asyncDispose]();
  }

  private async receiveWebhook(
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const body = await text(request);
    const { headers } = request;
    // `verify` would refuse the timestamp, because the backend's clock is turned back.
    const signature = new Webhook(secret).sign(
      String(headers['webhook-id']),
      new Date(Number(headers['webhook-timestamp']) * 1000),
      body,
    );
    if (signature !== headers['webhook-signature']) response.statusCode = 401;
    else if (this.acceptsWebhooks) this.events.push(JSON.parse(body));
    else response.statusCode = 503;
    response.end();
  }

  private async serve(path: string, response: ServerResponse): Promise<void> {
    const page =
      origin + path === PRICING_URL
        ? renderPricingPage(this.teamPlanPrice)
        : renderSite(this.supportDays)[path];
    if (origin + path === DOWNLOAD_URL) {
      await this.serveDownload(response);
    } else if (origin + path === REGISTRY_URL) {
      response.writeHead(this.isRegistryUp ? 200 : 503).end();
    } else if (page) {
      response.setHeader('content-type', 'text/html; charset=utf-8');
      response.end(page);
    } else if (path in PULL_REQUESTS) {
      response.setHeader('content-type', 'application/json');
      response.end(JSON.stringify(PULL_REQUESTS[path]));
    } else {
      response.writeHead(404).end();
    }
  }

  private async serveDownload(response: ServerResponse): Promise<void> {
    // Clients give up on a silent connection.
    while (!this.finishesDownloads && !response.destroyed) {
      response.write('.');
      await sleep(500);
    }
    response.end();
  }
}
