import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect } from '@playwright/test';
import { parse, parseDocument } from 'yaml';
import { Person } from '../Person';
import { readCodeBlocks } from '../readCodeBlocks';
import { untilSetupPasses, type Adopter } from './followGuide';

const GUIDE = 'how-to/connect-a-namespace.md';
const SAMPLE = join(__dirname, '../../examples/connected/plan-and-apply.yaml');
const START =
  '. ./.env && APP_CONFIG_auth_providers_guest_userEntityRef=user:default/guest yarn start';
/** It needs no image or bucket. */
const WORKFLOW = `
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: { name: nightly-release }
spec:
  entrypoint: main
  arguments: { parameters: [{ name: revision, value: 4f2a9c1 }] }
  templates:
    - { name: main, steps: [[{ name: approve, template: approve }]] }
    - { name: approve, suspend: {} }
`;

/** Follows the steps of connect-a-namespace.md after an installation for approval requests, and approves a suspended Workflow in a browser. */
export async function connectNamespace(
  { folder, shell, whileRunning }: Adopter,
  options: { chrome: string; picture: string },
): Promise<void> {
  // The later commands are optional, or disconnect the namespace.
  const [command] = readCodeBlocks(GUIDE, 'sh');
  const [settings] = readCodeBlocks(GUIDE, 'yaml');
  assert(command && settings, 'The guide has too few steps');
  // A new app has only one group.
  const { connectedNamespaces } = parse(
    settings.replace(/group:default\/[\w-]+/g, 'group:default/guests'),
  ).agentWorkloads;
  const [{ namespace }] = connectedNamespaces;
  const kubectl = (args: string) => shell(`kubectl -n ${namespace} ${args}`);

  // What the team already has.
  await kubectl(`create namespace ${namespace}`);
  await kubectl(
    `create -f - <<'END'\n${readFileSync(SAMPLE, 'utf8')}---${WORKFLOW}END`,
  );

  await shell(command.trim());
  const file = join(folder, 'app-config.yaml');
  const config = parseDocument(readFileSync(file, 'utf8'));
  config.setIn(['agentWorkloads', 'connectedNamespaces'], connectedNamespaces);
  writeFileSync(
    file,
    config.toString({ lineWidth: 0, flowCollectionPadding: false }),
  );

  await whileRunning(START, async ({ backend, pages }) => {
    await untilSetupPasses(backend, namespace);
    const { client } = await Person.signIn(backend, '', 'guest');
    expect((await client.listPipelines()).items).toContainEqual(
      expect.objectContaining({ namespace, name: 'plan-and-apply' }),
    );
    const browser = await chromium.launch({ executablePath: options.chrome });
    const page = await browser.newPage();
    try {
      page.setDefaultTimeout(120_000);
      await page.goto(`${pages}/agent-workloads/approvals`);
      await page.getByRole('button', { name: 'Enter' }).click();
      await page
        .locator(`a[href*="/${namespace}/"][href*="/gate"]`)
        .first()
        .click();
      await page.getByText('4f2a9c1').first().waitFor();
      await page.getByRole('button', { name: 'Approve', exact: true }).click();
      await kubectl(
        "wait workflow/nightly-release --for='jsonpath={.status.phase}=Succeeded' --timeout=120s",
      );
    } finally {
      await page.screenshot({ path: options.picture });
      await browser.close();
    }
  });
}
