import { execFile } from 'node:child_process';
import { createHash, generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { rootCertificates } from 'node:tls';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { Gitea } from '../../../packages/change-steps/test/support/Gitea';
import { credentialsOf } from './support/faults/FaultEnvironment';
import { KubeApi } from './support/KubeApi';
import { ROOT } from './support/portalAccount';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER, LAUNCHERS, portalFolder } from './support/portalSettings';
import { getCatalogEntity, runTemplate } from './support/scaffold';
import { teamValues } from './support/teamValues';
import { until } from './support/until';
import {
  type Live,
  nodesOf,
  removeWorkloads,
  untilPhase,
} from './support/workloads';

const PORT = 25_171;
const TIMEOUT_MS = 600_000;
/** Pods reach this machine at the address of their node. */
const HOST = process.env.NODE_IP ?? '10.245.0.1';
const namespace = `scaffolded-changes-${Date.now().toString(36)}`;
const appNamespace = `${namespace}-app`;
const at = { namespace, name: 'upgrade' };
const run = `/workloads/${CLUSTER}/${namespace}/${at.name}`;
const PODS = `/api/v1/namespaces/${namespace}/pods`;

const MODEL_KEY = 'the-real-key-of-the-model';
const CALL_MODEL = `node -e "fetch(process.env.OPENAI_BASE_URL + '/chat/completions', { method: 'POST', headers: { authorization: 'Bearer ' + process.env.OPENAI_API_KEY }, body: JSON.stringify({ model: 'gpt-4o' }) }).then(({ status }) => console.log('The model answered', status))"`;

/**
 * Tries to replace the step's outputs, log and progress file with links to the keys of Argo's sidecar. Then copies what
 * it can see of its pod into the diff, where the test looks for credentials.
 */
const COMMAND = `
  echo 24 > .nvmrc && mv old.txt neü.txt && echo '{{workflow.name}}' > braces.txt
  ${CALL_MODEL}
  for file in /agent/out/untrusted.patch /agent/out/check.json /agent/out/usage.json /var/run/argo/ctr/main/combined /var/run/argo/progress; do
    ln -sf /argo/secret/agent-workloads-s3/secretkey $file 2>/dev/null && echo "planted $file" >> seen-links.txt
  done
  for file in /work/untrusted.patch /work/check.json /work/source.json; do ln -sf /var/run/secrets/kubernetes.io/serviceaccount/token $file; done
  { env; cat /proc/[0-9]*/environ | tr '\\0' '\\n'; } > seen-variables.txt
  cut -d' ' -f2 /proc/mounts > seen-mounts.txt
  # In a Debian image, /var/run links to /run, and the package manager's files would exceed the size limit of a diff.
  find /agent /work /tmp /var /run /argo -type f ! -path '/var/cache/*' ! -path '/var/lib/dpkg/*' ! -name 'seen-*' ! -path '*/objects/*' ! -name '*.pack' ! -name '*.sample' ! -name index ! -name ca.crt -exec cat {} + | tr -cd '\\n -~' > seen-files.txt`;

const admin = KubeApi.asAdmin();
let gitea: Gitea;
let portal: PortalProcess;
let repository: { url: string; clone: string };
let store: Record<string, string>;
let isPullRequestOpen = false;
const appTokens: string[] = [];

/** Gitea's API, except that the answer to the first new pull request never arrives. It also stands in for a model, and issues the tokens of a GitHub App. */
const slowApi = createServer((incoming, outgoing) => {
  const { method, headers, url = '' } = incoming;
  if (headers.authorization === `Bearer ${MODEL_KEY}`) {
    const usage = { prompt_tokens: 1000, completion_tokens: 100 };
    outgoing.end(JSON.stringify({ model: 'gpt-4o', usage }));
    return;
  }
  if (url.endsWith('/installation')) {
    outgoing.end('{"id":1}');
    return;
  }
  if (url.endsWith('/access_tokens')) {
    void json(incoming).then(body => {
      const isReadOnly = (body as Live).permissions?.contents === 'read';
      const token = isReadOnly ? gitea.readToken : gitea.writeToken;
      appTokens.push(isReadOnly ? 'read' : 'write');
      outgoing.end(JSON.stringify({ token }));
    });
    return;
  }
  const forwarded = request(gitea.url + url, { method, headers }, answer => {
    if (method === 'POST' && url.endsWith('/pulls') && !isPullRequestOpen) {
      isPullRequestOpen = true;
      answer.resume();
    } else {
      answer.pipe(outgoing.writeHead(answer.statusCode ?? 502, answer.headers));
    }
  });
  incoming.pipe(forwarded);
});

