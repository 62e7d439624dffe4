import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { openSts } from '../../../packages/agent-steps/test/support/sts';
import { Gitea } from '../../../packages/change-steps/test/support/Gitea';
import {
  enforceCompanyRules,
  ROLE_ANNOTATION,
} from './support/companyAdmission';
import { credentialsOf } from './support/faults/FaultEnvironment';
import { KubeApi } from './support/KubeApi';
import { ROOT } from './support/portalAccount';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER, LAUNCHERS, portalFolder } from './support/portalSettings';
import { type EndedTask, runTemplate } from './support/scaffold';
import {
  IMAGES,
  scaffoldEnvironment,
  readSecret,
} from './support/scaffoldedEnvironment';
import { startSecondController } from './support/secondController';
import { teamValues } from './support/teamValues';
import { until } from './support/until';
import {
  removeWorkloads,
  untilPhase,
  type WorkloadRef,
} from './support/workloads';

const PORT = 25_231;
const TIMEOUT_MS = 600_000;
/** Pods reach this machine at the address of their node. */
const HOST = process.env.NODE_IP ?? '10.245.0.1';
const PREFIX = `scaffolded-company-${Date.now().toString(36)}`;
const NAMESPACES = {
  research: `${PREFIX}-research`,
  changes: `${PREFIX}-changes`,
  store: `${PREFIX}-store`,
  stricter: `${PREFIX}-stricter`,
};
const INSTANCE_ID = 'company';
const ROLE = 'arn:aws:iam::111122223333:role/';
const PULL_SECRET = { '.dockerconfigjson': '{"auths":{}}' };
const ONLY_S3 = {
  pipeline: 'none',
  postgres: 'none',
  browserless: 'none',
  litellm: 'none',
};

const run = promisify(execFile);
const admin = KubeApi.asAdmin();
const launched: WorkloadRef[] = [];
let portal: PortalProcess;
let gitea: Gitea;
let repository: { url: string; clone: string };
let sts: Awaited<ReturnType<typeof openSts>>;
let endController: () => Promise<void>;
let endRules: () => Promise<void>;

function writeComponent(): string {
  const file = join(portalFolder(), 'company-components.yaml');
  const annotations = {
    'backstage.io/source-location': `url:${repository.url}/src/branch/trunk/`,
  };
  const entity = {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { name: 'till', annotations },
    spec: { type: 'service', lifecycle: 'production', owner: 'platform' },
  };
  writeFileSync(file, stringify(entity));
  return file;
}

beforeAll(async () => {
  await run('bash', [join(ROOT, 'e2e/cluster/debian.sh'), 'git']);
  await run('bash', [join(ROOT, 'e2e/cluster/images.sh'), 'change-steps']);
  gitea = await Gitea.start({ host: HOST });
  repository = await gitea.createRepository(
    'till',
    { '.nvmrc': '20\n' },
    'trunk',
  );
  const store = await credentialsOf(admin, 's3');
  sts = await openSts({
    host: HOST,
    accessKey: store.accesskey ?? '',
    secretKey: store.secretkey ?? '',
    isTrusted: token =>
      Buffer.from(token.split('.')[1] ?? '', 'base64url').includes(
        `system:serviceaccount:${NAMESPACES.research}:agent-workloads-workflow`,
      ),
  });
  endRules = await enforceCompanyRules(admin, {
    prefix: PREFIX,
    stricterNamespace: NAMESPACES.stricter,
    stsUrl: sts.url,
  });
  endController = await startSecondController(admin, INSTANCE_ID);
  const team = teamValues();
  const values = {
    agentImage: team.agentImage,
    changeImage: 'agent-workloads/change-steps:dev',
    images: IMAGES,
    allowedHosts: team.allowedHosts,
    s3Endpoint: team.s3Endpoint,
    browserlessUrl: team.browserlessUrl,
    litellmUrl: team.litellmUrl,
    serviceNamespaces: team.serviceNamespaces,
    secrets: {
      s3: 'config:store',
      browserless: 'config:browserless',
      litellm: 'config:litellm',
    },
    labels: { 'cost-center': '0042' },
    annotations: { 'example.com/contact': 'Platform: #help' },
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    tolerations: [{ key: 'batch', operator: 'Exists' }],
    imagePullSecrets: ['config:registry'],
    omitUserIds: true,
    instanceID: INSTANCE_ID,
    s3Identity: {
      credentialsUrl: sts.url,
      serviceAccountAnnotations: { [ROLE_ANNOTATION]: `${ROLE}{namespace}` },
    },
  };
  portal = await PortalProcess.start(admin, PORT, {
    entities: writeComponent(),
    provisioning: {
      namespaces: [`${PREFIX}-*`],
      secrets: {
        store,
        registry: PULL_SECRET,
        browserless: await credentialsOf(admin, 'browserless'),
        litellm: await credentialsOf(admin, 'litellm'),
        read: { username: gitea.username, token: gitea.readToken },
        write: { username: gitea.username, token: gitea.writeToken },
      },
      sharedServices: [{ cluster: CLUSTER, values }],
    },
  });
}, TIMEOUT_MS);

