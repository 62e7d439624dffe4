import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Browser } from '@playwright/test';
import { Events, OAuth2Server } from 'oauth2-mock-server';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { companyCertificate } from './support/companyCertificate';
import { openCompanyDatabase } from './support/companyDatabase';
import { TcpProxy } from './support/faults/TcpProxy';
import { credentialsOf, nodeAddress } from './support/faults/FaultEnvironment';
import { gatePipeline, PIPELINE } from './support/gatePipeline';
import { KubeApi } from './support/KubeApi';
import { kubectl } from './support/kubectl';
import { startChrome } from './support/portalBrowser';
import { createEnvironment, PORTAL, ROOT } from './support/portalAccount';
import { until } from './support/until';
import {
  aWorkload,
  removeWorkloads,
  untilPhase,
  workloadsPath,
} from './support/workloads';

/** Kubernetes restarts a replica that takes longer. */
const STARTUP_PROBE_MS = 300_000;
const NAME = 'agent-workloads-portal';
const BASE = join(ROOT, 'install/portal');
const IN_PORTAL = ['--namespace', PORTAL.namespace];
const PODS = `/api/v1/namespaces/${PORTAL.namespace}/pods?labelSelector=app.kubernetes.io%2Fname%3D${NAME}`;
const namespace = `deployment-${Date.now().toString(36)}`;
const DATABASE_HOST = `database.${namespace}`;
const at = { namespace, name: 'launched' };

const admin = KubeApi.asAdmin();
const company = new OAuth2Server();
let database: Awaited<ReturnType<typeof openCompanyDatabase>>;
let proxy: TcpProxy;
let url: string;
let browser: Browser | undefined;

async function done(args: string[], ...input: object[]): Promise<void> {
  const { code, output } = await kubectl(args, ...input);
  if (code !== 0) throw new Error(`kubectl ${args.join(' ')}: ${output}`);
}

/**
 * The shipped manifests. A portal that finds environments by their label would not share the cluster with those of other
 * tests, so this one names its environment.
 */
async function manifests(): Promise<object[]> {
  const { output } = await kubectl(['kustomize', BASE]);
  const named = output.replace(
    /namespaceSelector: .*/,
    `namespaces: [${namespace}]`,
  );
  return parseAllDocuments(named).map(document => document.toJS());
}

/** The company's sign-in. Everybody is Ada there. Like Entra ID, it verifies no address, and sessions need a scope. */
async function openCompany(): Promise<void> {
  await company.issuer.keys.generate('RS256');
  await company.start(0, await nodeAddress(admin));
  let scopes = '';
  company.service.on(Events.BeforeAuthorizeRedirect, (_, { url: asked }) => {
    scopes = asked ?? '';
  });
  company.service.on(Events.BeforeResponse, ({ body }) => {
    if (body && !scopes.includes('offline_access')) delete body.refresh_token;
  });
  company.service.on(Events.BeforeUserinfo, answer => {
    Object.assign(answer.body, { name: 'Ada', email: 'ada@example.com' });
  });
}

/** The company's database, with a name in the cluster and the certificate of its authority. */
async function openDatabase(): Promise<void> {
  const node = await nodeAddress(admin);
  const tls = companyCertificate(`DNS:${DATABASE_HOST}`);
  database = await openCompanyDatabase(node, tls);
  const metadata = { namespace, name: 'database' };
  const labels = { 'kubernetes.io/service-name': metadata.name };
  await done(
    ['apply', '-f', '-'],
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { clusterIP: 'None' },
    },
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { ...metadata, labels },
      addressType: 'IPv4',
      endpoints: [{ addresses: [node], conditions: { ready: true } }],
      ports: [{ port: database.port }],
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { namespace: PORTAL.namespace, name: 'agent-workloads-ca' },
      data: { 'ca.crt': tls.cert },
    },
  );
}

/** What an administrator puts into the Secret, with a name for this portal. */
async function settings(): Promise<Record<string, string>> {
  const s3 = await credentialsOf(admin, 's3');
  return {
    AGENT_WORKLOADS_PORTAL_URL: url,
    AGENT_WORKLOADS_OIDC_URL: `${company.issuer.url}/.well-known/openid-configuration`,
    AGENT_WORKLOADS_OIDC_CLIENT: 'portal',
    AGENT_WORKLOADS_OIDC_SECRET: 'secret',
    AGENT_WORKLOADS_OIDC_TRUST_EMAIL: 'true',
    AGENT_WORKLOADS_SESSION_SECRET: 'signs the cookies of the deployed portal',
    AGENT_WORKLOADS_POSTGRES_HOST: DATABASE_HOST,
    AGENT_WORKLOADS_POSTGRES_PORT: String(database.port),
    AGENT_WORKLOADS_POSTGRES_DATABASE: database.name,
    AGENT_WORKLOADS_POSTGRES_USER: database.user,
    AGENT_WORKLOADS_POSTGRES_PASSWORD: database.password,
    PGSSLMODE: 'require',
    NODE_EXTRA_CA_CERTS: '/ca/ca.crt',
    OTEL_EXPORTER_PROMETHEUS_PORT: '9464',
    AGENT_WORKLOADS_INTEGRITY_KEY: 'seals what the deployed portal decides',
    AGENT_WORKLOADS_S3_ENDPOINT: 'http://s3.agent-workloads-services:9000',
    AGENT_WORKLOADS_S3_ACCESS_KEY: s3.accesskey ?? '',
    AGENT_WORKLOADS_S3_SECRET_KEY: s3.secretkey ?? '',
    APP_CONFIG_agentWorkloads_instance: namespace,
  };
}