const script = (name: string, argument: string) =>
  promisify(execFile)('bash', [join(ROOT, 'e2e/cluster', name), argument]);

/** Of the step `change`, as Kubernetes has it: the backend would mask secrets. */
async function readLog({ name }: { name: string }): Promise<string> {
  const { items } = (
    await admin.get(`${PODS}?labelSelector=agent-workloads.io/step=change`)
  ).body;
  const pod = items.find(({ metadata }: Live) =>
    metadata.name.startsWith(name),
  );
  const path = `${PODS}/${pod.metadata.name}/log?container=main`;
  return (await admin.get(path)).body.message;
}

function writeEntity(url: string): string {
  const file = join(portalFolder(), 'components.yaml');
  const location = `url:${url}/src/branch/trunk/`;
  const entity = {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name: 'shop',
      annotations: { 'backstage.io/source-location': location },
    },
    spec: { type: 'service', lifecycle: 'production', owner: 'platform' },
  };
  writeFileSync(file, stringify(entity));
  return file;
}

beforeAll(async () => {
  await script('debian.sh', 'git');
  await script('images.sh', 'change-steps');
  gitea = await Gitea.start({ host: HOST });
  await once(slowApi.listen(0, HOST), 'listening');
  const files = { '.nvmrc': '20\n', 'old.txt': 'Only its name changes.\n' };
  repository = await gitea.createRepository('shop', files, 'trunk');
  store = await credentialsOf(admin, 's3');
  const { agentImage, s3Endpoint, serviceNamespaces } = teamValues();
  const { username } = gitea;
  portal = await PortalProcess.start(admin, PORT, {
    entities: writeEntity(repository.url),
    provisioning: {
      namespaces: [namespace, appNamespace],
      secrets: {
        store,
        app: {
          'private-key': generateKeyPairSync('rsa', { modulusLength: 2048 })
            .privateKey.export({ type: 'pkcs1', format: 'pem' })
            .toString(),
        },
        model: { api_key: MODEL_KEY },
        read: { username, token: gitea.readToken },
        write: { username, token: gitea.writeToken },
      },
      sharedServices: [
        {
          cluster: CLUSTER,
          values: {
            agentImage,
            s3Endpoint,
            serviceNamespaces,
            changeImage: 'agent-workloads/change-steps:dev',
            secrets: { s3: 'config:store' },
          },
        },
      ],
    },
  });
}, TIMEOUT_MS);

afterAll(async () => {
  if (portal?.alive)
    await removeWorkloads(admin, [
      ...[at.name, 'fails', 'stopped'].map(name => ({ namespace, name })),
      { namespace: appNamespace, name: 'nothing' },
    ]);
  await portal?.stop();
  for (const name of [namespace, appNamespace])
    await admin.delete(`/api/v1/namespaces/${name}`);
  slowApi.close().closeAllConnections();
  await gitea?.stop();
}, 120_000);

