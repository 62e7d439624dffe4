import { verify } from 'node:crypto';
import type { SignedRecord } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { buildGateStatement } from '../features/attestation/buildGateStatement';

/** Checks the signature of a record as DSSE says. Returns the statement, or undefined if the signature is wrong. */
export function openRecord(
  { dsseEnvelope }: SignedRecord,
  publicKey: string,
): ReturnType<typeof buildGateStatement> | undefined {
  const { payloadType, payload, signatures } = dsseEnvelope;
  const body = Buffer.from(payload, 'base64');
  const signed = Buffer.concat([
    Buffer.from(`DSSEv1 28 ${payloadType} ${body.length} `),
    body,
  ]);
  const sig = Buffer.from(signatures[0]?.sig ?? '', 'base64');
  return verify('sha256', signed, publicKey, sig)
    ? JSON.parse(body.toString())
    : undefined;
}
