import { aGate } from '../../../testUtils/aGate';
import {
  listGateTraits,
  mayBeSameStep,
  mayHideSimilar,
  selectSimilar,
} from './gateTraits';

function aRun(
  values: Record<string, string>,
  { rule = '', step = '[1].approve' } = {},
) {
  const { terms } = aGate();
  const items = Object.entries(values).map(([name, value]) => ({
    name,
    value,
  }));
  const trace = {
    nodes: {},
    steps: [{ id: 'gate', name: `run${step}`, displayName: 'approve' }],
    parameters: { digest: '', items },
    unreadArtifacts: [],
  };
  const rules = rule
    ? [{ name: rule, approvers: [], requiredApprovals: 1, reason: '' }]
    : [];
  const gate = { nodeId: 'gate', terms: { ...terms, rules } };
  return { traits: listGateTraits({ workflowName: 'run', trace }, gate) };
}

const OLD = { env: 'production', version: '1', ticket: 'A' };
const NEWER = { env: 'production', version: '2', ticket: 'B' };
const staging = Array.from({ length: 999 }, () =>
  aRun({ ...OLD, env: 'staging' }),
);

it('chooses a production run among staging runs that are more similar', () => {
  const own = new Set(aRun(OLD).traits);
  const newer = aRun(NEWER);
  const shown = selectSimilar(own, [...staging, newer], 3);
  expect(shown.indexOf(newer)).toBe(1);
  expect(mayHideSimilar(own, shown, staging)).toBe(false);
  expect(mayHideSimilar(own, staging, [newer])).toBe(true);
  expect(mayHideSimilar(own, shown, [{ traits: [] }])).toBe(true);
});

it('shows each combination of shared values, or says that one is missing', () => {
  const own = new Set(aRun(OLD).traits);
  const dev = aRun({ ...OLD, env: 'dev' });
  const test = aRun({ ...OLD, env: 'test' });
  const ticket = aRun({ ...OLD, ticket: 'B' });
  const version = aRun({ ...OLD, version: '2' });
  const other = aRun(NEWER);
  const shown = selectSimilar(own, [dev, test, ticket, version, other], 3);
  expect(shown).toEqual([dev, ticket, version]);
  expect(mayHideSimilar(own, shown, [test])).toBe(false);
  expect(mayHideSimilar(own, shown, [other])).toBe(true);
});

it('puts the runs under the same approval rule first', () => {
  const own = new Set(aRun(OLD, { rule: 'production' }).traits);
  const newer = aRun(NEWER, { rule: 'production' });
  expect(selectSimilar(own, [...staging, newer], 1)).toEqual([newer]);
  expect(mayHideSimilar(own, [newer], staging)).toBe(false);
  const other = aRun({ ...OLD, version: '2' }, { rule: 'production' });
  expect(mayHideSimilar(own, [newer], [other])).toBe(true);
});

it.each([
  ['[2].approve(0)', true],
  ['[1].staging[0].approve', false],
])('compares its step with %s', (step, expected) => {
  const own = new Set(aRun(OLD).traits);
  expect(mayBeSameStep(own, aRun(OLD, { step }).traits)).toBe(expected);
});
