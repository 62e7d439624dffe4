import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';

/** `lose` and `hold` let the call reach the backend, and then drop or keep its response. A number is a status to answer with, and `page` a body to answer with status 200. */
export type Fault = 'lose' | 'hold' | number | { page: string };

/** Forwards calls to the backend, and applies the next fault of their method. */
export class FaultyProxy {
  readonly faults: Record<string, Fault[]> = {};
  /** The method and path of each call. */
  readonly calls: string[] = [];
  /** The requests that the backend has accepted. */
  readonly ids = new Set<string>();

  readonly #server = createServer((req, res) => {
    const { method = '', url = '', headers } = req;
    this.calls.push(`${method} ${url}`);
    const fault = this.faults[method]?.shift();
    if (typeof fault === 'number') {
      res.writeHead(fault, { location: `${this.url}/redirected` }).end();
      return;
    }
    if (typeof fault === 'object') {
      res.end(fault.page);
      return;
    }
    const forwarded = request(
      this.#backend + url,
      { method, headers: { ...headers, host: new URL(this.#backend).host } },
      async response => {
        const body = Buffer.concat(await response.toArray());
        const status = response.statusCode ?? 502;
        if (status === 201) this.ids.add(JSON.parse(String(body)).id);
        if (fault === 'lose') res.destroy();
        if (!fault) res.writeHead(status, response.headers).end(body);
      },
    );
    req.pipe(forwarded).on('error', () => res.destroy());
  });

  readonly #backend: string;

  constructor(backend: string) {
    this.#backend = backend;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async start(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }
}
