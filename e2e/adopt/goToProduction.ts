import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect } from '@playwright/test';
import { hasEnded, Person } from '../Person';
import { readCodeBlocks } from '../readCodeBlocks';
import { deployBackstage, readDeployment } from './deployBackstage';
import {
  approve,
  assertReadOnly,
  inBrowser,
  launchReport,
  NAMESPACE,
  PATIENCE,
  readCommands,
  readFailureLog,
  runBackup,
  seeRuns,
  START_REPORT_SERVER,
  type Options,
} from './followInstallGuide';
import { untilSetupPasses, type Adopter, type Urls } from './followGuide';
import { removeInstallation } from './removeInstallation';
import {
  assertTeamsAreSeparate,
  connectOtherTeam,
  OTHER_NAMESPACE,
  readLog,
  signInAs,
  WITH_SERVICE,
} from './separateTeams';

/** The release from which the team starts: 0.8.0. */
const RELEASE = 'ee83c2fe';
const ORIGIN = '../origin.git';
const IN_PRODUCTION = 'kubectl -n backstage';
/** Longer than a Lease lasts, and than two writes of the restore marker are apart. */
const SILENCE_MS = 35_000;
const BACKUPS = {
  'backup-monday': 'Completed', // before the installation
  'backup-tuesday': 'Failed', // seen by the release
  'backup-customers': 'Completed', // of the other team
  'backup-salaries': 'Failed', // stopped by its owner
  'backup-wednesday': 'Completed', // seen by the upgraded laptop
  'backup-thursday': 'Failed', // during the move
  'backup-friday': 'Completed', // with the laptop beside production
  'backup-saturday': 'Failed', // while only the laptop runs
};

/**
 * Waits until History has exactly the backups up to `last`, and the report. Every backup must have its step and log.
 * Only the laptop's guest is an administrator, who can read the other team's log.
 */
async function untilHistoryHas(
  { backend }: Urls,
  last: keyof typeof BACKUPS,
  { report, isLaptop }: { report?: WorkloadRef; isLaptop?: boolean } = {},
): Promise<void> {
  const { client } = await Person.signIn(backend, '', 'guest');
  const count = Object.keys(BACKUPS).indexOf(last) + 1;
  const expected = Object.entries(BACKUPS).slice(0, count);
  if (report) expected.push([report.name, 'Completed']);
  await expect(async () => {
    const { items } = await client.listWorkloads({ archived: true });
    const found = items.map(run => [
      run.external?.workflowName ?? run.name,
      run.phase,
    ]);
    expect(found.sort()).toEqual(expected.sort());
    for (const { cluster, namespace, name, external } of items) {
      if (!external) continue;
      const log = readLog(client, { cluster, namespace, name });
      if (namespace === OTHER_NAMESPACE && !isLaptop)
        await expect(log).rejects.toMatchObject({ status: 403 });
      else expect(await log).toContain('Copied 42 tables');
    }
  }).toPass(PATIENCE);
}

/** The clone of the release's guide comes from a repository whose main branch is at the release. */
export async function installRelease(adopter: Adopter, options: Options) {
  await adopter.shell(
    `git init --bare --initial-branch main ${ORIGIN}
    git -C ${options.repository} push $PWD/${ORIGIN} ${RELEASE}:refs/heads/main`,
  );
  await seeRuns(adopter, readCommands(ORIGIN, RELEASE), options);
}

/** Follows upgrade.md, which must keep a read-only installation read-only. */
export async function upgrade(adopter: Adopter) {
  const { shell, confirm } = adopter;
  await shell(`rm -rf ../agent-workloads ${ORIGIN}`);
  const [commands = ''] = readCodeBlocks('how-to/upgrade.md', 'sh');
  const [script, install, ...more] = commands.trim().split('\n');
  assert(script && install && more.length === 0);
  expect(await confirm(script)).toContain('makes the guest an administrator');
  await shell(install);
  expect(await shell(script)).toContain('Nothing to change');
  await shell(
    script.replace(
      / \.$/,
      ' --print install/connected-only | kubectl diff --server-side -f -',
    ),
  );
  await assertReadOnly(adopter);
  expect(
    await shell('kubectl get serviceaccounts,clusterrolebindings -A -o name'),
  ).not.toContain('provisioner');
}

/** Makes the connection writable, adds a second team, and leaves a run at its gate for production. */
export async function useUpgradedLaptop(adopter: Adopter) {
  const { connect, find, start } = readCommands(ORIGIN, 'HEAD');
  await adopter.confirm(find('--approvers'));
  await adopter.shell(find('org.yaml'));
  await adopter.shell(START_REPORT_SERVER);
  await connectOtherTeam(adopter, connect);
  return adopter.whileRunning(`${WITH_SERVICE} ${start}`, async urls => {
    const launcher = await signInAs(adopter, urls, 'colleague');
    await untilSetupPasses(urls.backend, 'team-platform', { strict: true });
    await assertTeamsAreSeparate(adopter, urls);
    await runBackup(adopter, 'backup-wednesday', 'Succeeded');
    await untilHistoryHas(urls, 'backup-wednesday', { isLaptop: true });
    return (await launchReport(launcher)).run;
  });
}

