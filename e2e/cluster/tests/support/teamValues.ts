import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { adminKubeconfig } from './KubeApi';

/** The values that all environments of the test cluster share, as environments.sh wrote them. */
export function teamValues(): Record<string, unknown> {
  const file = join(dirname(adminKubeconfig()), '../conf/values.yaml');
  return parse(readFileSync(file, 'utf8'));
}
