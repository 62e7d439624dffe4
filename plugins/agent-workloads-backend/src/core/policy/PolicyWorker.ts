import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { brotliDecompress } from 'node:zlib';
import { resolvePackagePath } from '@backstage/backend-plugin-api';
import {
  formatRegoErrors,
  type PolicyText,
  type RegoProblem,
} from './formatRegoErrors';

/** Rego modules, and what to do with them. `rego/main.go` answers it. */
export interface RegoRequest {
  policies: PolicyText[];
  /** What the policies read as `data`. */
  data: object;
  /** Constant arguments are checked in the rules that these read. */
  entrypoints?: string[];
  call:
    | { query: string }
    | { queries: string[] }
    | { defines: string }
    | { escapedSearches: string[] };
  input?: unknown;
}

interface WorkerMessage {
  /** Sent before the answer, once the policies are compiled. */
  isEvaluating?: true;
  result?: unknown;
  errors?: RegoProblem[];
  isInvalid?: true;
}

interface Call {
  request: RegoRequest;
  isEvaluating?: boolean;
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** OPA refuses to compile a policy. */
export class InvalidPolicyError extends Error {
  readonly problems: readonly RegoProblem[];

  constructor(message: string, problems: readonly RegoProblem[]) {
    super(message);
    this.problems = problems;
  }
}

/** The engine stopped before it had an answer. Unlike an error of the policy, this may not happen again. */
export class PolicyInterruptedError extends Error {}

/** For starting the thread and compiling, which take about a second. Neither is repeated for the next evaluation. */
const COMPILE_TIMEOUT_MS = 30_000;

const resolveRegoFile = (name: string): string =>
  resolvePackagePath(
    '@agent-workloads/backstage-plugin-agent-workloads-backend',
    'rego',
    name,
  );

/** All threads share the machine code. */
let opaModule: Promise<unknown> | undefined;

function loadOpa(): Promise<unknown> {
  // In one piece, because each chunk would wait for the event loop, which is busy while Backstage starts.
  opaModule ??= promisify(brotliDecompress)(
    readFileSync(resolveRegoFile('opa.wasm.br')),
    { chunkSize: 48 * 1024 ** 2 },
  )
    .then(bytes => WebAssembly.compile(bytes))
    .catch(error => {
      opaModule = undefined;
      throw error;
    });
  return opaModule;
}

/** A thread that answers one request at a time. It starts with the first request, and again after a stop. */
export class PolicyWorker {
  readonly #timeoutMs: number;
  readonly #queue = new Set<Call>();
  #current: Call | undefined;
  #worker: Worker | undefined;
  #timer: NodeJS.Timeout | undefined;

  /** `timeoutMs` limits each evaluation, without the time that it waits for its turn. */
  constructor(options: { timeoutMs: number }) {
    this.#timeoutMs = options.timeoutMs;
  }

  /** Returns the result, or undefined. Rejects if the policy fails, or with the signal's reason. */
  async run(request: RegoRequest, signal: AbortSignal): Promise<unknown> {
    signal.throwIfAborted();
    let onAbort = () => {};
    try {
      return await new Promise((resolve, reject) => {
        const call: Call = { request, resolve, reject };
        onAbort = () => this.#abort(call, signal.reason);
        signal.addEventListener('abort', onAbort, { once: true });
        this.#queue.add(call);
        void this.#startNext();
      });
    } finally {
      signal.removeEventListener('abort', onAbort);
    }
  }

  async stop(): Promise<void> {
    const reason = 'The policy engine was stopped';
    this.#queue.forEach(call =>
      call.reject(new PolicyInterruptedError(reason)),
    );
    this.#queue.clear();
    await this.#terminate(reason);
  }

  #abort(call: Call, reason: Error): void {
    this.#queue.delete(call);
    call.reject(reason);
    // A compilation goes on. Otherwise a busy machine might never get past it.
    if (call === this.#current && call.isEvaluating)
      void this.#terminate(reason.message);
  }

  async #startNext(): Promise<void> {
    const [call] = this.#queue;
    if (this.#current || !call) return;
    this.#queue.delete(call);
    this.#current = call;
    try {
      const opa = await loadOpa();
      if (this.#current !== call) return;
      const { policies, data, entrypoints, input = null } = call.request;
      this.#worker ??= this.#startThread(opa);
      this.#setTimeLimit('compile', COMPILE_TIMEOUT_MS);
      this.#worker.postMessage({
        program: JSON.stringify({ policies, data, entrypoints }),
        call: JSON.stringify(call.request.call),
        input: JSON.stringify(input),
      });
    } catch (error) {
      await this.#terminate(`The policy engine didn't start: ${error}`);
    }
  }

  #startThread(opa: unknown): Worker {
    const worker = new Worker(resolveRegoFile('worker.js'), {
      env: {},
      execArgv: [],
      workerData: opa,
    });
    const onEnd = (cause: Error | number) => {
      if (this.#worker === worker)
        void this.#terminate(
          `The policy engine stopped unexpectedly (${cause})`,
        );
    };
    worker.on('message', (message: WorkerMessage) => {
      if (this.#worker === worker) this.#receive(message);
    });
    worker.on('error', onEnd);
    worker.on('exit', onEnd);
    // The process may exit while the thread waits for messages.
    worker.unref();
    return worker;
  }

  #receive({ isEvaluating, result, errors, isInvalid }: WorkerMessage): void {
    const call = this.#current;
    if (!call) return;
    if (isEvaluating) {
      call.isEvaluating = true;
      this.#setTimeLimit('answer', this.#timeoutMs);
      return;
    }
    if (errors) {
      const problems = formatRegoErrors(errors, call.request.policies);
      const message = `The policy failed: ${problems}`;
      call.reject(
        isInvalid
          ? new InvalidPolicyError(message, errors)
          : new Error(message),
      );
    } else call.resolve(result);
    this.#finish();
  }

  #setTimeLimit(task: 'compile' | 'answer', ms: number): void {
    clearTimeout(this.#timer);
    const message = `The policy did not ${task} within ${ms} ms, so it was stopped`;
    this.#timer = setTimeout(() => this.#terminate(message), ms);
  }

  /** A busy thread can't receive messages, so this is the only way to end an evaluation. The next call gets a new one. */
  async #terminate(reason: string): Promise<void> {
    const worker = this.#worker;
    this.#worker = undefined;
    this.#current?.reject(new PolicyInterruptedError(reason));
    this.#finish();
    await worker?.terminate().catch(() => undefined);
  }

  #finish(): void {
    clearTimeout(this.#timer);
    this.#current = undefined;
    void this.#startNext();
  }
}
