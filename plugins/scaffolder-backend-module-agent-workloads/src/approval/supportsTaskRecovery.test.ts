import { supportsTaskRecovery } from './supportsTaskRecovery';

it.each([
  ['4.0.2', false],
  ['4.1.0', false],
  ['4.2.0', true],
  ['4.10.0', true],
  ['10.0.0', true],
])('scaffolder %s supports task recovery: %s', (version, expected) => {
  expect(supportsTaskRecovery(version)).toBe(expected);
});
