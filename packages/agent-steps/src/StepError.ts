/**
 * An error that people can solve. Its message says what happened, where, and what to do. The log shows no stack for
 * it.
 */
export class StepError extends Error {
  constructor(message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.name = 'StepError';
  }
}

/** Codes of OpenSSL for a server whose certificate nobody here knows. */
const UNKNOWN_AUTHORITY = new Set([
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
]);

const CERTIFICATE_ADVICE: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: ': the owner of the server must renew it',
  ERR_TLS_CERT_ALTNAME_INVALID: ': use a name that its certificate has',
};

/** A short text for any thrown value. */
export function describeError(error: unknown): string {
  if (error instanceof AggregateError && error.errors.length > 0) {
    return error.errors.map(describeError).join('; ');
  }
  if (error instanceof Error) {
    const { code } = error as { code?: unknown };
    const text = UNKNOWN_AUTHORITY.has(String(code))
      ? `its certificate is not trusted (${error.message}): put its certificate authority into ca.crt of the ConfigMap agent-workloads-ca`
      : `${error.message || error.name}${
          CERTIFICATE_ADVICE[String(code)] ?? ''
        }`;
    const inner =
      error.cause instanceof Error && !(error instanceof StepError)
        ? describeError(error.cause)
        : '';
    // The message of a wrapper often contains the inner message.
    return inner && !text.includes(inner) ? `${text} (${inner})` : text;
  }
  return String(error);
}
