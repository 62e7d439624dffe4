import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect, type Page } from '@playwright/test';
import { hasEnded, isWaiting, Person } from '../Person';
import { readCodeBlocks } from '../readCodeBlocks';
import { untilSetupPasses, type Adopter } from './followGuide';

const NAMESPACE = 'team-platform';
const BACKEND =
  'system:serviceaccount:agent-workloads-system:agent-workloads-portal';
/** A member of a new app's only group. The plain guest is another user. */
const AS_MEMBER =
  'APP_CONFIG_auth_providers_guest_userEntityRef=user:default/guest';
/** Runs that start outside Backstage need two approvers. */
const COLLEAGUE = `---
apiVersion: backstage.io/v1alpha1
kind: User
metadata: { name: colleague }
spec: { memberOf: [guests] }
`;
const PATIENCE = { timeout: 120_000 };

interface Options {
  chrome: string;
  /** The folder for screenshots. */
  pictures: string;
  repository: string;
}

/** The commands of install.md, for a new app. */
function readCommands(repository: string) {
  const [first = '', writable = ''] = readCodeBlocks(
    'how-to/install.md',
    'sh',
  ).map(code =>
    code
      .replace('REPOSITORY_URL', repository)
      .replace(/group:default\/[\w-]+/g, 'group:default/guests')
      .trim(),
  );
  const [clone, build, connect, install, start, ...more] = first.split('\n');
  assert(clone && build && connect && install && start && more.length === 0);
  return { clone, build, connect, install, start, writable };
}

async function inBrowser(
  { chrome, pictures }: Options,
  name: string,
  url: string,
  work: (page: Page) => Promise<void>,
): Promise<void> {
  const browser = await chromium.launch({ executablePath: chrome });
  const page = await browser.newPage();
  try {
    page.setDefaultTimeout(PATIENCE.timeout);
    await page.goto(url);
    await page.getByRole('button', { name: 'Enter' }).click();
    await work(page);
  } finally {
    await page.screenshot({ path: join(pictures, `adopted-${name}.png`) });
    await browser.close();
  }
}

/** Follows install.md: five commands for a read-only connection, and one more to launch, approve and retry. */
export async function followFiveCommands(
  { folder, shell, confirm, whileRunning }: Adopter,
  options: Options,
): Promise<void> {
  const commands = readCommands(options.repository);
  const kubectl = (args: string) => shell(`kubectl -n ${NAMESPACE} ${args}`);
  const submitBackup = (name: string, exitCode: string) =>
    kubectl(
      `create -f - <<'END'\n${JSON.stringify({
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'Workflow',
        metadata: { name },
        spec: {
          workflowTemplateRef: { name: 'backup' },
          arguments: { parameters: [{ name: 'exit-code', value: exitCode }] },
        },
      })}\nEND`,
    );

  appendFileSync(join(folder, 'examples/org.yaml'), COLLEAGUE);
  await kubectl(`create namespace ${NAMESPACE}`);
  await kubectl(`create -f ${join(__dirname, 'team.yaml')}`);
  await submitBackup('backup-monday', '0');

  await shell(commands.clone);
  await shell(commands.build);
  await confirm(commands.connect);
  await shell(commands.install);
  expect(await shell(commands.connect)).toContain('Nothing to change');
  expect(await shell('git status --porcelain')).not.toMatch(/\.env|local/);
  const answers = await shell(
    `for namespace in $(kubectl get namespaces -o 'jsonpath={..metadata.name}'); do
      for verb in create update patch delete; do
        kubectl auth can-i $verb workflows.argoproj.io -n $namespace --as ${BACKEND} || true
      done
    done`,
  );
  expect(new Set(answers.trim().split('\n'))).toEqual(new Set(['no']));

  const launcher = await whileRunning(commands.start, async urls => {
    await untilSetupPasses(urls.backend, NAMESPACE, { strict: true });
    const guest = await Person.signIn(urls.backend, '', 'guest');
    await submitBackup('backup-tuesday', '1');
    await expect(async () => {
      const { items } = await guest.client.listWorkloads({});
      const phases = items.map(({ phase }) => phase).sort();
      expect(phases).toEqual(['Completed', 'Failed']);
    }).toPass(PATIENCE);
    const list = `${urls.pages}/agent-workloads`;
    await inBrowser(options, 'read-only', list, async page => {
      await page
        .locator(`a[href*="/${NAMESPACE}/backup-tuesday"]`)
        .first()
        .click();
      await page.getByText('Copied 42 tables').first().waitFor();
    });
    return guest;
  });

  await confirm(commands.writable);
  // The launcher's token outlives the restart, because the database does.
  await whileRunning(`${AS_MEMBER} ${commands.start}`, async urls => {
    await untilSetupPasses(urls.backend, NAMESPACE, { strict: true });
    const approver = await Person.signIn(urls.backend, '', 'guest');
    const notifications = await approver.ask('/notifications/notifications');
    expect(await notifications.text()).toContain('backup');

    const place = { cluster: 'production', namespace: NAMESPACE };
    const { name } = await launcher.client.launch(
      {
        ...place,
        pipeline: { name: 'sales-report' },
        parameters: { env: 'production' },
      },
      { idempotencyKey: randomUUID() },
    );
    const run = { ...place, name };
    const [gate] = (await launcher.until(run, isWaiting)).gateHistory;
    assert(gate);
    const inbox = `${urls.pages}/agent-workloads/approvals`;
    await inBrowser(options, 'gate', inbox, async page => {
      await page.locator(`a[href*="/${name}/"][href*="/gate"]`).first().click();
      await page.getByRole('button', { name: 'Approve', exact: true }).click();
      expect((await launcher.until(run, hasEnded)).phase).toBe('Failed');
    });
    const record = await approver.client.downloadAttestation(run, {
      attempt: 1,
      nodeId: gate.nodeId,
    });
    expect(await record.text()).toContain('dsseEnvelope');

    await kubectl('create configmap report-server --from-literal=READY=yes');
    await launcher.client.retryRun(run, { attempt: 1 });
    await approver.decide(run, { decision: 'approve' });
    await launcher.until(run, ({ phase }) => phase === 'Completed');
  });
}
