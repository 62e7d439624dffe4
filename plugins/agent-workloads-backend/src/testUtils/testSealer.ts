import { HmacSealer } from '../core/config/integrity/HmacSealer';
import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  createWorkloadSeals,
  WorkloadSeals,
} from '../core/domain/workload/seals/WorkloadSeals';
import type { SealScope } from '../core/domain/workload/seals/Sealer';

export const TEST_KEY = 'a key for tests, long enough to be one';

/** A real sealer with a key for tests. */
export const TEST_SEALER = new HmacSealer(TEST_KEY);

/** The place of `aWorkload()`. */
export const TEST_PLACE: SealScope = {
  clusterUid: 'cluster-uid-1',
  namespace: 'demo',
  workloadUid: 'workload-uid-1',
};

/** The seals of `aWorkload()`. */
export const TEST_SEALS = new WorkloadSeals(TEST_SEALER, TEST_PLACE);

/** The requester of an attempt, as the seals of the tests prove it. */
export const requesterOf = (
  workload: AgentWorkload,
  attempt = 1,
  clusterUid = TEST_PLACE.clusterUid,
) =>
  createWorkloadSeals(TEST_SEALER, clusterUid, workload).getRequester(
    workload,
    attempt,
  );
