import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GateContext } from './plainGate';

export type NewerRun = NonNullable<GateContext['newerRuns']>[number];

export const hasPassed = ({ state }: NewerRun): boolean => state !== 'Waiting';

/** Identifies the newer runs that passed a gate. One that the user can't read has only its time. */
export function listPassedRunKeys(dossier: GateDossier | undefined): string[] {
  return (dossier?.context?.newerRuns ?? [])
    .filter(hasPassed)
    .map(({ createdAt, uid, attempt }) => [createdAt, uid, attempt].join('/'));
}