afterAll(async () => {
  try {
    if (portal?.alive) await removeWorkloads(admin, launched);
  } finally {
    await portal?.stop();
    for (const name of Object.values(NAMESPACES))
      await admin.delete(`/api/v1/namespaces/${name}`);
    await endRules?.();
    await endController?.();
    sts?.close();
    await gitea?.stop();
  }
});

const expectCompleted = ({ status, log }: EndedTask) =>
  expect(status, log.join('\n')).toBe('completed');

/** Returns the trial's result, which leads the task's output. */
function expectPassedTrial(task: EndedTask): string | undefined {
  expectCompleted(task);
  const [text] = task.output.text as Array<{ content: string }>;
  expect(text?.content).toContain('The trial run passed');
  return text?.content;
}

async function launch(
  namespace: string,
  name: string,
  request: object = {},
): Promise<WorkloadRef> {
  const rita = await PortalApi.signIn(portal.url, USERS.rita);
  await until(`the backend knows ${name}`, async () => {
    const { items } = (await rita.get('/pipelines')).body;
    return items.some(
      (each: WorkloadRef) => each.namespace === namespace && each.name === name,
    );
  });
  const { status, body } = await rita.post('/workloads', {
    cluster: CLUSTER,
    namespace,
    name,
    pipeline: { name },
    objective: 'Follow the rules',
    ...request,
  });
  expect(status, JSON.stringify(body)).toBe(201);
  launched.push({ namespace, name });
  return { namespace, name };
}

async function approveAndComplete(at: WorkloadRef, user: string) {
  await untilPhase(admin, at, 'Suspended', TIMEOUT_MS);
  const { body: runs } = await admin.get(
    `/apis/argoproj.io/v1alpha1/namespaces/${at.namespace}/workflows?labelSelector=workflows.argoproj.io/controller-instanceid!=${INSTANCE_ID}`,
  );
  expect(runs.items, 'runs of the other controller').toEqual([]);
  const approver = await PortalApi.signIn(portal.url, user);
  expect((await approver.decide(at, 'approve', 'Yes')).status).toBe(201);
  await untilPhase(admin, at, 'Completed', TIMEOUT_MS);
}

