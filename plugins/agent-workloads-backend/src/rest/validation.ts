import { createValidatedOpenApiRouterFromGeneratedEndpointMap } from '@backstage/backend-openapi-utils';
import type { IncomingMessage } from 'node:http';
import { exactNumbers } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { json, type Router } from 'express';
import { spec } from '../schema/openapi.generated';

/**
 * Refuses requests that do not match openapi.yaml, and serves that document. It takes a quarter of a second to make, so
 * tests share one.
 */
export function createValidation({ responses = false } = {}): Router {
  // No route uses the types that Backstage derives from the document, and they triple the time of a type check.
  const router: unknown = createValidatedOpenApiRouterFromGeneratedEndpointMap<
    Record<string, never>
  >(spec, {
    middleware: [
      json({
        // Enough for the largest body that the document allows: manifests, and a proposal with two policies.
        limit: '2mb',
        verify: assertExactNumbers,
        // Programs that cut a text can leave half an emoji, which no digest can have.
        reviver: (_key, value) =>
          typeof value === 'string'
            ? value.replace(/\p{Cs}/gu, '\ufffd')
            : value,
      }),
    ],
    validatorOptions: { validateResponses: responses },
  });
  return router as Router;
}

/** People must approve the numbers that a program sent, and not those that JavaScript makes of them. */
function assertExactNumbers(
  { url = '' }: IncomingMessage,
  _response: unknown,
  body: Buffer,
): void {
  if (!/^\/approvals\b/i.test(url)) return;
  try {
    exactNumbers(body.toString());
  } catch (error) {
    // The parser reports broken JSON itself.
    if (!(error instanceof RangeError)) return;
    const refusal = new InputError(
      `Nobody could approve this: ${error.message}`,
    );
    throw Object.assign(refusal, { status: 400 });
  }
}
