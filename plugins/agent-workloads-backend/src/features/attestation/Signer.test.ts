import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SignedRecord } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { openRecord } from '../../testUtils/openRecord';
import example from './__fixtures__/signedRecord.json';
import { loadSigner, generatePrivateKey, Signer } from './Signer';

const publicKeyOf = (signer: Signer) => signer.keys[0]?.publicKey ?? '';

/** `record` with one more space in its statement. */
function changed({ dsseEnvelope, ...record }: SignedRecord): SignedRecord {
  const text = Buffer.from(dsseEnvelope.payload, 'base64').toString();
  const payload = Buffer.from(`${text} `).toString('base64');
  return { ...record, dsseEnvelope: { ...dsseEnvelope, payload } };
}

it('signs as in the example, which cosign accepts', () => {
  const signer = new Signer(generatePrivateKey());
  const statement = openRecord(example.record, example.publicKey);
  expect(statement?._type).toBe('https://in-toto.io/Statement/v1');
  const record = signer.sign(statement ?? {});
  expect(openRecord(record, publicKeyOf(signer))).toEqual(statement);
  expect(record.mediaType).toBe(example.record.mediaType);
  expect(record.dsseEnvelope.payload).toBe(example.record.dsseEnvelope.payload);
});

it('makes signatures that hold for nothing else', () => {
  const signer = new Signer(generatePrivateKey());
  const record = signer.sign({ by: 'ada' });
  expect(openRecord(changed(record), publicKeyOf(signer))).toBeUndefined();
  expect(openRecord(record, example.publicKey)).toBeUndefined();
});

it('publishes retired keys after the current one', () => {
  const [old] = new Signer(generatePrivateKey()).keys;
  const { keys } = new Signer(generatePrivateKey(), [old?.publicKey ?? '']);
  expect(keys).toEqual([
    expect.objectContaining({ retired: false }),
    { ...old, retired: true },
  ]);
});

it('takes a key in Base64, which fits on one line', () => {
  const pem = generatePrivateKey();
  const line = Buffer.from(pem).toString('base64');
  expect(new Signer(line).keys).toEqual(new Signer(pem).keys);
});

it('makes a key once, if the config says so', () => {
  const folder = mkdtempSync(join(tmpdir(), 'signing-'));
  const config = {
    keyFile: join(folder, 'signing.key'),
    generate: true,
    retiredKeys: [],
  };
  const first = loadSigner(config);
  expect(first?.keys).toHaveLength(1);
  expect(loadSigner(config)?.keys).toEqual(first?.keys);
  rmSync(folder, { recursive: true });
});

it('refuses other kinds of keys, and never shows them', () => {
  const { privateKey } = generateKeyPairSync('ed25519', {
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  });
  for (const key of [privateKey, 'my-secret'])
    expect(() => new Signer(key)).toThrow(
      /^Config agentWorkloads\.signing: the key must be for ECDSA with P-256, in PEM, e\.g\. from `[^`]+`$/,
    );
  expect(() => new Signer(generatePrivateKey(), ['x'])).toThrow(
    /retiredKeys\[0\]/,
  );
});
