import { readFileSync } from 'node:fs';
import { resolvePackagePath } from '@backstage/backend-plugin-api';

/**
 * Whether the host's scaffolder knows `scaffolder.taskRecovery`. Before version 4.2 (Backstage 1.55), it silently ignores
 * these settings, and Retry repeats every step.
 */
export function supportsTaskRecovery(
  version = readScaffolderVersion(),
): boolean {
  return (
    version === undefined ||
    version.localeCompare('4.2', 'en', { numeric: true }) >= 0
  );
}

function readScaffolderVersion(): string | undefined {
  try {
    const file = resolvePackagePath(
      '@backstage/plugin-scaffolder-backend',
      'package.json',
    );
    return JSON.parse(readFileSync(file, 'utf8')).version;
  } catch {
    // A fork has another name, so only its config says what it does.
    return undefined;
  }
}
