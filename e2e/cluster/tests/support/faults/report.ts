import { appendFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { adminKubeconfig } from '../KubeApi';

/** Writes the result of a scenario as one JSON line to the console and to the cluster's report. */
export function report(scenario: string, seen: object): void {
  const line = JSON.stringify({
    at: new Date().toISOString(),
    scenario,
    ...seen,
  });
  // eslint-disable-next-line no-console -- the measured result belongs in the test output
  console.log(line);
  const folder = dirname(dirname(adminKubeconfig()));
  appendFileSync(join(folder, 'report.jsonl'), `${line}\n`);
}
