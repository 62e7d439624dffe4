import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AppFolder } from '../app/AppFolder';
import { withSection } from '../config/editSection';
import { PERSON_SECTION, withExample } from '../config/exampleConfig';
import { LOCAL, MAIN } from '../config/planConfig';
import { describeActionSources } from './describeActionSources';
import { type Plan, toLocalPlan } from './Plan';

/** Points the app to the embedded cluster that a checkout runs. */
export function planExample(app: AppFolder): Plan {
  const dataDir = process.env.AGENT_WORKLOADS_DATA_DIR;
  if (!dataDir)
    throw new Error(
      '--example needs the embedded cluster of a checkout. There, run `npm run dev-cluster`, and then `node scripts/add-to-backstage.js FOLDER --example`.',
    );
  const file = join(dataDir, 'backstage.yaml');
  if (!existsSync(file))
    throw new Error(`There is no ${file}. First run \`npm run dev-cluster\`.`);
  const embedded = readFileSync(file, 'utf8');
  app.edit(MAIN, withExample);
  app.edit(LOCAL, text => [embedded, PERSON_SECTION].reduce(withSection, text));
  app.ignore('*.local.yaml');
  const note = `${LOCAL} keeps its own section agentWorkloads. To use the embedded cluster, replace it with ${file}.`;
  return toLocalPlan({}, [
    ...(app.read(LOCAL).includes(embedded.trim()) ? [] : [note]),
    ...describeActionSources(app),
  ]);
}
