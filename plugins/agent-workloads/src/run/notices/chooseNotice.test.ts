import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aWorkload } from '../../../dev/examples';
import { chooseNotice, type NoticeContext } from './chooseNotice';

const aCondition = (type: string, reason: string, message: string) =>
  ({
    type,
    reason,
    message,
    status: 'True',
  }) as WorkloadDetail['conditions'][0];
const TAMPERED = aCondition('GateTampered', 'SealBroken', 'forged');
const DIFFERS = aCondition('ResultDiffers', 'ResultDiffers', 'ran twice');
const LATER = aCondition('ResultDiffers', 'StepFailed', 'rollback failed');
const ENDED = { gates: [], gateHistory: [], standing: undefined };

it.each<[string, Partial<WorkloadDetail>, Partial<NoticeContext>, object]>([
  ['a waiting gate', {}, {}, { kind: 'waiting' }],
  [
    'an emergency stop before a gate',
    {},
    { hasEmergencyStop: true },
    { kind: 'emergencyStop' },
  ],
  [
    'all problems together, before anything else',
    { conditions: [TAMPERED, DIFFERS], writeProblem: 'unread' },
    { hasEmergencyStop: true },
    { severity: 'error', text: 'forged\nran twice' },
  ],
  [
    'nothing for a tolerated failure',
    { ...ENDED, phase: 'Completed', state: 'Completed', conditions: [LATER] },
    {},
    { kind: 'task' },
  ],
  [
    'a failed rollback, which the rejected gate doesn’t show',
    { ...ENDED, phase: 'Failed', state: 'Rejected', conditions: [LATER] },
    { showsGate: true },
    { severity: 'error', text: 'rollback failed' },
  ],
  [
    'a reason that the failed step doesn’t give',
    { ...ENDED, phase: 'Failed', state: 'Failed', message: 'took too long' },
    { showsFailure: true },
    { severity: 'error', text: 'took too long' },
  ],
])('chooses %s', (_, change, context, notice) => {
  expect(
    chooseNotice(aWorkload(Date.now(), change), {
      showsGate: false,
      showsFailure: false,
      hasEmergencyStop: false,
      ...context,
    }),
  ).toMatchObject(notice);
});