/** Returns the log of production's pod, which must have no error. */
async function readCleanLog({ shell }: Adopter): Promise<string> {
  // The lines of requests would push the others out of the command's output.
  const log = await shell(
    `${IN_PRODUCTION} logs deployment/backstage | grep -v incomingRequest`,
  );
  expect(log).toContain('"level":"info"');
  expect(log.match(/^.*"level":"error".*$/gm) ?? []).toEqual([]);
  return log;
}

/** Production has what the laptop has seen, and continues the run that waits. */
export async function useProduction(
  adopter: Adopter,
  options: Options,
  report: WorkloadRef,
) {
  await adopter.whileForwarding(readDeployment(adopter).open, async urls => {
    await untilSetupPasses(
      urls.backend,
      'took over from a backend in development mode',
    );
    await untilHistoryHas(urls, 'backup-thursday');
    const pages = `${urls.pages}/agent-workloads`;
    await inBrowser(
      options,
      'history',
      `${pages}?archived=true`,
      readFailureLog,
    );
    const approver = await Person.signIn(urls.backend, '', 'guest');
    await inBrowser(options, 'gate', `${pages}/approvals`, async page => {
      await approve(page, report.name);
      await approver.until(report, hasEnded);
    });
    await untilHistoryHas(urls, 'backup-thursday', { report });
  });
  expect(await readCleanLog(adopter)).toContain('Adding the finished runs');
}

/** Waits until the laptop says why it stands back, and how to release the Lease. */
async function untilStandsBack({ backend }: Urls): Promise<Person> {
  const guest = await Person.signIn(backend, '', 'guest');
  await expect(async () => {
    const [cluster] = await guest.client.listClusters();
    expect(cluster?.writeProblem).toMatch(/development mode.*delete lease/);
  }).toPass(PATIENCE);
  return guest;
}

/** Starts the laptop beside production and while production is down. It must write nothing. */
export async function startLaptopAgain(
  adopter: Adopter,
  options: Options,
  report: WorkloadRef,
) {
  const { folder, shell, whileRunning, whileForwarding } = adopter;
  const { start } = readCommands(ORIGIN, 'HEAD');
  const { open } = readDeployment(adopter);
  /** Everything that a backend writes. */
  const readVersions = () =>
    shell(
      `for namespace in agent-workloads-system team-platform; do
        kubectl -n $namespace get leases,agentworkloads,workflows -o custom-columns=NAME:.metadata.name,VERSION:.metadata.resourceVersion
      done`,
    );

  const before = await whileRunning(start, async laptop => {
    await untilStandsBack(laptop);
    const list = `${laptop.pages}/agent-workloads`;
    await inBrowser(options, 'laptop', list, page =>
      page.getByText('runs in development mode').first().waitFor(),
    );
    await runBackup(adopter, 'backup-friday', 'Succeeded');
    await whileForwarding(open, urls =>
      untilHistoryHas(urls, 'backup-friday', { report }),
    );
    await readCleanLog(adopter);

    await shell(
      `${IN_PRODUCTION} scale deployment/backstage --replicas 0
      ${IN_PRODUCTION} wait pod --all --for=delete --timeout=120s`,
    );
    await runBackup(adopter, 'backup-saturday', 'Failed');
    await sleep(SILENCE_MS);
    await untilStandsBack(laptop);
    return readVersions();
  });
  expect(before.match(/backup-saturday\S*/g)).toEqual(['backup-saturday']);

  // So far, RBAC would have stopped the laptop too. Where production uses a token, only the Lease does.
  const file = join(folder, '.env.yarn');
  const secrets = readFileSync(file, 'utf8');
  await shell(
    `sed -i "s/^\\(AGENT_WORKLOADS_TOKEN=\\).*/\\1$(${IN_PRODUCTION} create token backstage)/" .env.yarn`,
  );
  await whileRunning(start, async laptop => {
    const guest = await untilStandsBack(laptop);
    await guest.untilPipeline('sales-report');
    await expect(launchReport(guest)).rejects.toThrow('development mode');
    await sleep(SILENCE_MS);
    expect(await readVersions()).toBe(before);

    await shell(
      `${IN_PRODUCTION} scale deployment/backstage --replicas 1
      ${IN_PRODUCTION} rollout status deployment/backstage`,
    );
    await whileForwarding(open, urls =>
      untilHistoryHas(urls, 'backup-saturday', { report }),
    );
    await sleep(SILENCE_MS);
    await untilStandsBack(laptop);
    await readCleanLog(adopter);
  }).finally(() => writeFileSync(file, secrets));
}

/** Takes a team from the installation of a release to production and to the removal, as the guides describe it. */
export async function goToProduction(
  adopter: Adopter,
  options: Options,
): Promise<void> {
  await installRelease(adopter, options);
  await upgrade(adopter);
  const report = await useUpgradedLaptop(adopter);
  await runBackup(adopter, 'backup-thursday', 'Failed');
  await deployBackstage(adopter);
  await useProduction(adopter, options, report);
  await startLaptopAgain(adopter, options, report);
  await removeInstallation(adopter, NAMESPACE);
}
