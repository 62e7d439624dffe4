/** The commands that messages recommend. People run them in their Backstage's folder, where they keep the installer. */
import { readFileSync } from 'node:fs';
import { resolvePackagePath } from '@backstage/backend-plugin-api';

export function readVersion(): string {
  const file = resolvePackagePath(
    '@agent-workloads/backstage-plugin-agent-workloads-backend',
    'package.json',
  );
  return JSON.parse(readFileSync(file, 'utf8')).version;
}

const formatInstaller = () =>
  `npx file:./agent-workloads-installer-${readVersion()}.tgz`;

/** Updates the installed variant of the manifests, or says how to. */
export const formatUpgradeCommand = (): string => `${formatInstaller()} .`;

export const formatApplyCommand = (path: string, namespace?: string): string =>
  `${formatInstaller()} --print ${path} | kubectl apply ${namespace ? `-n ${namespace}` : '--server-side'} -f -`;
