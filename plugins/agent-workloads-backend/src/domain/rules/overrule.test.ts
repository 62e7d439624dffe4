import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { aPastGate, FRAME } from '../../rules/__testUtils__/pastGates';
import { overrule } from './overrule';

const at = '2026-11-23T12:00:00Z';
const gate = aPastGate({
  name: 'a',
  at,
  by: '',
  actions: [{ id: 'a', title: 'Remind' }],
});
const because = (verdict: PolicyVerdict['verdict'], ...codes: string[]) => ({
  verdict,
  reasons: codes.map(code => ({ code, message: code })),
});

function passes({ input = {}, platform = {}, trustsUnknown = false }) {
  const reasons = ['confidence-low', 'model-reads-internet', 'more'];
  const origin = { people: [], since: '2026-11-01T00:00:00Z' };
  return overrule({
    ...{ openedAt: at, spent: new Map(), trustsUnknown },
    input: { ...gate.input, ...input },
    platform: {
      ...gate.platform,
      ...platform,
      teamsMayOverrule: { ...FRAME, reasons },
    },
    own: {
      ...because('allow'),
      rules: [{ name: 'all', actions: ['a'], origin }],
    },
  }).passes.length;
}

it('passes an action without an amount if the frame counts actions', () => {
  expect(passes({})).toBe(1);
});

it('passes nothing that a page can have told a model, even if the frame names that reason', () => {
  const platform = because('review', 'model-reads-internet');
  expect(passes({ platform, input: { modelReadsInternet: true } })).toBe(0);
});

it('passes a run of an unknown requester only if the config trusts those', () => {
  const input = { requester: undefined };
  expect(passes({ input })).toBe(0);
  expect(passes({ input, trustsUnknown: true })).toBe(1);
});

it.each([
  ['a denial', because('deny', 'confidence-low')],
  [
    'a denial of the action',
    { actions: [{ id: 'a', ...because('deny', 'confidence-low') }] },
  ],
  ['a verdict without reasons', because('review')],
  ['reasons that were cut off', because('review', 'confidence-low', 'more')],
])('never overrules %s', (_, platform) => {
  expect(passes({ platform })).toBe(0);
});
