import { isBrokenJson } from './isBrokenJson';

it.each([
  ['eu, us', { default: '["eu"]' }, true],
  ['[eu]', { description: 'A JSON list' }, true],
  ['[{"name": "a"]', {}, true],
  ['{“name”: “a”}', {}, true],
  ['["us"]', { default: '["eu"]' }, false],
  ['', { default: '["eu"]' }, false],
  ['***', { default: '["eu"]' }, false],
  ['[0-9]+', { default: '[a-z]+' }, false],
  ['s3://a/b.json', { description: 'The path of a JSON file' }, false],
])('judges %j for the parameter %j', (value, parameter, expected) => {
  expect(isBrokenJson(value, parameter)).toBe(expected);
});
