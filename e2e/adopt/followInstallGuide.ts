import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { chromium, expect, type Page } from '@playwright/test';
import { hasEnded, isWaiting, Person } from '../Person';
import { findCodeBlocks } from '../readCodeBlocks';
import { removeInstallation } from './removeInstallation';
import { signInMember, untilSetupPasses, type Adopter } from './followGuide';

export const NAMESPACE = 'team-platform';
export const PLACE = { cluster: 'production', namespace: NAMESPACE };
const BACKEND =
  'system:serviceaccount:agent-workloads-system:agent-workloads-portal';
/** Until then, the report fails after its gate. */
export const START_REPORT_SERVER = `kubectl -n ${NAMESPACE} create configmap report-server --from-literal=READY=yes`;
export const PATIENCE = { timeout: 120_000 };

export interface Options {
  chrome: string;
  /** The folder for screenshots. */
  pictures: string;
  repository: string;
}

/** The commands of install.md at a commit, for a new app. */
export function readCommands(repository: string, commit: string) {
  const guide = execFileSync(
    'git',
    ['show', `${commit}:docs/how-to/install.md`],
    { cwd: __dirname, encoding: 'utf8' },
  );
  const blocks = findCodeBlocks(guide, 'sh').map(code =>
    code
      .replace('REPOSITORY_URL', repository)
      .replace(/group:default\/[\w-]+/g, 'group:default/guests')
      .trim(),
  );
  const find = (text: string) =>
    blocks.find(code => code.includes(text)) ??
    assert.fail(`install.md has no command with ${text}`);
  // 0.8.0 is cloned and built first.
  const lines = find('--owner').split(/\n| && /);
  const [connect, install, start] = lines.splice(-3);
  assert(connect && install && start);
  return {
    preparation: lines,
    connect,
    install,
    start,
    find,
  };
}

