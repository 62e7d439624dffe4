import { gateEndText, type GateEnd } from './gateEndText';

const GATE = { deadline: '2026-12-22T20:11:36Z', given: [] };
const say = {
  person: (ref: string) => `<${ref}>`,
  time: (time: string) => `<${time.slice(0, 10)}>`,
};

it.each<[Partial<GateEnd>, string]>([
  [{ state: 'Approved', outcome: { by: ['a', 'b'] } }, 'Approved by <a>, <b>'],
  [
    { state: 'Rejected', outcome: { by: ['a'], comment: 'Needs:\n- 1\n- 2' } },
    'Rejected by <a>: Needs:\n- 1\n- 2',
  ],
  [
    {
      state: 'Rejected',
      standing: 'SentBack',
      outcome: { by: ['a'], comment: 'No' },
    },
    'Sent back by <a>: No',
  ],
  [
    { state: 'Approved', standing: 'Revoked', outcome: { by: ['a'] } },
    'Approved by <a>, but later revoked',
  ],
  [
    { state: 'Approved', standing: 'NothingApproved', outcome: { by: ['a'] } },
    'All actions excluded by <a>',
  ],
  [{ state: 'TimedOut' }, 'Nobody decided before <2026-12-22>'],
  [
    { state: 'TimedOut', given: ['a'] },
    'Only <a> approved before <2026-12-22>',
  ],
  [
    { state: 'TimedOut', given: ['a'], evidenceChanged: true },
    'The evidence changed after the gate opened, so no approval counted before <2026-12-22>',
  ],
  [{ state: 'Cancelled', reason: 'The run has ended' }, 'The run has ended'],
  [{ state: 'Cancelled' }, 'Cancelled'],
])('%j: %s', (gate, text) => {
  expect(gateEndText({ state: '', ...GATE, ...gate }, say)).toBe(text);
});
