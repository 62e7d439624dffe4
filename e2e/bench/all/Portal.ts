import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
// eslint-disable-next-line @backstage/no-forbidden-package-imports -- the backend's tests list its operations in the same way
import { listOperations } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/schema/__testUtils__/listOperations';
import { signIn } from '../../Person';

export type User = 'rita' | 'adam' | 'petra';

/** A request to one operation of the OpenAPI file. */
export interface Call {
  /** Default: Petra, an administrator. */
  as?: User;
  /** Default: the example environment. */
  path?: object;
  query?: Record<string, string | number | boolean | string[]>;
  body?: object;
}

export const OPERATIONS = listOperations();
export const DEMO = { cluster: 'embedded', namespace: 'agent-workloads-demo' };
const PATIENCE_MS = 60_000;

/** Calls the portal's APIs as the sample users, and counts the bytes of the responses. */
export class Portal {
  bytes = 0;
  readonly #tokens = new Map<User, Promise<string>>();

  constructor(readonly url: string) {}

  /** Sends a request to any plugin, e.g. `/catalog/entities`. Rejects unless it succeeds. */
  async send(
    path: string,
    { as = 'petra', body }: Call = {},
    method: string = body ? 'POST' : 'GET',
  ): Promise<string> {
    const token =
      this.#tokens.get(as) ?? signIn(this.url, `user:default/${as}`);
    this.#tokens.set(as, token);
    const response = await fetch(`${this.url}/api${path}`, {
      method,
      headers: {
        accept: 'application/json, text/event-stream',
        authorization: `Bearer ${await token}`,
        'idempotency-key': randomUUID(),
        ...(body && { 'content-type': 'application/json' }),
      },
      body: body && JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok)
      throw new Error(`${response.status} ${text.replace(/\s+/g, ' ')}`);
    this.bytes += Buffer.byteLength(text);
    return text;
  }

  /** Calls an operation by its `operationId`. */
  request(id: string, call: Call = {}): Promise<string> {
    const operation = OPERATIONS.find(each => each.id === id);
    if (!operation) throw new Error(`There is no operation ${id}`);
    const values = new Map(Object.entries({ ...DEMO, ...call.path }));
    const path = operation.path.replace(/\{(\w+)\}/g, (_, name) =>
      encodeURIComponent(String(values.get(name))),
    );
    const query = new URLSearchParams(
      Object.entries(call.query ?? {}).map(([name, value]) => [
        name,
        String(value),
      ]),
    );
    return this.send(
      `/agent-workloads${path}?${query}`,
      call,
      operation.method.toUpperCase(),
    );
  }

  async call<T>(id: string, call?: Call): Promise<T> {
    return JSON.parse(await this.request(id, call));
  }

  /** Repeats a call until its answer is as wanted. */
  async until<T>(
    id: string,
    call: Call,
    isSo: (answer: T) => unknown = () => true,
    patienceMs: number = PATIENCE_MS,
  ): Promise<T> {
    const giveUpAt = Date.now() + patienceMs;
    for (let pauseMs = 100; ; pauseMs = Math.min(pauseMs * 1.5, 2_000)) {
      const answer = await this.call<T>(id, call).catch(Object);
      if (!(answer instanceof Error) && isSo(answer)) return answer;
      if (Date.now() > giveUpAt)
        throw new Error(
          `${id} still answers ${answer.message ?? JSON.stringify(answer).slice(0, 1000)}`,
        );
      await sleep(pauseMs);
    }
  }

  /** Runs a software template to its end. Returns the error of its task, if it has one. */
  async runTemplate(
    name: string,
    values: object,
    as?: User,
  ): Promise<string | undefined> {
    const body = { templateRef: `template:default/${name}`, values };
    const { id } = JSON.parse(
      await this.send('/scaffolder/v2/tasks', { as, body }),
    );
    // The scaffolder holds each request until there are later events.
    for (let after = 0; ;) {
      const events: Array<{
        id: number;
        type: string;
        body: { error?: { message: string } };
      }> = JSON.parse(
        await this.send(`/scaffolder/v2/tasks/${id}/events?after=${after}`, {
          as,
        }),
      );
      const end = events.find(({ type }) => type === 'completion');
      if (end) return end.body.error?.message;
      after = events.at(-1)?.id ?? after;
    }
  }
}
