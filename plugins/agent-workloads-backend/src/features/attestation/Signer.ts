import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  sign,
  type KeyObject,
} from 'node:crypto';
import type {
  SignedRecord,
  SigningKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { readKey } from '../../core/config/integrity/loadKey';
import type { SigningConfig } from '../../core/config/readConfig';

const PAYLOAD_TYPE = 'application/vnd.in-toto+json';

/** Signs statements with ECDSA over P-256 and SHA-256, which cosign and other tools can verify. */
export class Signer {
  readonly #key: KeyObject;
  readonly #keyId: string;
  /** The public keys that records can have, the current one first. */
  readonly keys: readonly SigningKey[];

  constructor(privateKey: string, retiredKeys: readonly string[] = []) {
    this.#key = readPem('the key', privateKey, createPrivateKey);
    const current = toSigningKey(createPublicKey(this.#key), false);
    this.#keyId = current.keyId;
    this.keys = [
      current,
      ...retiredKeys.map((pem, index) =>
        toSigningKey(
          readPem(`retiredKeys[${index}]`, pem, createPublicKey),
          true,
        ),
      ),
    ];
  }

  /** The DSSE envelope is in a bundle, because newer versions of cosign read nothing else. */
  sign(statement: object): SignedRecord {
    const payload = Buffer.from(JSON.stringify(statement));
    const sig = sign('sha256', preAuthEncoding(payload), this.#key);
    return {
      mediaType: 'application/vnd.dev.sigstore.bundle.v0.3+json',
      verificationMaterial: { publicKey: { hint: this.#keyId } },
      dsseEnvelope: {
        payloadType: PAYLOAD_TYPE,
        payload: payload.toString('base64'),
        // Without `keyid`: cosign takes it for a fingerprint in another format.
        signatures: [{ sig: sig.toString('base64') }],
      },
    };
  }
}

/** Undefined if the config has no signing key. */
export function loadSigner(
  config: SigningConfig | undefined,
): Signer | undefined {
  return (
    config &&
    new Signer(
      readKey(config, 'signing', generatePrivateKey),
      config.retiredKeys,
    )
  );
}

export function generatePrivateKey(): string {
  return generateKeyPairSync('ec', {
    namedCurve: 'P-256',
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  }).privateKey.trim();
}

/** What DSSE signs: the type and the payload, each with its length. */
function preAuthEncoding(payload: Buffer): Buffer {
  const head = `DSSEv1 ${PAYLOAD_TYPE.length} ${PAYLOAD_TYPE} ${payload.length} `;
  return Buffer.concat([Buffer.from(head), payload]);
}

/** Errors never contain the key. */
function readPem(
  what: string,
  pem: string,
  read: (pem: string) => KeyObject,
): KeyObject {
  let key: KeyObject | undefined;
  try {
    // Files of environment variables can't hold line breaks.
    key = read(
      pem.includes('-----') ? pem : Buffer.from(pem, 'base64').toString(),
    );
  } catch {
    // The check below reports the expected format.
  }
  if (key?.asymmetricKeyDetails?.namedCurve !== 'prime256v1')
    throw new InputError(
      `Config agentWorkloads.signing: ${what} must be for ECDSA with P-256, in PEM, e.g. from \`openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256\``,
    );
  return key;
}

/** The id is the SHA-256 of the key in DER, so people can compute it themselves. */
function toSigningKey(key: KeyObject, retired: boolean): SigningKey {
  const der = key.export({ type: 'spki', format: 'der' });
  return {
    keyId: createHash('sha256').update(der).digest('hex'),
    publicKey: key.export({ type: 'spki', format: 'pem' }).toString(),
    retired,
  };
}
