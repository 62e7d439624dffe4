import type {
  AdmissionRequest,
  Admit,
  Denial,
  Operation,
  StartLimit,
} from './admission';
import type { StopRegistry } from '../kube/StopRegistry';
import { getErrorMessage } from '../domain/text';
import { recheckApproval, type RecheckPorts } from './recheckApproval';

type Stops = Pick<StopRegistry, 'read' | 'getCached' | 'mayHaveHeld'>;

type Check = (request: AdmissionRequest) => Promise<Denial | undefined>;

/** The limits that features implement. */
export type StartLimits = Record<'budget' | 'batchQueue', StartLimit>;

const UNDER_A_STOP: Record<Operation, Denial['result']> = {
  launch: 'refuse',
  runAgain: 'refuse',
  start: 'hold',
  approve: 'refuse',
  autoApprove: 'hold',
  resume: 'hold',
  execute: 'refuse',
  continue: 'refuse',
};

/**
 * The one check before every write that begins or continues work. The first denial is the answer, and an error holds.
 * README.md lists the writes, and a lint rule keeps other files from making them.
 */
export function createAdmit(
  stops: Stops,
  limits: StartLimits,
  policies: RecheckPorts,
): Admit {
  const checks: Check[] = [
    // In this order, so that a run that waits for a release or for budget takes no slot in its batch.
    async request =>
      request.operation === 'start'
        ? checkEmergencyStop(stops, { ...request, cached: true })
        : undefined,
    request => checkStartLimit(limits.budget, request),
    request => checkStartLimit(limits.batchQueue, request),
    // No call may come between a read of the stops and the write.
    request => checkEmergencyStop(stops, request),
    request => checkWaitedApprovals(stops, policies, request),
  ];
  return async request => {
    try {
      for (const check of checks) {
        const denial = await check(request);
        if (denial) return denial;
      }
      return { result: 'allow' };
    } catch (error) {
      const what = request.operation === 'start' ? 'start' : 'continue';
      return {
        result: 'hold',
        reason: 'StartGuardFailed',
        message: `The backend couldn't check whether this run may ${what}, and will retry: ${getErrorMessage(
          error,
        )}`,
        error,
      };
    }
  };
}

async function checkEmergencyStop(
  stops: Stops,
  { operation, target, cached }: AdmissionRequest,
): Promise<Denial | undefined> {
  const { blocker, periods } = await (cached
    ? stops.getCached(target)
    : stops.read(target));
  if (blocker === undefined) return undefined;
  const stop = periods.find(({ releasedAt }) => !releasedAt);
  // Without a stop, the stops can't be verified. That must not cancel anything.
  const result = stop ? UNDER_A_STOP[operation] : 'hold';
  return { result, reason: 'EmergencyStop', message: blocker, stop };
}

/** The policy may have changed while an approval waited, for a stop's release or for Continue. */
async function checkWaitedApprovals(
  stops: Stops,
  policies: RecheckPorts,
  request: AdmissionRequest,
): Promise<Denial | undefined> {
  const { operation, target } = request;
  const approvals = 'approvals' in request ? request.approvals : [];
  const waited = approvals.flatMap(({ gate, actionRecords }) => {
    if (gate.resolution?.state !== 'Approved') return [];
    const wasHeld = stops.mayHaveHeld(target, gate.resolution.at);
    return wasHeld || operation === 'continue'
      ? { gate, actionRecords, wasHeld }
      : [];
  });
  if (waited.length === 0) return undefined;
  for (const approval of waited) {
    const denial = await recheckApproval(policies, target, approval);
    if (denial) return denial;
  }
  // Somebody may have stored a stop during the evaluation.
  return checkEmergencyStop(stops, request);
}

async function checkStartLimit(
  limit: StartLimit,
  request: AdmissionRequest,
): Promise<Denial | undefined> {
  const hold = request.operation === 'start' ? await limit(request) : undefined;
  return hold && { result: 'hold', ...hold };
}
