import { parseErrorPosition } from './policyProblem';

it.each([
  [
    'refunds.rego, line 2, column 32: expecting `}`',
    { part: 'text', line: 2, column: 32 },
  ],
  [
    'The test fails: refunds_test.rego, line 1, column 1: no package',
    { part: 'tests', line: 1, column: 1 },
  ],
  ['The policy did not answer within 5000 ms', undefined],
])('finds the place in "%s"', (message, place) =>
  expect(parseErrorPosition(message)).toEqual(place),
);
