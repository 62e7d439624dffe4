import { Worker } from 'node:worker_threads';
import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { formatRegoError } from './formatRegoError';

/** Rego modules, and the rule to evaluate with them. */
export interface RegoRequest {
  policies: Array<{ name: string; text: string }>;
  /** What the policies read as `data`. */
  data: object;
  input: unknown;
  /** Path of a rule, e.g. `data.example.allow`. */
  query: string;
}

interface WorkerResponse {
  id: number;
  result?: unknown;
  error?: string;
}

interface PendingCall {
  request: RegoRequest;
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** A thread that evaluates Rego. It starts with the first evaluation, and again after a stop. */
export class PolicyWorker {
  readonly #calls = new Map<number, PendingCall>();
  #worker: Worker | undefined;
  #lastId = 0;

  /**
   * Returns the value of the rule, or undefined. Rejects if the policy fails, or with the signal's reason. An abort kills
   * the thread, because a busy thread can't receive messages.
   */
  async evaluate(request: RegoRequest, signal: AbortSignal): Promise<unknown> {
    signal.throwIfAborted();
    const worker = this.#start();
    const id = ++this.#lastId;
    const onAbort = () => this.#terminate(worker, signal.reason);
    try {
      return await new Promise((resolve, reject) => {
        this.#calls.set(id, { request, resolve, reject });
        signal.addEventListener('abort', onAbort, { once: true });
        worker.postMessage({ id, request });
      });
    } finally {
      this.#calls.delete(id);
      signal.removeEventListener('abort', onAbort);
    }
  }

  async stop(): Promise<void> {
    const worker = this.#worker;
    if (worker) {
      this.#terminate(worker, new Error('The policy engine was stopped'));
      await worker.terminate();
    }
  }

  #start(): Worker {
    if (this.#worker) {
      return this.#worker;
    }
    const script = resolvePackagePath(
      '@agent-workloads/backstage-plugin-agent-workloads-backend',
      'rego/worker.js',
    );
    const worker = new Worker(script, { env: {}, execArgv: [] });
    // The process may exit while the thread waits for messages.
    worker.unref();
    worker.on('message', (response: WorkerResponse) => this.#settle(response));
    worker.on('error', error => this.#terminate(worker, error));
    worker.on('exit', () =>
      this.#terminate(
        worker,
        new Error('The policy engine stopped unexpectedly'),
      ),
    );
    this.#worker = worker;
    return worker;
  }

  #settle({ id, result, error }: WorkerResponse): void {
    const call = this.#calls.get(id);
    if (!call) return;
    if (error === undefined) call.resolve(result);
    else {
      const message = formatRegoError(error, call.request);
      call.reject(new Error(`The policy failed: ${message}`));
    }
  }

  /** Stops a thread and rejects all of its calls, because a thread that hangs answers none. */
  #terminate(worker: Worker, reason: Error): void {
    if (this.#worker !== worker) {
      return;
    }
    this.#worker = undefined;
    for (const call of this.#calls.values()) {
      call.reject(reason);
    }
    this.#calls.clear();
    worker.terminate().catch(() => undefined);
  }
}
