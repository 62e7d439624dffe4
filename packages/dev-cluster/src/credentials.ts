import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { EnvironmentSecrets } from './environment';

/** Reads the keys of the services. They are generated at the first start. */
export function readOrMakeCredentials(dataDir: string): EnvironmentSecrets {
  const folder = join(dataDir, 'secrets');
  const file = join(folder, 'credentials.json');
  if (existsSync(file)) return readCredentials(file);
  const key = () => randomBytes(18).toString('base64url');
  const made: EnvironmentSecrets = {
    s3: { accessKey: 'AGENTWORKLOADSDEV', secretKey: key() },
    postgresPassword: key(),
    modelKey: key(),
  };
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  writeFileSync(file, `${JSON.stringify(made, null, 2)}\n`, {
    mode: 0o600,
    flag: 'wx',
    // The database gets its password next. After a power loss, it must not be the only one that knows it.
    flush: true,
  });
  return made;
}

function readCredentials(file: string): EnvironmentSecrets {
  const text = readFileSync(file, 'utf8');
  try {
    return JSON.parse(text);
  } catch {
    // The parser's message would quote the keys.
    throw new Error(
      `${file} is damaged. It has the keys of the embedded services. Restore it from a copy, or delete all data with \`npm run reset\`.`,
    );
  }
}