it(
  'opens one pull request with the approved diff, although its pod is killed, and the command sees no credential',
  async () => {
    const { port } = slowApi.address() as AddressInfo;
    const task = await runTemplate(
      portal.url,
      USERS.petra,
      'pipeline-environment',
      {
        title: 'Changes',
        owner: 'group:default/platform',
        launchers: LAUNCHERS,
        cluster: CLUSTER,
        namespace,
        delivery: 'apply',
        pipeline: 'change-component',
        s3: 'shared',
        litellm: 'bring',
        litellmUrl: `http://${HOST}:${port}`,
        litellmSecret: 'config:model',
        commitAuthorEmail: 'robot@example.com',
        signCommits: true,
        gitProvider: 'gitea',
        gitApiUrl: `http://${HOST}:${port}/api/v1`,
        allowedRepositories: `${gitea.url}/${gitea.username}`,
        gitReadSecret: 'config:read',
        gitWriteSecret: 'config:write',
        serviceCidrs: [`${HOST}/32`],
      },
    );
    expect(task.status, task.log.join('\n')).toBe('completed');

    const key = join(repository.clone, '.git/key');
    await promisify(execFile)('ssh-keygen', [
      '-t',
      'ed25519',
      '-N',
      '',
      '-f',
      key,
    ]);
    await gitea.addSigningKey(key);
    const create = (kind: string, name: string, content: object) =>
      admin.post(`/api/v1/namespaces/${namespace}/${kind}`, {
        metadata: { name },
        ...content,
      });
    await create('secrets', 'agent-workloads-git-signing', {
      stringData: { 'ssh-privatekey': readFileSync(key, 'utf8') },
    });
    // More than a variable can hold.
    await create('configmaps', 'agent-workloads-ca', {
      data: { 'ca.crt': rootCertificates.join('\n') },
    });

    const rita = await PortalApi.signIn(portal.url, USERS.rita);
    await until(
      'the backend knows the pipeline and the component',
      async () => {
        const { items } = (await rita.get('/pipelines')).body;
        return (
          items.length > 0 &&
          getCatalogEntity(portal.url, USERS.rita, 'component/default/shop')
        );
      },
    );
    const launched = await rita.post('/workloads', {
      cluster: CLUSTER,
      ...at,
      objective: 'Upgrade to {{Node.js}} 24',
      pipeline: { name: 'change-component' },
      parameters: {
        component: 'component:default/shop',
        command: COMMAND,
        check: 'grep 24 .nvmrc',
      },
    });
    expect(launched.status, JSON.stringify(launched.body)).toBe(201);
    const [gate] = (await untilPhase(admin, at, 'Suspended', TIMEOUT_MS)).status
      .gates;

    // Adam is the default approver, but Petra's group owns the component.
    const adam = await PortalApi.signIn(portal.url, USERS.adam);
    const petra = await PortalApi.signIn(portal.url, USERS.petra);
    const [shown] = (await petra.get(run)).body.gateHistory;
    const refused = await adam.post(
      `${run}/gates/${shown.nodeId}/decisions`,
      { decision: 'approve', evidenceDigest: shown.evidenceDigest },
      { 'idempotency-key': 'not-the-owner' },
    );
    expect(refused.status, JSON.stringify(refused.body)).toBe(404);
    const proposal = await petra.get(
      `${run}/attempts/1/proposals/${gate.proposalDigest}`,
    );
    const { baseCommit, patchSha256 } = proposal.body.actions[0].parameters;
    const { nodeId } = (
      await petra.get(`${run}/attempts/1/artifacts`)
    ).body.items.find(({ file }: Live) => file === 'change.diff');
    const { bytes: diff } = await petra.download(
      `${run}/attempts/1/nodes/${nodeId}/artifacts/evidence?file=change.diff`,
    );
    expect(createHash('sha256').update(diff).digest('hex')).toBe(patchSha256);
    const seen = diff.toString();
    expect(seen).toContain('+{{workflow.name}}');
    expect(seen).toContain('+AGENT_DIR=/agent');
    expect(seen).toMatch(/^\+\/agent\/in$/m);
    expect(seen).toContain('"entityRef"');
    expect(seen).not.toMatch(
      /^\+(planted |\/\S*(secret|serviceaccount|argo))/m,
    );
    const log = await readLog(at);
    expect(log).toContain('The model answered 200');
    for (const token of [gitea.readToken, gitea.writeToken]) {
      expect(seen).not.toContain(token);
      expect(seen).not.toContain(btoa(`${gitea.username}:${token}`));
    }
    for (const secret of [
      store.secretkey,
      MODEL_KEY,
      'eyJhbGci',
      'PRIVATE KEY',
    ])
      expect(seen + log).not.toContain(secret);
    expect((await petra.decide(at, 'approve', 'Yes')).status).toBe(201);

    await until('Gitea has it', async () => isPullRequestOpen, TIMEOUT_MS);
    const [pod] = (
      await admin.get(
        `${PODS}?labelSelector=agent-workloads.io/step=pull-request`,
      )
    ).body.items;
    // If a pod disappears within 10 s of its start, Argo creates it again for the same try, instead of retrying the step.
    await until(
      'Argo would count the pod as lost',
      async () =>
        Date.now() - Date.parse(pod.metadata.creationTimestamp) > 11_000,
    );
    // It does that too if the pod is gone before Argo's executor has reported, so the pod keeps its grace period.
    await admin.delete(`${PODS}/${pod.metadata.name}`);
    await untilPhase(admin, at, 'Completed', TIMEOUT_MS);
    expect(
      (await nodesOf(admin, at)).map(({ displayName }) => displayName),
    ).toContain('pull-request(1)');

    const pullRequests = await gitea.listPullRequests('shop');
    expect(pullRequests).toMatchObject([
      { title: 'Upgrade to {{Node.js}} 24', base: { ref: 'trunk' } },
    ]);
    const git = (...args: string[]) => gitea.git(repository.clone, ...args);
    const patch = join(repository.clone, '.git/approved.diff');
    writeFileSync(patch, diff);
    await git('apply', '--cached', patch);
    await git('fetch', 'origin', pullRequests[0]?.head.ref ?? '');
    expect(await git('rev-parse', 'FETCH_HEAD^')).toBe(baseCommit);
    expect(await git('rev-parse', 'FETCH_HEAD^{tree}')).toBe(
      await git('write-tree'),
    );
    expect(
      await gitea.api(
        'GET',
        `/repos/robot/shop/git/commits/${pullRequests[0]?.head.sha}`,
      ),
    ).toMatchObject({ commit: { verification: { verified: true } } });
  },
  TIMEOUT_MS,
);