export async function inBrowser(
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

/** Creates what a team has before it connects its namespace. */
export async function addTeamNamespace({ shell }: Adopter, namespace: string) {
  await shell(`kubectl create namespace ${namespace}`);
  await shell(
    `kubectl -n ${namespace} create -f ${join(__dirname, 'team.yaml')}`,
  );
}

/** Submits a Workflow as the team does, and waits for its end. */
export async function runBackup(
  { shell }: Adopter,
  name: string,
  phase: 'Succeeded' | 'Failed',
  namespace = NAMESPACE,
): Promise<void> {
  const value = phase === 'Failed' ? '1' : '0';
  const workflow = JSON.stringify({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: { name },
    spec: {
      workflowTemplateRef: { name: 'backup' },
      arguments: { parameters: [{ name: 'exit-code', value }] },
    },
  });
  await shell(`kubectl -n ${namespace} create -f - <<'END'\n${workflow}\nEND`);
  await shell(
    `kubectl -n ${namespace} wait workflow/${name} --for=jsonpath={.status.phase}=${phase} --timeout=120s`,
  );
}

export async function assertReadOnly({ shell }: Adopter): Promise<void> {
  const answers = await shell(
    `for namespace in $(kubectl get namespaces -o 'jsonpath={..metadata.name}'); do
      for verb in create update patch delete; do
        kubectl auth can-i $verb workflows.argoproj.io -n $namespace --as ${BACKEND} || true
      done
    done`,
  );
  expect(new Set(answers.trim().split('\n'))).toEqual(new Set(['no']));
}

/** Opens the failed backup from a list of runs, and waits for its log. */
export async function readFailureLog(page: Page): Promise<void> {
  await page.locator(`a[href*="/${NAMESPACE}/backup-tuesday"]`).first().click();
  await page.getByText('Copied 42 tables').first().waitFor();
}

/** Launches a run for production, and waits until it is at its start gate. */
export async function launchReport(launcher: Person) {
  const { name } = await launcher.client.launch(
    {
      ...PLACE,
      pipeline: { name: 'sales-report' },
      parameters: { env: 'production' },
    },
    { idempotencyKey: randomUUID() },
  );
  const run = { ...PLACE, name };
  const [gate] = (await launcher.until(run, isWaiting)).gateHistory;
  assert(gate);
  expect(gate.nodeId).toBe('start_1');
  return { run, gate };
}

/** Approves a run from the page Approvals. */
export async function approve(page: Page, name: string): Promise<void> {
  await page.locator(`a[href*="/${name}/"][href*="/gate"]`).first().click();
  await page.getByRole('button', { name: 'Approve', exact: true }).click();
}

/** Installs and starts, until a browser shows a failed run's log. */
export async function seeRuns(
  adopter: Adopter,
  commands: ReturnType<typeof readCommands>,
  options: Options,
): Promise<void> {
  const { shell, confirm, whileRunning } = adopter;
  await addTeamNamespace(adopter, NAMESPACE);
  await runBackup(adopter, 'backup-monday', 'Succeeded');

  for (const command of commands.preparation) await shell(command);
  await confirm(commands.connect);
  await shell(commands.install);
  expect(await shell(commands.connect)).toContain('Nothing to change');
  expect(await shell('git status --porcelain')).not.toMatch(/\.env|local/);
  await assertReadOnly(adopter);

  await whileRunning(commands.start, async urls => {
    await untilSetupPasses(urls.backend, NAMESPACE, { strict: true });
    const guest = await Person.signIn(urls.backend, '', 'guest');
    await runBackup(adopter, 'backup-tuesday', 'Failed');
    await expect(async () => {
      const { items } = await guest.client.listWorkloads({});
      const phases = items.map(({ phase }) => phase).sort();
      expect(phases).toEqual(['Completed', 'Failed']);
    }).toPass(PATIENCE);
    const list = `${urls.pages}/agent-workloads`;
    await inBrowser(options, 'read-only', list, readFailureLog);
  });
}

/** Follows install.md from a read-only connection to a retried run, and then uninstalls while a run waits. */
export async function followInstallGuide(
  adopter: Adopter,
  options: Options,
): Promise<void> {
  const { shell, confirm, whileRunning } = adopter;
  const commands = readCommands(options.repository, 'HEAD');
  await seeRuns(adopter, commands, options);

  await confirm(commands.find('--approvers'));
  await shell(commands.find('org.yaml'));
  const { launcher, run, gate } = await whileRunning(
    commands.find('user:default/colleague'),
    async ({ backend }) => {
      const colleague = await signInMember(backend, 'user:default/colleague');
      await untilSetupPasses(backend, NAMESPACE, { strict: true });
      return { launcher: colleague, ...(await launchReport(colleague)) };
    },
  );
  expect(await shell(`kubectl -n ${NAMESPACE} get pods -o name`)).not.toContain(
    'publish',
  );

  // The launcher's token outlives the restart, because the database does.
  await whileRunning(commands.find('user:default/guest'), async urls => {
    await untilSetupPasses(urls.backend, NAMESPACE, { strict: true });
    const approver = await Person.signIn(urls.backend, '', 'guest');
    const notifications = await approver.ask('/notifications/notifications');
    expect(await notifications.text()).toContain('backup');

    await inBrowser(options, 'gate', urls.pages, async page => {
      await page
        .getByRole('navigation', { name: 'sidebar nav' })
        .getByRole('link', { name: 'Approvals' })
        .filter({ hasText: '1' })
        .click();
      await approve(page, run.name);
      expect((await launcher.until(run, hasEnded)).phase).toBe('Failed');
    });
    const record = await approver.client.downloadAttestation(run, {
      attempt: 1,
      nodeId: gate.nodeId,
    });
    expect(await record.text()).toContain('dsseEnvelope');

    await shell(START_REPORT_SERVER);
    await launcher.client.retryRun(run, { attempt: 1 });
    await approver.decide(run, { decision: 'approve' });
    await launcher.until(run, ({ phase }) => phase === 'Completed');
    await launchReport(launcher);
  });
  expect(await removeInstallation(adopter, NAMESPACE)).toMatch(
    /wait at a gate: \S+sales-report/,
  );
}
