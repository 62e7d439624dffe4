import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { EXTERNAL_SECRET_CRD } from '../../companyManifests';
import { readCodeBlocks } from '../../readCodeBlocks';
import type { TcpProxy } from './support/faults/TcpProxy';
import { report } from './support/faults/report';
import { KubeApi } from './support/KubeApi';
import { kubectl } from './support/kubectl';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { runTemplate } from './support/scaffold';
import {
  proxyEnvironmentS3,
  getProvisioningSettings,
  removeEnvironment,
  scaffoldEnvironment,
  startEnvironment,
} from './support/scaffoldedEnvironment';
import { until } from './support/until';

const PORT = 25_031;
const SUFFIX = Date.now().toString(36);
const SMALL_QUOTA_NAMESPACE = `scaffolded-small-${SUFFIX}`;

const admin = KubeApi.asAdmin();
let s3Proxy: TcpProxy;
let portal: PortalProcess;
const namespacesToDelete: string[] = [];

const getNamespaceHttpStatus = async (namespace: string) =>
  (await admin.get(`/api/v1/namespaces/${namespace}`)).status;

beforeAll(async () => {
  s3Proxy = await proxyEnvironmentS3(admin, SMALL_QUOTA_NAMESPACE);
  portal = await PortalProcess.start(admin, PORT, {
    ...(await getProvisioningSettings(admin)),
    environmentEndpoint: `http://${s3Proxy.host}`,
  });
}, 240_000);

afterAll(async () => {
  await portal?.stop();
  await s3Proxy?.close();
  for (const name of namespacesToDelete)
    await admin.delete(`/api/v1/namespaces/${name}`);
}, 60_000);

describe('creating an environment', () => {
  it('fails for a user who is no administrator, and creates no namespace', async () => {
    const namespace = `scaffolded-rita-${SUFFIX}`;
    const task = await scaffoldEnvironment(
      portal.url,
      namespace,
      {},
      USERS.rita,
    );
    expect(task.status).toBe('failed');
    expect(task.log.join('\n')).toMatch(
      /NotAllowedError: Only Platform can create or change an environment/,
    );
    expect(await getNamespaceHttpStatus(namespace)).toBe(404);
  }, 120_000);

  it('fails for a namespace that provisioning.namespaces does not allow', async () => {
    const namespace = `elsewhere-${SUFFIX}`;
    const task = await scaffoldEnvironment(portal.url, namespace);
    expect(task.status).toBe('failed');
    expect(task.log.join('\n')).toContain(namespace);
    expect(task.log.join('\n')).toContain('provisioning.namespaces');
    expect(await getNamespaceHttpStatus(namespace)).toBe(404);
  }, 120_000);

  it('fails for a namespace of another team, and leaves it unchanged', async () => {
    const name = `scaffolded-taken-${SUFFIX}`;
    namespacesToDelete.push(name);
    const { body: before } = await admin.post('/api/v1/namespaces', {
      metadata: { name, labels: { team: 'other' } },
    });
    const task = await scaffoldEnvironment(portal.url, name);
    expect(task.status).toBe('failed');
    expect(task.log.join('\n')).toMatch(
      /no(t a|t an| pipeline)? ?environment|does not have the label/,
    );
    const { body: after } = await admin.get(`/api/v1/namespaces/${name}`);
    expect(after.metadata.resourceVersion).toBe(
      before.metadata.resourceVersion,
    );
  }, 120_000);
});

