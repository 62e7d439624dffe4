/* eslint-disable @backstage/no-relative-monorepo-imports -- scripts/ is no package */
import { join } from 'node:path';
import { readSettings } from '../../scripts/lib/settings';

export {
  UPGRADED_RELEASES,
  whyMissing,
} from '../../scripts/compatibility/versions';
export { claimPlace, startProduct } from '../../scripts/lib/product';
export { prepare } from '../../scripts/lib/toolchain';

export const CONFIG_FILE = join(__dirname, 'app-config.yaml');
export const CONFIG_FROM_0_5 = join(__dirname, 'app-config.from-0.5.yaml');
export const CONFIG_FROM_0_6 = join(__dirname, 'app-config.from-0.6.yaml');
export const CONFIG_FROM_0_7 = join(__dirname, 'app-config.from-0.7.yaml');
export const CONFIG_FROM_0_8 = join(__dirname, 'app-config.from-0.8.yaml');
export const CONFIG_OF_UPGRADE_STEPS = join(
  __dirname,
  'app-config.upgrade-steps.yaml',
);

export const settingsFor = (dataDir: string, portBase: number) =>
  readSettings({
    AGENT_WORKLOADS_DATA_DIR: dataDir,
    AGENT_WORKLOADS_PORT_BASE: String(portBase),
    AGENT_WORKLOADS_PORTAL_PORT: String(portBase + 8),
  });
