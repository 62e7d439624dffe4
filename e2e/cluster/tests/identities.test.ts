import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { promisify } from 'node:util';
import { KubeConfig } from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  objectsOf,
  renderEnvironment,
} from '../../../scripts/lib/renderEnvironment';
import {
  createProvisioning,
  createRecords,
  PLATFORM_MANAGER,
  systemClock,
} from '../../contract/engine/backend';
import { SILENT } from '../../contract/engine/connect';
import {
  connectAdmin,
  connectAs,
  uidOf,
} from '../../contract/provisioning/connect';
import { readCodeBlocks } from '../../readCodeBlocks';
import { adminKubeconfig, KubeApi } from './support/KubeApi';
import { PORTAL, ROOT } from './support/portalAccount';
import { teamValues } from './support/teamValues';
import { until } from './support/until';

const GUIDE = 'how-to/clusters.md';
const USERS = {
  portalUser: 'agents-backend',
  provisionerUser: 'agents-provisioner',
};
const CSRS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
const RBAC = '/apis/rbac.authorization.k8s.io/v1';

const prefix = `identities-${Date.now().toString(36)}`;
const existing = `${prefix}-old`;
const created = `${prefix}-new`;
const folder = mkdtempSync(join(tmpdir(), 'identities-'));
const admin = KubeApi.asAdmin();
type Access = Parameters<typeof connectAs>[1];

/** Runs a script as the cluster's administrator. */
async function shell(script: string): Promise<string> {
  const { stdout } = await promisify(execFile)('bash', ['-ec', script], {
    cwd: folder,
    env: { ...process.env, KUBECONFIG: adminKubeconfig() },
  });
  return stdout;
}

function findBlock(page: string, language: string, text: string): string {
  const block = readCodeBlocks(page, language).find(code =>
    code.includes(text),
  );
  if (!block) throw new Error(`${page} has no code with ${text}`);
  return block;
}

function writeOverlay(base: string): void {
  writeFileSync(
    join(folder, 'identities.yaml'),
    findBlock(GUIDE, 'yaml', 'kind: ConfigMap'),
  );
  writeFileSync(
    join(folder, 'kustomization.yaml'),
    findBlock(GUIDE, 'yaml', 'components:')
      .replace('install/approvals', `install/${base}`)
      .replaceAll('path/to', relative(folder, ROOT)),
  );
}

/** Stands in for a cloud: a kubeconfig whose `exec` command prints a short-lived certificate of the user. */
async function createKubeconfig(user: string): Promise<string> {
  const name = `${prefix}-${user}`;
  const request = await shell(
    `openssl req -new -newkey ed25519 -nodes -subj /CN=${user} -keyout ${user}.key`,
  );
  await admin.post(CSRS, {
    metadata: { name },
    spec: {
      request: btoa(request),
      signerName: 'kubernetes.io/kube-apiserver-client',
      usages: ['client auth'],
      expirationSeconds: 1200,
    },
  });
  await shell(`kubectl certificate approve ${name}`);
  const certificate = await until(
    'the certificate is signed',
    async () => (await admin.get(`${CSRS}/${name}`)).body.status?.certificate,
  );
  await admin.delete(`${CSRS}/${name}`);
  const path = join(folder, user);
  const status = {
    clientCertificateData: atob(certificate),
    clientKeyData: readFileSync(`${path}.key`, 'utf8'),
  };
  writeFileSync(`${path}.json`, JSON.stringify({ status }));
  const config = new KubeConfig();
  config.loadFromFile(adminKubeconfig());
  const exec = { command: 'cat', args: [`${path}.json`] };
  config.users = config.users.map(entry => ({ name: entry.name, exec }));
  writeFileSync(path, config.exportConfig());
  return path;
}

/** Applies an environment, without its pods, as a backend with these platform values does. */
async function provision(namespace: string, access: Access, sharedValues = {}) {
  const path = adminKubeconfig();
  const { provisioner } = createProvisioning({
    ...createRecords(),
    objects: connectAs(path, access, await uidOf(connectAdmin(path))),
    config: {
      namespaces: [namespace],
      kinds: [],
      secrets: {},
      sharedServices: [],
    },
    sharedValues,
    clock: systemClock,
    logger: SILENT,
  });
  const manifests = objectsOf(
    renderEnvironment({ ...teamValues(), ...sharedValues, namespace }),
  ).filter(({ kind }) =>
    ['Namespace', 'RoleBinding', 'ConfigMap'].includes(kind),
  );
  const result = await provisioner.apply(
    { namespace, manifests },
    { fieldManager: PLATFORM_MANAGER, mayGovern: () => true },
  );
  expect(result, JSON.stringify(result)).toMatchObject({ complete: true });
}

