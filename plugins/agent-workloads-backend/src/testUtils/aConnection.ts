import type { LeaseLock, LeaseRecord } from '../core/runtime/LeaderElector';
import type { ClusterStore } from '../core/kube/ClusterStore';
import type { Cluster } from '../core/wiring/edges';
import { KubeGateResolver } from '../core/kube/KubeGateResolver';
import { aMarker } from './aMarker';
import { InMemoryLeaseNote } from './InMemoryLeaseNote';
import { aServedSchema } from './aServedSchema';

/** A Lease for leader election in memory. */
export function aLeaseLock(): LeaseLock {
  let stored: LeaseRecord | undefined;
  const write = (
    next: Omit<LeaseRecord, 'resourceVersion'>,
    version?: string,
  ) => {
    if (version !== stored?.resourceVersion) return false;
    stored = { ...next, resourceVersion: String(Number(version ?? 0) + 1) };
    return true;
  };
  return {
    read: async () => stored,
    create: async lease => write(lease),
    update: async lease => write(lease, lease.resourceVersion),
  };
}

/** The connection to a cluster whose Leases are in memory, and that has no pods. */
export function aConnection(store: ClusterStore): Cluster {
  return {
    store,
    resolver: new KubeGateResolver(store),
    lease: aLeaseLock(),
    marker: aMarker().marker,
    stopNote: new InMemoryLeaseNote(),
    revocationNote: new InMemoryLeaseNote(),
    apiFetch: async () => ({
      status: 200,
      body: { ...aServedSchema(), items: [] },
    }),
    provisioner: undefined,
  };
}