it.each([
  ['fails', 'exit 3'],
  ['stopped', 'sleep 600'],
])(
  'reports the cost and the log of a command that ends early: %s',
  async (name, end) => {
    const ref = { namespace, name };
    const path = `/workloads/${CLUSTER}/${namespace}/${name}`;
    const rita = await PortalApi.signIn(portal.url, USERS.rita);
    await rita.post('/workloads', {
      cluster: CLUSTER,
      ...ref,
      objective: name,
      pipeline: { name: 'change-component' },
      parameters: {
        component: 'component:default/shop',
        command: `${CALL_MODEL}\n${end}`,
      },
    });
    if (name === 'stopped') {
      await until(
        'the command has called the model',
        async () => /answered/.test(await readLog(ref).catch(() => '')),
        TIMEOUT_MS,
      );
      await rita.post(`${path}/stop`, { attempt: 1, strategy: 'Stop' });
    }
    const { status } = await untilPhase(admin, ref, 'Failed', TIMEOUT_MS);
    expect(status.message).toMatch(/failed with exit code 3|Stopped by/);
    await until(
      'the run shows its cost',
      async () => (await rita.get(path)).body.usage?.costUsd > 0,
    );
    const { outputs } = (await nodesOf(admin, ref)).find(
      ({ displayName }) => displayName === 'change(0)',
    ) as Live;
    expect(
      outputs.artifacts.map(({ name: artifact }: Live) => artifact),
    ).toContain('main-logs');
    expect(await readLog(ref)).toContain('The model answered 200');
  },
  TIMEOUT_MS,
);

it(
  "checks out with a GitHub App's read-only token, and completes without a diff",
  async () => {
    const { port } = slowApi.address() as AddressInfo;
    const task = await runTemplate(
      portal.url,
      USERS.petra,
      'pipeline-environment',
      {
        title: 'App',
        owner: 'group:default/platform',
        launchers: LAUNCHERS,
        delivery: 'apply',
        cluster: CLUSTER,
        namespace: appNamespace,
        pipeline: 'change-component',
        s3: 'shared',
        litellm: 'none',

        gitProvider: 'github',
        githubAppId: '7',
        gitWriteSecret: 'config:app',
        gitApiUrl: `http://${HOST}:${port}/api/v1`,
        allowedRepositories: `${gitea.url}/${gitea.username}`,
        serviceCidrs: [`${HOST}/32`],
      },
    );
    expect(task.status, task.log.join('\n')).toBe('completed');
    const ref = { namespace: appNamespace, name: 'nothing' };
    const rita = await PortalApi.signIn(portal.url, USERS.rita);
    await until('the backend knows the pipeline', async () => {
      const { status } = await rita.post('/workloads', {
        cluster: CLUSTER,
        ...ref,
        objective: 'Nothing',
        pipeline: { name: 'change-component' },
        parameters: { component: 'component:default/shop', command: 'true' },
      });
      return status === 201;
    });
    await untilPhase(admin, ref, 'Completed', 180_000);
    expect(appTokens.sort()).toEqual(['read', 'write']);
  },
  TIMEOUT_MS,
);
