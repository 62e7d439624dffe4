import { expect, it } from 'vitest';
import { expand } from '../../src/argo/pods/containerEnv';

it.each([
  ['$(HOME) $(OTHER) $HOME', '/tmp $(OTHER) $HOME'],
  ['$$(HOME) $$ $$$(HOME) $', '$(HOME) $ $/tmp $'],
  ['$(echo $$) $(constructor) $($$', '$(echo $$) $(constructor) $($'],
])('expands %s as Kubernetes does', (text, expected) => {
  expect(expand(text, { HOME: '/tmp' })).toBe(expected);
});
