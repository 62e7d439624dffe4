import { CONFIG_KEYS } from './configKeys.generated';
import { findUnknownConfigKeys } from './findUnknownConfigKeys';

it('names the keys that the portal does not read, also in lists', () => {
  const value = {
    clusters: [{ name: 'a', kubeConfig: '/x' }],
    default: { approvers: [] },
    policy: { settings: { anything: { goes: true } } },
  };
  expect(findUnknownConfigKeys(value, CONFIG_KEYS)).toEqual([
    'clusters[0].kubeConfig',
    'default',
  ]);
});
