import { resolveCondition } from './resolveCondition';

const VALUES: Record<string, string[]> = {
  'inputs.parameters.env': ['prod'],
  flag: ['true'],
  region: ['eu-west'],
  status: ['Failed', 'Error'],
};

it.each([
  ['{{ inputs.parameters.env }} == "prod"', true],
  ['!{{flag}} || (10 < 9 && a == a)', false],
  ['"{{flag}}" == true', false],
  ['1.0 == 1', true],
  ['{{status}} != Succeeded', true],
  ['{{status}} == Failed', undefined],
  ["{{=inputs.parameters['env'] != 'prod'}}", false],
  ['{{=inputs.parameters.env == nil}}', undefined],
  ['"{{answer}}" == yes', undefined],
  ['{{region}} == west', undefined],
  ['!a == b', undefined],
  ['true ||', undefined],
  ['prod =~ pr', undefined],
  ['"2026-01-01" == "2026-01-01 00:00"', undefined],
])('%s is %s', (when, holds) => {
  expect(resolveCondition(when, name => VALUES[name]).holds).toBe(holds);
});
