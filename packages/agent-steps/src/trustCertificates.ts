import { X509Certificate } from 'node:crypto';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { describeError, StepError } from './StepError';

const CERTIFICATE =
  /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g;

/**
 * Trusts the certificate authorities of a company, beside the public ones, for all connections of this process.
 * `place` says where people wrote them.
 */
export function trustCertificates(
  pem: string | undefined,
  place: string,
): void {
  if (!pem?.trim()) return;
  try {
    const certificates = pem.match(CERTIFICATE) ?? [pem];
    // Node.js would ignore those that it can't read.
    certificates.forEach(one => new X509Certificate(one));
    setDefaultCACertificates([
      ...getCACertificates('default'),
      ...certificates,
    ]);
  } catch (error) {
    throw new StepError(
      `The certificates in ${place} can't be read: ${describeError(
        error,
      )}. Write them in PEM format.`,
      { cause: error },
    );
  }
}
