import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  AgentWorkloadsClient,
  type WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect } from '@playwright/test';
import { hasEnded, Person } from '../Person';
import {
  addTeamNamespace,
  NAMESPACE,
  PATIENCE,
  PLACE,
  runBackup,
} from './followInstallGuide';
import { signInMember, type Adopter, type Urls } from './followGuide';

export const OTHER_NAMESPACE = 'team-sales';
const OTHER_TEAM = `---
apiVersion: backstage.io/v1alpha1
kind: Group
metadata: { name: sales }
spec: { type: team, children: [] }
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata: { name: sam }
spec: { memberOf: [sales] }
`;
const SERVICE_TOKEN = randomUUID();
/** For the start command. No list of the plugin names this service. */
export const WITH_SERVICE = `APP_CONFIG_backend_auth_externalAccess='${JSON.stringify(
  [{ type: 'static', options: { token: SERVICE_TOKEN, subject: 'reports' } }],
)}'`;
const VALUE = 'E-1042';
const LOG_LINE = 'Copied 42 tables';
const STOP = { attempt: 1, strategy: 'Terminate' } as const;
const REFUSED = { status: 403 };
/** It runs until somebody stops it. */
const SALARIES = `
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: { name: backup-salaries }
spec:
  entrypoint: copy
  arguments: { parameters: [{ name: employee, value: ${VALUE} }] }
  templates:
    - name: copy
      container:
        image: agent-workloads/busybox:1
        command: [sh, -c, 'echo "Copied $((6 * 7)) tables"; sleep 900']
`;

/** Connects the namespace of a second team, with the command that connected the first. */
export async function connectOtherTeam(adopter: Adopter, connect: string) {
  appendFileSync(join(adopter.folder, 'examples/org.yaml'), OTHER_TEAM);
  await addTeamNamespace(adopter, OTHER_NAMESPACE);
  await runBackup(adopter, 'backup-customers', 'Succeeded', OTHER_NAMESPACE);
  await adopter.confirm(
    connect
      .replace(NAMESPACE, OTHER_NAMESPACE)
      .replace('group:default/guests', 'sales'),
  );
}

/** A new app can only sign in its guest, but reloads the config that says who that is. */
export async function signInAs(
  { folder }: Adopter,
  { backend }: Urls,
  name: string,
) {
  const file = join(folder, 'app-config.local.yaml');
  const config = readFileSync(file, 'utf8');
  const user = `user:default/${name}`;
  const guest = `auth: { providers: { guest: { userEntityRef: ${user} } } }\n`;
  // Backstage's watcher misses a write that closely follows another, so each try writes again.
  const person = await signInMember(backend, user, () =>
    writeFileSync(file, config + guest),
  );
  await expect(async () => {
    writeFileSync(file, config);
    const plain = await Person.signIn(backend, '', 'guest');
    const response = await plain.ask('/auth/v1/userinfo');
    expect((await response.json()).claims.sub).toBe('user:development/guest');
  }).toPass(PATIENCE);
  return person;
}

const asService = ({ backend }: Urls) =>
  new AgentWorkloadsClient({
    discoveryApi: { getBaseUrl: async id => `${backend}/api/${id}` },
    fetchApi: {
      fetch(input, init) {
        const headers = new Headers(init?.headers);
        headers.set('authorization', `Bearer ${SERVICE_TOKEN}`);
        return fetch(input, { ...init, headers });
      },
    },
  });

/** Waits until the client's list has the run of a Workflow. */
async function findRun(client: AgentWorkloadsClient, workflow: string) {
  const find = async () =>
    (await client.listWorkloads({})).items.find(
      ({ external }) => external?.workflowName === workflow,
    );
  await expect.poll(find, PATIENCE).toBeDefined();
  const { cluster, namespace, name, uid } = (await find()) ?? assert.fail();
  return { run: { cluster, namespace, name }, uid };
}

export async function readLog(
  client: AgentWorkloadsClient,
  workload: WorkloadRef,
): Promise<string> {
  const [step] = (await client.getAttempt(workload, 1)).nodes;
  assert(step, `${workload.name} has no step`);
  const ref = { workload, attempt: 1, nodeId: step.id };
  return (await client.downloadLog(ref)).text();
}

/** With Backstage's own policy, which allows everything, each team reads and controls only its own runs. */
export async function assertTeamsAreSeparate(adopter: Adopter, urls: Urls) {
  const { folder, shell } = adopter;
  const kubectl = `kubectl -n ${NAMESPACE}`;
  expect(
    readFileSync(join(folder, 'packages/backend/src/index.ts'), 'utf8'),
  ).toContain('allow-all-policy');
  const owner = await signInAs(adopter, urls, 'colleague');
  const stranger = await signInAs(adopter, urls, 'sam');

  await shell(`${kubectl} create -f - <<'END'${SALARIES}END`);
  const { run, uid } = await findRun(owner.client, 'backup-salaries');
  await expect(async () => {
    const { nodes } = await owner.client.getAttempt(run, 1);
    expect(nodes).toMatchObject([{ phase: 'Running' }]);
    expect(await readLog(owner.client, run)).toContain(LOG_LINE);
  }).toPass(PATIENCE);
  expect((await owner.client.getAttempt(run, 1)).parameters).toMatchObject([
    { name: 'employee', value: VALUE },
  ]);

  const readCluster = () =>
    shell(
      `${kubectl} get workflows,agentworkloads -o custom-columns=NAME:.metadata.name,SHUTDOWN:.spec.shutdown,DELETED:.metadata.deletionTimestamp`,
    );
  const before = await readCluster();
  for (const client of [stranger.client, asService(urls)]) {
    expect((await findRun(client, 'backup-salaries')).run).toEqual(run);
    const attempt = await client.getAttempt(run, 1);
    expect(attempt.nodes).toMatchObject([{ phase: 'Running' }]);
    const seen = [
      attempt,
      await client.getWorkload(run),
      await client.listWorkloads({}),
    ];
    expect(JSON.stringify(seen)).not.toContain(VALUE);
    const launch = { ...PLACE, pipeline: { name: 'sales-report' } };
    for (const operation of [
      () => readLog(client, run),
      () => client.stopRun(run, STOP),
      () => client.deleteWorkload(run, uid),
      () => client.launch(launch, { idempotencyKey: randomUUID() }),
      () => client.createEmergencyStop({ scope: PLACE, reason: 'A test' }),
      () => client.createEmergencyStop({ scope: {}, reason: 'A test' }),
    ])
      await expect(operation(), String(operation)).rejects.toMatchObject(
        REFUSED,
      );
  }
  expect(await readCluster()).toBe(before);
  expect((await owner.client.listEmergencyStops()).items).toEqual([]);

  const other = await findRun(stranger.client, 'backup-customers');
  expect(await readLog(stranger.client, other.run)).toContain(LOG_LINE);
  await expect(readLog(owner.client, other.run)).rejects.toMatchObject(REFUSED);

  await owner.client.stopRun(run, STOP);
  expect(await owner.until(run, hasEnded)).toMatchObject({
    standing: 'Stopped',
  });
}
