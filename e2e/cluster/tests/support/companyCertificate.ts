import { execFileSync } from 'node:child_process';

/** A certificate of an authority that nobody knows, for one name, e.g. `IP:10.0.0.1` or `DNS:db.example`. */
export function companyCertificate(name: string): {
  cert: string;
  key: string;
} {
  const pem = execFileSync(
    'openssl',
    [
      'req',
      '-x509',
      '-newkey',
      'rsa:2048',
      '-nodes',
      '-days',
      '1',
      '-subj',
      '/CN=Company',
      '-addext',
      `subjectAltName=${name}`,
      '-keyout',
      '-',
    ],
    { encoding: 'utf8', stdio: 'pipe' },
  );
  const at = pem.indexOf('-----BEGIN CERTIFICATE');
  return { key: pem.slice(0, at), cert: pem.slice(at) };
}