/** Only the backend may name a workload's requester, so this needs both its role and the admission policy. */
async function canLaunch(api: KubeApi, namespace: string): Promise<boolean> {
  const { status } = await api.post(
    `/apis/agent-workloads.io/v1alpha1/namespaces/${namespace}/agentworkloads?dryRun=All`,
    {
      apiVersion: 'agent-workloads.io/v1alpha1',
      kind: 'AgentWorkload',
      metadata: {
        name: 'launched',
        annotations: { 'agent-workloads.io/requested-by': '{}' },
      },
      spec: {
        objective: 'Start',
        orchestration: { workflowTemplateRef: { name: 'none' } },
      },
    },
  );
  return status === 201;
}

afterAll(async () => {
  await admin.delete(
    `/api/v1/namespaces/${PORTAL.namespace}/secrets/agent-workloads-provisioner-token`,
  );
  for (const namespace of [existing, created])
    await admin.delete(`/api/v1/namespaces/${namespace}`);
  rmSync(folder, { recursive: true });
});

it("provisions with the guide's token, which doesn't expire", async () => {
  // This is how the installer renders a folder. Its own tests cover `--print`.
  await shell(
    findBlock(GUIDE, 'sh', 'PROVISIONER_TOKEN').replace(
      /npx \S+ --print install/,
      `kubectl kustomize '${ROOT}/install'`,
    ),
  );
  const token = await shell(
    '. ./.env; printf %s "$AGENT_WORKLOADS_PROVISIONER_TOKEN"',
  );
  const claims = Buffer.from(token.split('.')[1] ?? '', 'base64url');
  expect(JSON.parse(claims.toString())).not.toHaveProperty('exp');
  await provision(existing, { kind: 'token', token });
});

it.each(['approvals', 'approvals-only', 'cluster-wide'])(
  'leaves no service account in a binding or policy of install/%s',
  async base => {
    writeOverlay(base);
    const manifests = await shell('kubectl kustomize .');
    expect(manifests).toContain(`kind: User\n  name: ${USERS.portalUser}`);
    expect(manifests).not.toMatch(
      /- kind: ServiceAccount|system:agent-workloads-|name: ""/,
    );
  },
);

it('sets no user or group ID for a portal on OpenShift', async () => {
  const manifests = await shell(
    `kubectl kustomize '${ROOT}/install/portal-openshift'`,
  );
  expect(manifests).toContain('runAsNonRoot: true');
  expect(manifests).not.toMatch(/runAsUser|runAsGroup|fsGroup/);
});

describe('with users as the backend and the provisioner', () => {
  let bindings: Array<{
    metadata: { namespace: string; name: string };
    subjects: object[];
  }> = [];
  let backend: KubeApi;
  let access: Access;

  beforeAll(async () => {
    bindings = (await admin.get(`${RBAC}/rolebindings`)).body.items;
    backend = KubeApi.asAdmin(await createKubeconfig(USERS.portalUser));
    access = {
      kind: 'kubeconfig',
      path: await createKubeconfig(USERS.provisionerUser),
    };
    writeOverlay('base');
    await shell('kubectl apply --server-side -k .');
    await until(
      'the service account is no longer the backend',
      async () => !(await canLaunch(admin.as(PORTAL.user), existing)),
    );
  });

  // The guide moves every environment of the cluster, and other tests need them back.
  afterAll(async () => {
    await shell(
      `kubectl apply --server-side --force-conflicts -k '${ROOT}/install'`,
    );
    for (const { metadata, subjects } of bindings)
      if (/^agent-workloads-(portal|provisioner)/.test(metadata.name))
        await admin.patch(
          `${RBAC}/namespaces/${metadata.namespace}/rolebindings/${metadata.name}`,
          { subjects },
        );
    await until('the service account is the backend again', () =>
      canLaunch(admin.as(PORTAL.user), existing),
    );
  });

  it('creates an environment in which the backend launches', async () => {
    await provision(created, access, USERS);
    await until('the backend launches', () => canLaunch(backend, created));
  });

  it.each([
    ['portal-environment', { kind: 'User', name: 'eve' }],
    ['portal-environment', { kind: 'User', name: USERS.provisionerUser }],
    ['portal-environment', { kind: 'Group', name: USERS.portalUser }],
    [
      'portal-environment',
      {
        kind: 'ServiceAccount',
        name: PORTAL.name,
        namespace: PORTAL.namespace,
      },
    ],
    ['provisioner-environment', { kind: 'User', name: USERS.portalUser }],
    ['launcher', { kind: 'User', name: USERS.provisionerUser }],
  ])('keeps the provisioner from giving %s to %j', async (role, subject) => {
    const { body } = await admin
      .as(USERS.provisionerUser)
      .post(`${RBAC}/namespaces/${created}/rolebindings`, {
        metadata: { name: 'more' },
        roleRef: { kind: 'ClusterRole', name: `agent-workloads-${role}` },
        subjects: [subject],
      });
    expect(body.message).toContain("binds the portal's roles to the portal");
  });

  it('moves an existing environment, which can then be applied again', async () => {
    expect(await canLaunch(backend, existing)).toBe(false);
    await shell(findBlock(GUIDE, 'sh', 'rebind'));
    await until('the backend launches', () => canLaunch(backend, existing));
    await provision(existing, access, USERS);
  });
});