describe('an environment whose quota is too small for its services', () => {
  const namespace = SMALL_QUOTA_NAMESPACE;

  it('logs that the quota blocks PostgreSQL, and keeps the namespace when the task is cancelled', async () => {
    namespacesToDelete.push(namespace);
    const task = await startEnvironment(portal.url, namespace, {
      pods: 5,
      storage: '1Gi',
    });
    const reason = await until(
      'the task logs that the quota is exceeded',
      async () =>
        (await task.log()).find(line => /quota .* has no room/.test(line)),
      120_000,
    );
    expect(reason).toMatch(/StatefulSet.*postgres|postgres.*StatefulSet/s);
    const since = Date.now();
    await task.cancel();
    const ended = await task.ended();
    report('scaffold: cancelled', { ms: Date.now() - since, reason });
    // Backstage reports this status for a task that was cancelled during a step.
    expect(ended.status).toBe('failed');
    expect(ended.log.join('\n')).toContain(
      'The task was cancelled. What was applied until then stays',
    );
    expect(await getNamespaceHttpStatus(namespace)).toBe(200);
  }, 240_000);

  it('is created when the template runs again with the default quota', async () => {
    const task = await scaffoldEnvironment(portal.url, namespace);
    expect(task.status, task.log.join('\n')).toBe('completed');
  }, 300_000);

  it('lets a platform engineer open the form that edits its pipeline, with the shipped roles', async () => {
    const petra = await PortalApi.signIn(portal.url, USERS.petra);
    const form = await petra.get(
      `/pipelines/${CLUSTER}/${namespace}/visual-analysis-template/form`,
    );
    expect(form).toMatchObject({ status: 200 });
  });

  it("follows the platform's new values unattended, with the shipped roles", async () => {
    await portal.stop();
    portal = await PortalProcess.start(admin, PORT, {
      ...(await getProvisioningSettings(admin, {
        values: { labels: { 'cost-center': '{owner}' } },
        kinds: ['external-secrets.io/v1/ExternalSecret'],
      })),
      environmentEndpoint: `http://${s3Proxy.host}`,
    });
    const petra = await PortalApi.signIn(portal.url, USERS.petra);
    const read = async () =>
      (await petra.get(`/environments/${CLUSTER}/${namespace}`)).body;
    const { form, outdated } = await read();
    expect(outdated).toEqual([expect.objectContaining({ name: 'labels' })]);
    const task = await runTemplate(
      portal.url,
      USERS.petra,
      'pipeline-environment',
      {
        ...form.answers,
        readerGroup: 'market',
        basis: form.basis,
        delivery: 'apply',
        unattended: true,
      },
    );
    expect(task.status, task.log.join('\n')).toBe('completed');
    expect((await read()).outdated).toBeUndefined();
    const { body } = await admin.get(
      `/api/v1/namespaces/${namespace}/pods/postgres-0`,
    );
    expect(body.metadata.labels['cost-center']).toBe('market-research');
  }, 600_000);

  it.each([
    ['list agentworkloads', true],
    ['list workflows', true],
    ['get pods --subresource=log', true],
    ['get secrets', false],
    ['patch workflows', false],
    ['create pods --subresource=exec', false],
  ])("lets the team's group %s: %s", async (action, isAllowed) => {
    const { code } = await kubectl([
      'auth',
      'can-i',
      ...action.split(' '),
      '-n',
      namespace,
      '--as=somebody',
      '--as-group=market',
    ]);
    expect(code === 0).toBe(isAllowed);
  });

  it("takes a company's own kind after the commands of the guide", async () => {
    const petra = await PortalApi.signIn(portal.url, USERS.petra);
    const manifests = [
      {
        apiVersion: 'external-secrets.io/v1',
        kind: 'ExternalSecret',
        metadata: { name: 'tracker-read' },
      },
    ];
    const apply = async () =>
      (
        await petra.post(`/clusters/${CLUSTER}/manifests/apply`, {
          namespace,
          manifests,
        })
      ).body;
    try {
      await kubectl(['apply', '-f', '-'], EXTERNAL_SECRET_CRD);
      await kubectl([
        'wait',
        '--for=condition=Established',
        `crd/${EXTERNAL_SECRET_CRD.metadata.name}`,
      ]);
      expect(await apply()).toMatchObject({ complete: false });
      for (const command of readCodeBlocks('how-to/provisioning.md', 'sh')
        .join('')
        .trim()
        .split('\n'))
        expect(await kubectl(command.split(' ').slice(1))).toMatchObject({
          code: 0,
        });
      await until(
        'the provisioner applies it',
        async () => (await apply()).complete,
      );
    } finally {
      await kubectl([
        'delete',
        'clusterrole,clusterrolebinding',
        'agent-workloads-provisioner-company',
      ]);
      await kubectl(['delete', 'crd', EXTERNAL_SECRET_CRD.metadata.name]);
    }
  }, 120_000);

  it('is removed together with its namespace', async () => {
    const task = await removeEnvironment(portal.url, namespace);
    expect(task.status, task.log.join('\n')).toBe('completed');
    expect(await getNamespaceHttpStatus(namespace)).toBe(404);
  }, 240_000);
});