beforeAll(async () => {
  await promisify(execFile)('bash', [
    join(ROOT, 'e2e/cluster/images.sh'),
    'portal',
  ]);
  await createEnvironment(admin, namespace);
  await openDatabase();
  await done(['apply', '--namespace', namespace, '-f', '-'], gatePipeline());
  await openCompany();
  await done(['apply', '-f', '-'], ...(await manifests()));
  // Both wait for the Secret, and then start together.
  await done([...IN_PORTAL, 'scale', `deployment/${NAME}`, '--replicas=2']);
  const { body } = await admin.get(
    `/api/v1/namespaces/${PORTAL.namespace}/services/${NAME}`,
  );
  // Backstage's pages need https or localhost.
  proxy = await TcpProxy.open('localhost', {
    host: body.spec.clusterIP,
    port: 80,
  });
  url = `http://${proxy.host}`;
  await done([...IN_PORTAL, 'apply', '-f', '-'], {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: NAME },
    stringData: await settings(),
  });
}, 900_000);

afterAll(async () => {
  await browser?.close();
  await proxy?.close();
  await company.stop();
  await removeWorkloads(admin, [at]);
  await kubectl(['delete', '-k', BASE, '--wait=false']);
  // A portal that still runs would write its Lease again, and keep out the next one.
  await until(
    'the pods are gone',
    async () => (await admin.get(PODS)).body.items.length === 0,
    60_000,
  );
  await kubectl([
    ...IN_PORTAL,
    'delete',
    `secret/${NAME}`,
    'configmap/agent-workloads-ca',
    '--ignore-not-found',
  ]);
  await kubectl(['delete', 'namespace', namespace, '--wait=false']);
  await database?.close();
});

/** Waits until so many replicas are ready. */
const untilReady = (replicas: number) =>
  until(
    `${replicas} replicas are ready`,
    async () => {
      const { body } = await admin.get(
        `/apis/apps/v1/namespaces/${PORTAL.namespace}/deployments/${NAME}`,
      );
      return body.status.readyReplicas === replicas;
    },
    STARTUP_PROBE_MS,
  );

it('starts two replicas on an empty database, serves the pages and finds its cluster healthy', async () => {
  await untilReady(2);
  const pod = { status: { containerStatuses: [{ restartCount: 0 }] } };
  expect((await admin.get(PODS)).body.items).toMatchObject([pod, pod]);

  expect(await (await fetch(url)).text()).toContain('<title>Agent Workloads');
  await until(
    'the health route answers 200',
    async () => (await fetch(`${url}/api/agent-workloads/health`)).ok,
  );
}, 360_000);

it('runs a workload of its cluster up to the gate', async () => {
  const workload = aWorkload(at, {
    targetUrls: ['https://shop.example/'],
    orchestration: { workflowTemplateRef: { name: PIPELINE } },
    approval: { mode: 'Manual' },
  });
  const { status } = await admin.post(workloadsPath(namespace), workload);
  expect(status).toBe(201);

  const { status: reported } = await untilPhase(admin, at, 'Suspended', 30_000);
  expect(reported.gates).toMatchObject([{ name: 'review' }]);
});

it('serves its metrics', async () => {
  const [pod] = (await admin.get(PODS)).body.items;
  const answer = await fetch(`http://${pod.status.podIP}:9464/metrics`);
  expect(await answer.text()).toMatch(
    /^agent_workloads_cluster_healthy\{.*\} 1$/m,
  );
});

it('lets a person of the company sign in, stay signed in and approve', async () => {
  browser = await startChrome();
  const page = await browser.newPage({ baseURL: url });
  page.setDefaultTimeout(30_000);
  await page.goto(`/agent-workloads/cluster/${namespace}/${at.name}/gate`);
  await page.getByRole('button', { name: 'Sign In' }).click();
  await page.getByRole('button', { name: 'Approve' }).waitFor();
  await page.reload();
  await page.getByRole('button', { name: 'Approve' }).click();
  await page.getByText('You approved.').waitFor();
}, 120_000);
