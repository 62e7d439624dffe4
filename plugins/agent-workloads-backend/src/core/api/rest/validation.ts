import { createValidatedOpenApiRouterFromGeneratedEndpointMap } from '@backstage/backend-openapi-utils';
import { json, type Router } from 'express';
import { spec } from '../../../schema/openapi.generated';
import { parseJson } from '../../domain/parseJson';
import { assertBodyLimits } from './bodyLimits';

/** Enough for the largest body that the document allows: manifests, and a proposal with two policies. */
export const BODY_LIMIT = '2mb';

/**
 * Rejects requests that do not match openapi.yaml, and serves that document. Creating it takes a
 * quarter of a second, so tests share one.
 */
export function createValidationRouter({ responses = false } = {}): Router {
  // No route uses the types that Backstage derives from the document, and they triple the time of a type check.
  const router: unknown = createValidatedOpenApiRouterFromGeneratedEndpointMap<
    Record<string, never>
  >(spec, {
    middleware: [
      json({
        limit: BODY_LIMIT,
        // Before the reviver, which recurses.
        verify: (_req, _res, bytes) =>
          assertBodyLimits(parseJson(new TextDecoder().decode(bytes))),
        // Clients that truncate text can leave a lone surrogate, which can't be digested.
        reviver: (_key, value) =>
          typeof value === 'string'
            ? value.replace(/\p{Cs}/gu, '\ufffd')
            : value,
      }),
    ],
    validatorOptions: {
      validateResponses: responses,
      // Backstage authenticates requests. The document's security scheme is only for readers and client generators.
      validateSecurity: false,
    },
  });
  return router as Router;
}
