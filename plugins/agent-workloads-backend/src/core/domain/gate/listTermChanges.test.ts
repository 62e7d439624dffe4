import { aGate } from '../../../testUtils/aGate';
import { listTermChanges } from './listTermChanges';

const withRule = (...approvers: string[]) =>
  aGate({
    terms: {
      rules: [
        { name: 'production', approvers, requiredApprovals: 1, reason: '' },
      ],
    },
  }).terms;

it("notices a change of any of a rule's approvers, but not of their order or case", () => {
  const before = withRule('ada', 'grace');
  expect(listTermChanges(before, withRule('Grace', 'ada'))).toEqual([]);
  expect(listTermChanges(before, withRule('ada', 'linus'))).toEqual([
    'The approval rules changed from production (1 of ada, grace) to production (1 of ada, linus).',
  ]);
});
