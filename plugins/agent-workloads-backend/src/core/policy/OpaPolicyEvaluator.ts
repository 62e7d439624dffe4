import type {
  PolicyEngine,
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { isError } from '@backstage/errors';
import { z } from 'zod';
import { describeCertificateError } from '../domain/describeCertificateError';
import type { PolicyError } from '../domain/rules/policyErrors';
import { readBoundedText } from './readBoundedText';
import { DECISION_PATH } from './parsePolicyDecision';
import { readVerdict, type GateOutcomes } from './readGateOutcomes';
import { readOpaFailure, SERVER_POLICY_NAME } from './readOpaFailure';
import { withDeadline } from './withDeadline';

/** A real response has a few sentences for each of at most 1,000 actions. */
const MAX_BYTES = 1024 * 1024;
const CONFIG_HINT = 'Check agentWorkloads.policy.opa in app-config';

export interface OpaPolicyOptions {
  /** Address of OPA. It may have a path, e.g. behind a proxy. */
  url: string;
  /** Sent as a bearer token. */
  token?: string;
  timeoutMs: number;
}

interface OpaRequest {
  body?: string;
  signal: AbortSignal;
}

/** Ignores the other fields of OPA's response. */
const envelopeSchema = z.object({
  result: z.unknown().optional(),
  decision_id: z.string().optional(),
  provenance: z
    .object({
      revision: z.string().optional(),
      bundles: z
        .record(z.string(), z.object({ revision: z.string().optional() }))
        .optional(),
    })
    .optional(),
});

/** An error whose message already explains the problem. */
class OpaError extends Error {}

class OpaStatusError extends OpaError {
  readonly status: number;
  /** Private, so that no logger prints it. */
  readonly #body: string;

  constructor(status: number, body = '') {
    super(`OPA answered with status ${status}. ${CONFIG_HINT}`);
    this.status = status;
    this.#body = body;
  }

  get body(): string {
    return this.#body;
  }
}

/** Queries an OPA server's REST API. Accepts only a well-formed response with status 200. Follows no redirects. */
export class OpaPolicyEvaluator implements PolicyEngine {
  readonly engine = 'opa';
  readonly #options: OpaPolicyOptions;

  constructor(options: OpaPolicyOptions) {
    this.#options = options;
  }

  async evaluate(
    input: PolicyInput,
    { signal }: { signal: AbortSignal },
  ): Promise<PolicyVerdict> {
    const request = { body: JSON.stringify({ input }), signal };
    const { text, failures } = await this.#queryDecision(request);
    const { result, decision_id: decisionId, provenance } = readEnvelope(text);
    const outcomes: GateOutcomes = {
      file: SERVER_POLICY_NAME,
      decision: { value: result, failures },
    };
    const revision = formatBundleRevision(provenance);
    return {
      ...readVerdict(outcomes, input),
      ...(revision && { revision }),
      ...(decisionId && { decisionId }),
    };
  }

  /** OPA is healthy when it responds and has activated its bundles. */
  async probe({ signal }: { signal: AbortSignal }): Promise<void> {
    await this.#request('health?bundles=true', { signal });
  }

  async source(): Promise<{ server: string }> {
    return { server: this.#options.url };
  }

  async stop(): Promise<void> {
    // Open requests end at their own timeout.
  }

  /** OPA returns either a result or a failed function, so a failure takes a second request. */
  async #queryDecision(
    request: OpaRequest,
  ): Promise<{ text: string; failures: PolicyError[] }> {
    const path = `v1/data/${DECISION_PATH}?provenance=true`;
    try {
      const text = await this.#request(
        `${path}&strict-builtin-errors=true`,
        request,
      );
      return { text, failures: [] };
    } catch (error) {
      if (!(error instanceof OpaStatusError) || error.status !== 500)
        throw error;
      return {
        text: await this.#request(path, request),
        failures: [readOpaFailure(error.body)],
      };
    }
  }

  async #request(path: string, { body, signal }: OpaRequest): Promise<string> {
    const { url, token, timeoutMs } = this.#options;
    const timedOut = `OPA did not answer within ${timeoutMs} ms. ${CONFIG_HINT}`;
    return withDeadline(
      { signal, timeoutMs, timedOut },
      async requestSignal => {
        requestSignal.throwIfAborted();
        try {
          const response = await fetch(new URL(path, withTrailingSlash(url)), {
            method: body === undefined ? 'GET' : 'POST',
            headers: {
              ...(body !== undefined && { 'content-type': 'application/json' }),
              ...(token !== undefined && { authorization: `Bearer ${token}` }),
            },
            body,
            redirect: 'manual',
            signal: requestSignal,
          });
          return await readResponseText(response);
        } catch (error) {
          throw requestSignal.aborted
            ? requestSignal.reason
            : toOpaError(error);
        }
      },
    );
  }
}

async function readResponseText(response: Response): Promise<string> {
  const { status, body } = response;
  if (status === 200) {
    return readBoundedText(body, MAX_BYTES).catch(error => {
      throw new OpaError(`Can't read OPA's answer: ${describeError(error)}`);
    });
  }
  if (status === 500)
    throw new OpaStatusError(
      status,
      await readBoundedText(body, MAX_BYTES).catch(() => ''),
    );
  await body?.cancel();
  throw new OpaStatusError(status);
}

function readEnvelope(text: string): z.infer<typeof envelopeSchema> {
  const parsed = envelopeSchema.safeParse(parse(text));
  if (!parsed.success) {
    throw new OpaError(
      `OPA's answer is invalid: ${z.prettifyError(parsed.error)}`,
    );
  }
  return parsed.data;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new OpaError(`OPA's answer is not JSON. ${CONFIG_HINT}`);
  }
}

/** Returns the revision of the bundle. If there are several bundles, adds their names. */
function formatBundleRevision(
  provenance: z.infer<typeof envelopeSchema>['provenance'],
): string | undefined {
  const bundles = Object.entries(provenance?.bundles ?? {}).flatMap(
    ([name, { revision }]) => (revision ? [{ name, revision }] : []),
  );
  const [only] = bundles;
  if (!only) {
    return provenance?.revision;
  }
  return bundles.length === 1
    ? only.revision
    : bundles
        .map(({ name, revision }) => `${name}@${revision}`)
        .sort()
        .join(' ');
}

/** The message `fetch failed` explains nothing, but its cause does. */
function toOpaError(error: unknown): Error {
  const advice = describeCertificateError(error);
  if (advice) return new OpaError(`OPA ${advice}`);
  return error instanceof OpaError
    ? error
    : new OpaError(`Can't reach OPA (${describeError(error)}). ${CONFIG_HINT}`);
}

function describeError(error: unknown): string {
  if (!isError(error)) {
    return String(error);
  }
  const { cause, message } = error;
  return isError(cause) && typeof cause.code === 'string'
    ? cause.code
    : message;
}

function withTrailingSlash(url: string): string {
  return url.endsWith('/') ? url : `${url}/`;
}
