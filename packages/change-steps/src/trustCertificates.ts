import { X509Certificate } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { createFolder, type Environment } from './environment';
import { StepError } from './StepError';

/** Trusts a company's certificate authorities in this process. Returns the variables that do so for Git and agents. */
export function trustCertificates(environment: Environment): Environment {
  const { CA_FILE: mounted = '', CA_CERTIFICATES } = environment;
  const pem = (
    existsSync(mounted) ? readFileSync(mounted, 'utf8') : CA_CERTIFICATES
  )?.trim();
  if (!pem) return {};
  const own = pem.match(/-----BEGIN CERT[^]*?END CERTIFICATE-----/g) ?? [pem];
  try {
    // Node and Git would ignore those that they can't read.
    own.forEach(one => new X509Certificate(one));
  } catch {
    throw new StepError(
      "Can't read ca.crt of the ConfigMap agent-workloads-ca. Write its certificates in PEM format.",
    );
  }
  const certificates = [...getCACertificates('default'), ...own];
  setDefaultCACertificates(certificates);
  const file = join(createFolder(environment, 'ca'), 'ca.crt');
  writeFileSync(file, `${certificates.join('\n')}\n`);
  return {
    GIT_SSL_CAINFO: file,
    NODE_EXTRA_CA_CERTS: file,
    REQUESTS_CA_BUNDLE: file,
    SSL_CERT_FILE: file,
  };
}
