import type {
  GateView,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useDownload } from '../../files/useDownload';
import { useServerQuery } from '../../shared/hooks/useServerQuery';

const DECIDED: ReadonlyArray<GateView['state']> = [
  'Approved',
  'Rejected',
  'TimedOut',
];

/** Downloads the signed record of a gate. `exists` is false before an outcome, and if the backend signs nothing. */
export function useSignedRecord(workload: WorkloadRef, gate: GateView) {
  const isDecided = DECIDED.includes(gate.state);
  const keys = useServerQuery(
    ['signing keys'],
    (api, options) => api.listSigningKeys(options),
    { enabled: isDecided },
  );
  const saving = useDownload(`${gate.nodeId}.sigstore.json`, api =>
    api.downloadAttestation(workload, gate),
  );
  return {
    ...saving,
    exists: isDecided && (keys.data ?? []).length > 0,
  };
}
