import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Person } from '../Person';

/** Returns the predicate of the signed record of an attempt's only gate. The backend signs only if the gate's seals verify. */
export async function readSignedRecord(
  { client }: Person,
  workload: WorkloadRef,
  attempt = 1,
): Promise<unknown> {
  const { gateHistory } = await client.getWorkload(workload, { attempt });
  const gate = { attempt, nodeId: gateHistory[0]?.nodeId ?? '' };
  const record = await client.downloadAttestation(workload, gate);
  const { dsseEnvelope } = JSON.parse(await record.text());
  return JSON.parse(Buffer.from(dsseEnvelope.payload, 'base64').toString())
    .predicate;
}
