import {
  isDrawnForSpotCheck,
  shouldPause,
  SPOT_CHECK_WINDOW,
  type SpotCheck,
} from '../../../core/domain/rules/spotChecks';
import { WorkloadSeals } from '../../../core/domain/workload/seals/WorkloadSeals';
import { TEST_SEALER } from '../../../testUtils';
import { createRandom, pickGateSize } from './simulateHistory';

const SEEDS = 1_000;
const USUAL_RATE = 0.02;
/** The rate in the form comes from so many actions, so it is rarely exactly the usual one. */
const REPLAYED_ACTIONS = 300;
const LINK = { workload: 'refunds', attempt: 1, nodeId: 'gate', at: '' };

/** For how many of 1,000 seeds a new rule pauses within so many actions, which people reject at this rate. */
export function countPauses(rate: number, actions: number): number {
  const seeds = Array.from({ length: SEEDS }, (_, index) => index + 1);
  return seeds.filter(seed => pauses(seed, rate, actions)).length;
}

function pauses(seed: number, rate: number, actions: number): boolean {
  const random = createRandom(seed);
  const countRejected = (length: number, chance: number) =>
    Array.from({ length }, random).filter(roll => roll < chance).length;
  const acceptedRate =
    countRejected(REPLAYED_ACTIONS, USUAL_RATE) / REPLAYED_ACTIONS;
  const scope = { clusterUid: '', namespace: '', workloadUid: `${seed}` };
  const seals = new WorkloadSeals(TEST_SEALER, scope);
  const checks: SpotCheck[] = [];
  for (let left = actions; left > 0;) {
    const size = Math.min(left, pickGateSize(random));
    left -= size;
    const gate = { workflowUid: `${left}`, nodeId: 'gate' };
    if (!isDrawnForSpotCheck(seals.drawForGate(gate))) continue;
    const rejected = countRejected(size, rate);
    const actionIds = Array<string>(size).fill('');
    checks.unshift({ rule: '', acceptedRate, link: LINK, actionIds, rejected });
    const recent = checks.slice(0, SPOT_CHECK_WINDOW);
    if (rejected > 0 && shouldPause(recent, acceptedRate)) return true;
  }
  return false;
}
