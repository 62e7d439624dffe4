const UNKNOWN_AUTHORITY = /SELF_SIGNED_CERT|UNABLE_TO_(GET_ISSUER|VERIFY)/;

/**
 * Describes a certificate that Node.js rejected, as a phrase that follows the service's name. Undefined for other
 * errors.
 */
export function describeCertificateError(error: unknown): string | undefined {
  const { code = '', cause } = (error ?? {}) as {
    code?: unknown;
    cause?: unknown;
  };
  if (UNKNOWN_AUTHORITY.test(String(code)))
    return 'has a certificate from an unknown authority. Add the CA certificate with NODE_EXTRA_CA_CERTS';
  if (String(code).includes('CERT'))
    return `has a certificate that is not valid (${code})`;
  return cause === undefined ? undefined : describeCertificateError(cause);
}