describe("under a company's admission rules", { timeout: TIMEOUT_MS }, () => {
  it('scaffolds an environment with its pull Secret, and without S3 keys', async () => {
    const namespace = NAMESPACES.research;
    expectPassedTrial(
      await scaffoldEnvironment(portal.url, namespace, { s3: 'shared' }),
    );
    expect(await readSecret(admin, namespace, 'registry')).toEqual(PULL_SECRET);
    expect(await readSecret(admin, namespace, 'agent-workloads-s3')).toEqual(
      {},
    );
    const petra = await PortalApi.signIn(portal.url, USERS.petra);
    const { body } = await petra.get(`/environments/${CLUSTER}/${namespace}`);
    expect(body.checks).toContainEqual({
      what: 'Required Secrets',
      healthy: true,
    });
  });

  it('completes Visual analysis with credentials from STS', async () => {
    const namespace = NAMESPACES.research;
    const name = 'visual-analysis-template';
    const targetUrls = [`http://${teamValues().allowedHosts}/harbor-goods/`];
    const at = await launch(namespace, name, {
      targetUrls,
      parameters: { max_captures: '1' },
    });
    await untilPhase(admin, at, 'Completed', TIMEOUT_MS);
    // The steps, and Argo's executor.
    for (const sdk of ['aws-sdk-js', 'aws-sdk-go'])
      expect(sts.calls).toContainEqual({
        role: ROLE + namespace,
        userAgent: expect.stringContaining(sdk),
      });
  });

  it('completes an own agent from New pipeline', async () => {
    const namespace = NAMESPACES.research;
    const name = 'refunds';
    expectCompleted(
      await runTemplate(portal.url, USERS.petra, 'new-pipeline', {
        cluster: CLUSTER,
        namespace,
        name,
        title: 'Refunds',
        owner: 'group:default/platform',
        propose: {
          image: 'agent-workloads/busybox:1',
          command: `echo '{"actions":[{"id":"refund","title":"Refund"}]}' > $AGENT_DIR/out/proposal.json`,
        },
        act: { command: 'grep refund $AGENT_DIR/in/approved.json' },
        mode: 'Manual',
        approvers: ['group:default/approvers'],
        requiredApprovals: 1,
        delivery: 'apply',
      }),
    );
    await approveAndComplete(await launch(namespace, name), USERS.adam);
    const petra = await PortalApi.signIn(portal.url, USERS.petra);
    const form = await petra.get(
      `/pipelines/${CLUSTER}/${namespace}/${name}/form`,
    );
    expect(form.body.notInForm).toEqual([]);
  });

  it('completes a change with a signed commit', async () => {
    const namespace = NAMESPACES.changes;
    const trial = expectPassedTrial(
      await runTemplate(portal.url, USERS.petra, 'pipeline-environment', {
        cluster: CLUSTER,
        namespace,
        title: 'Changes',
        owner: 'group:default/platform',
        launchers: LAUNCHERS,
        pipeline: 'change-component',
        s3: 'shared',
        litellm: 'none',
        commitAuthorEmail: 'robot@example.com',
        signCommits: true,
        gitProvider: 'gitea',
        gitApiUrl: `${gitea.url}/api/v1`,
        allowedRepositories: `${gitea.url}/${gitea.username}`,
        gitReadSecret: 'config:read',
        gitWriteSecret: 'config:write',
        serviceCidrs: [`${HOST}/32`],
        delivery: 'apply',
      }),
    );
    expect(trial).toContain('Passed: Steps reach the Git server');
    const key = join(repository.clone, '.git/key');
    await run('ssh-keygen', ['-t', 'ed25519', '-N', '', '-f', key]);
    await gitea.addSigningKey(key);
    await admin.post(`/api/v1/namespaces/${namespace}/secrets`, {
      metadata: { name: 'agent-workloads-git-signing' },
      stringData: { 'ssh-privatekey': readFileSync(key, 'utf8') },
    });
    const at = await launch(namespace, 'change-component', {
      parameters: {
        component: 'component:default/till',
        command:
          'node -p "os.userInfo().username" && git status && echo 24 > .nvmrc',
      },
    });
    await approveAndComplete(at, USERS.petra);
    const [pullRequest] = await gitea.listPullRequests('till');
    expect(
      await gitea.api(
        'GET',
        `/repos/robot/till/git/commits/${pullRequest?.head.sha}`,
      ),
    ).toMatchObject({
      commit: { verification: { verified: true } },
    });
  });

  it('installs an S3 store', async () => {
    const namespace = NAMESPACES.store;
    expectCompleted(await scaffoldEnvironment(portal.url, namespace, ONLY_S3));
  });

  it('warns about a missing StorageClass in the plan', async () => {
    const claim = {
      metadata: { name: 'data' },
      spec: { storageClassName: 'gp3' },
    };
    const petra = await PortalApi.signIn(portal.url, USERS.petra);
    const { body } = await petra.post(`/clusters/${CLUSTER}/manifests/plan`, {
      namespace: `${PREFIX}-new`,
      manifests: [
        {
          apiVersion: 'apps/v1',
          kind: 'StatefulSet',
          metadata: { name: 'postgres' },
          spec: { volumeClaimTemplates: [claim] },
        },
      ],
    });
    expect(body.objects?.[0].message, JSON.stringify(body)).toContain(
      'no StorageClass gp3',
    );
  });

  it("fails the task with the rule that the platform's values don't meet", async () => {
    const { status, log } = await scaffoldEnvironment(
      portal.url,
      NAMESPACES.stricter,
      { ...ONLY_S3, s3: 'shared' },
    );
    expect(status).toBe('failed');
    expect(log.join('\n')).toMatch(/set the label data-class.*sharedServices/);
  });
});
