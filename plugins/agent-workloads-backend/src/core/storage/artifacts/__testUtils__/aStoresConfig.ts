import { ConfigReader } from '@backstage/config';
import type { JsonObject } from '@backstage/types';
import { readConfig } from '../../../config/readConfig';

/** A parsed config with these sections. */
export function aStoresConfig(
  artifacts: JsonObject,
  provisioning: JsonObject = {},
) {
  return readConfig(
    new ConfigReader({
      agentWorkloads: {
        clusters: [{ name: 'prod', inCluster: true }],
        integrity: { key: 'k'.repeat(32) },
        artifacts,
        provisioning,
      },
    }),
  );
}
