import {
  buildResultDiffersCondition,
  findResultProblems,
} from './findResultProblems';

const APPROVED = new Set(['a', 'b', 'c']);
const conditionOf = (...done: Array<[id: string, ok: boolean]>) => {
  const result = { done: done.map(([id, ok]) => ({ id, ok })) };
  return buildResultDiffersCondition(
    findResultProblems(APPROVED, [{ nodeId: 'n', step: 'pay', result }]),
  )[0];
};

it('counts approved actions that failed, although their step ended well', () => {
  expect(conditionOf(['a', true], ['b', false], ['b', false])).toMatchObject({
    reason: 'ActionsFailed',
    message: 'Approved actions failed: 1 of 3, and no step reported on 1 more',
  });
});

it('has nothing to say of an action that worked at its second try', () => {
  expect(conditionOf(['a', false], ['a', true])).toBeUndefined();
});

it('keeps the graver reason if a step also did what nobody approved', () => {
  expect(conditionOf(['a', false], ['x', true])?.reason).toBe('ResultDiffers');
});
