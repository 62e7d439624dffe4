import type { Config } from '@backstage/config';
import { InputError } from '@backstage/errors';
import { ScmIntegrations } from '@backstage/integration';
import { CONFIG_KEYS } from './configKeys.generated';
import { type AgentWorkloadsConfig, readConfig } from './readConfig';
import { loadKey, loadRetiredKeys } from './integrity/loadKey';
import { findMisplacedConfigKeys } from './findMisplacedConfigKeys';
import { findUnknownConfigKeys } from './findUnknownConfigKeys';
import { CONFIG_ROOT_KEY } from './configValues';

/** The checked config, with the integrity keys from their files. */
export interface LoadedConfig extends AgentWorkloadsConfig {
  integrityKey: string;
  /** These only verify. */
  retiredIntegrityKeys: readonly string[];
  /** The keys that the backend ignores. */
  unknownKeys: readonly string[];
  /** Lazy, so that a mistake in Backstage's `integrations` doesn't turn the plugin off. */
  readIntegrations(): ScmIntegrations;
}

/** Throws with the path of each wrong or misplaced value. */
export function loadConfig(root: Config): LoadedConfig {
  const unknownKeys = findUnknownConfigKeys(
    root.get(CONFIG_ROOT_KEY),
    CONFIG_KEYS,
  );
  const misplaced = findMisplacedConfigKeys(root, unknownKeys);
  if (misplaced.length > 0) throw new InputError(misplaced.join('. '));
  const config = readConfig(root);
  return {
    ...config,
    readIntegrations: () => ScmIntegrations.fromConfig(root),
    integrityKey: loadKey(config.integrity),
    retiredIntegrityKeys: loadRetiredKeys(config.integrity.retiredKeys),
    unknownKeys,
  };
}
