import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect, test } from '@playwright/test';
import { Gitea } from '../../packages/change-steps/test/support/Gitea';
import { hasEnded, isWaiting, type Person, signInAll } from '../Person';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';

const PORTAL = process.env.PORTAL_URL ?? 'http://localhost:7007';
/** app-config.yaml in this folder has the integration for it. */
const GITEA_PORT = 23998;
const PATIENTLY = { timeout: 120_000, intervals: [500] };

/** A coding agent is any program that edits files. This one follows the approver's comment. */
const AGENT = `echo 26 > .nvmrc; if grep -q 'Remove old.txt' "$PROMPT_FILE"; then rm old.txt; fi`;

const formatEntity = (name: string): string =>
  JSON.stringify({
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { name },
    spec: {
      type: 'service',
      lifecycle: 'production',
      owner: 'user:default/adam',
    },
  });

async function read<T>(
  person: Person,
  path: string,
  body?: object,
): Promise<T> {
  const response = await person.ask(path, body);
  if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
  return (await response.json()) as T;
}

/** Runs the environment template, and adds the Git tokens as an administrator would. */
async function createEnvironment(
  petra: Person,
  namespace: string,
  gitea: Gitea,
): Promise<void> {
  await petra.untilTemplate('pipeline-environment');
  const { id } = await read<{ id: string }>(petra, '/scaffolder/v2/tasks', {
    templateRef: 'template:default/pipeline-environment',
    values: {
      title: namespace,
      owner: 'group:default/platform',
      launchers: ['group:default/market-research'],
      pipeline: 'change-component',
      cluster: 'embedded',
      namespace,
      s3: 'shared',
      litellm: 'none',
      gitProvider: 'gitea',
      allowedRepositories: `${gitea.url}/${gitea.username}`,
      codingAgentCommand: AGENT,
      delivery: 'apply',
    },
  });
  const cluster = new EmbeddedApi();
  const path = `/api/v1/namespaces/${namespace}`;
  await expect.poll(() => cluster.get(path), PATIENTLY).toBeDefined();
  const tokens = { read: gitea.readToken, write: gitea.writeToken };
  for (const [kind, token] of Object.entries(tokens)) {
    await cluster.create(`${path}/secrets`, {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: `agent-workloads-git-${kind}` },
      data: { token: btoa(token) },
    });
  }
  await expect
    .poll(() => read(petra, `/scaffolder/v2/tasks/${id}`), PATIENTLY)
    .toMatchObject({ status: 'completed' });
}

/** Waits for the gate of an attempt, and returns the diff that it shows. */
async function readDiff(
  approver: Person,
  workload: WorkloadRef,
  attempt: number,
): Promise<string> {
  const run = await approver.until(
    workload,
    now => now.attempt === attempt && (isWaiting(now) || hasEnded(now)),
  );
  expect(run).toMatchObject({ phase: 'Suspended' });
  const files = await approver.client.listArtifacts(workload, attempt);
  const diff = files.find(({ file }) => file === 'change.diff');
  if (!diff) throw new Error(`No diff in ${JSON.stringify(files)}`);
  const { nodeId, artifact, file } = diff;
  const ref = { workload, attempt, nodeId, artifact, file };
  return (await approver.client.readArtifact(ref)).text();
}

let gitea: Gitea;
test.beforeAll(async () => {
  gitea = await Gitea.start({ port: GITEA_PORT });
});
test.afterAll(() => gitea?.stop());

test("the owner sends a change back and approves the next, and Gitea's pull request has exactly that diff", async () => {
  test.setTimeout(300_000);
  const { rita, adam, petra } = await signInAll(PORTAL);
  const name = freshName('billing');
  const environment = { cluster: 'embedded', namespace: `team-${name}` };
  const { url, clone } = await gitea.createRepository(
    name,
    {
      '.nvmrc': '20\n',
      'api/.nvmrc': '20\n',
      'api/old.txt': 'old\n',
      'api/catalog-info.yaml': formatEntity(name),
    },
    'trunk',
  );
  await read(rita, '/catalog/locations', {
    type: 'url',
    target: `${url}/src/branch/trunk/api/catalog-info.yaml`,
  });
  await createEnvironment(petra, environment.namespace, gitea);
  const entity = `/catalog/entities/by-name/component/default/${name}`;
  await expect
    .poll(async () => (await rita.ask(entity)).ok, PATIENTLY)
    .toBe(true);

  const launched = await rita.client.launch(
    {
      ...environment,
      pipeline: { name: 'change-component' },
      objective: 'Upgrade to Node.js 26\n\nVersion 20 is unsupported.',
      parameters: { component: name },
    },
    { idempotencyKey: randomUUID() },
  );
  const workload = { ...environment, name: launched.name };
  expect(await readDiff(adam, workload, 1)).not.toContain('old.txt');
  await expect(
    petra.decide(workload, { decision: 'approve' }),
  ).rejects.toMatchObject({ status: 403 });
  await adam.decide(workload, {
    decision: 'sendBack',
    comment: 'Remove old.txt too.',
  });

  const diff = await readDiff(adam, workload, 2);
  expect(diff.match(/^--- .*/gm)).toEqual([
    '--- a/api/.nvmrc',
    '--- a/api/old.txt',
  ]);
  expect(await gitea.git(clone, 'ls-remote', '--heads')).not.toContain(
    'agent-workloads',
  );
  await adam.decide(workload, { decision: 'approve' });
  expect(await rita.until(workload, hasEnded)).toMatchObject({
    phase: 'Completed',
  });

  const pull = await gitea.getOnlyPullRequest(name);
  expect(pull).toMatchObject({
    title: `Upgrade to Node.js 26 (${name})`,
    body: expect.stringContaining('user:default/adam'),
    base: { ref: 'trunk' },
  });
  expect(await rita.client.listResults(workload, 2)).toMatchObject([
    { done: [{ ok: true, url: pull.html_url }] },
  ]);
  await writeFile(join(clone, 'approved.diff'), diff);
  await gitea.git(clone, 'apply', '--cached', 'approved.diff');
  await gitea.git(clone, 'fetch', 'origin', `pull/${pull.number}/head`);
  expect(await gitea.git(clone, 'rev-parse', 'FETCH_HEAD^{tree}')).toBe(
    await gitea.git(clone, 'write-tree'),
  );

  await expect
    .poll(() => rita.client.listPullRequests(name), PATIENTLY)
    .toMatchObject({ items: [{ state: 'open', url: pull.html_url }] });

  await petra.client.deleteEnvironment(environment);
});
