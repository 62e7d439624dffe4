import {
  afterAll,
  beforeAll,
  describe,
  expect,
  it,
  onTestFinished,
} from 'vitest';
import type { EnvironmentTrial } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { credentialsOf } from './support/faults/FaultEnvironment';
import { report } from './support/faults/report';
import { KubeApi } from './support/KubeApi';
import { kubectl } from './support/kubectl';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { runTemplate } from './support/scaffold';
import {
  removeEnvironment,
  scaffoldEnvironment,
} from './support/scaffoldedEnvironment';
import { teamValues } from './support/teamValues';
import { until } from './support/until';
import { untilPhase, untilWorkload } from './support/workloads';

const PORT = 25_173;
const timeout = 420_000;
const namespace = `scaffolded-trial-${Date.now().toString(36)}`;
const TRIAL = `/environments/${CLUSTER}/${namespace}/trial`;
const POLICIES = `/apis/networking.k8s.io/v1/namespaces/${namespace}/networkpolicies`;
const CORE = `/api/v1/namespaces/${namespace}`;

const admin = KubeApi.asAdmin();
let portal: PortalProcess;
let petra: PortalApi;

beforeAll(async () => {
  const { agentImage, s3Endpoint, litellmUrl, serviceNamespaces } =
    teamValues();
  const secrets = { s3: 'config:s3', litellm: 'config:litellm' };
  portal = await PortalProcess.start(admin, PORT, {
    provisioning: {
      namespaces: ['scaffolded-*'],
      secrets: {
        s3: await credentialsOf(admin, 's3'),
        litellm: await credentialsOf(admin, 'litellm'),
      },
      sharedServices: [
        {
          cluster: CLUSTER,
          values: {
            agentImage,
            s3Endpoint,
            litellmUrl,
            serviceNamespaces,
            secrets,
          },
        },
      ],
    },
  });
  petra = await PortalApi.signIn(portal.url, USERS.petra);
}, timeout);

afterAll(async () => {
  if (portal?.alive) await removeEnvironment(portal.url, namespace);
  await portal?.stop();
}, timeout);

const untilTrialEnds = (): Promise<EnvironmentTrial> =>
  until(
    'the trial run has ended',
    async () => {
      const { body } = await petra.get(TRIAL);
      return body.state !== 'Running' && body;
    },
    timeout,
  );

/** Selects "Test this environment", and returns the reasons of the failed checks. */
async function listFailures() {
  const since = Date.now();
  expect(await petra.post(TRIAL, {})).toMatchObject({ status: 200 });
  const { checks } = await untilTrialEnds();
  const reasons = checks.flatMap(({ reason }) => reason ?? []);
  report('trial', { ms: Date.now() - since, reasons: reasons.join(' | ') });
  return reasons;
}

/** Changes an object until the test ends. */
async function patch(path: string, change: object) {
  const { spec, data } = (await admin.get(path)).body;
  expect((await admin.patch(path, change)).status).toBe(200);
  onTestFinished(async () => {
    await admin.patch(path, { spec, data });
  });
}

async function launch(name: string) {
  const rita = await PortalApi.signIn(portal.url, USERS.rita);
  const request = {
    cluster: CLUSTER,
    namespace,
    name,
    objective: 'Say hello',
    pipeline: { name: 'hello' },
  };
  await until(
    'the pipeline is launched',
    async () => (await rita.post('/workloads', request)).status === 201,
  );
  return { namespace, name };
}

describe('a new environment', { timeout }, () => {
  it('ends its task with a trial run, which shows that it is isolated', async () => {
    const task = await scaffoldEnvironment(portal.url, namespace, {
      pipeline: 'none',
      s3: 'shared',
      postgres: 'none',
      browserless: 'none',
    });
    expect(task.status, task.log.join('\n')).toBe('completed');
    const [text] = task.output.text as Array<{ content: string }>;
    expect(text?.content).toMatch(/^\*\*The trial run passed/);
    expect(text?.content).toContain(
      'Passed: Steps without internet access are isolated',
    );
    expect(JSON.stringify((await petra.get('/setup')).body)).toContain(
      `${namespace}: The API server's addresses were discovered`,
    );
  });

  it('auto-approves an own agent that has a model and no internet access', async () => {
    const proposal = {
      confidence: 0.99,
      actions: [{ id: 'a', title: 'Say hello', destructive: false }],
    };
    const task = await runTemplate(portal.url, USERS.petra, 'new-pipeline', {
      cluster: CLUSTER,
      namespace,
      name: 'hello',
      title: 'Hello',
      owner: 'group:default/market-research',
      propose: {
        image: 'agent-workloads/busybox:1',
        command: `echo '${JSON.stringify(
          proposal,
        )}' > "$AGENT_DIR/out/proposal.json"`,
        model: true,
      },
      act: { command: 'true' },
      mode: 'PolicyThenManual',
      approvers: ['group:default/approvers'],
      requiredApprovals: 1,
      delivery: 'apply',
    });
    expect(task.status, task.log.join('\n')).toBe('completed');
    await untilPhase(admin, await launch('isolated'), 'Completed');
  });

  it('keeps the admins of its namespace from changing a trial run', async () => {
    const inNamespace = (command: string) =>
      kubectl(['-n', namespace, ...command.split(' ')]);
    await inNamespace(
      'create rolebinding team --clusterrole=admin --user=team',
    );
    await petra.post(TRIAL, {});
    const pod = await until(
      'the listener runs',
      async () => {
        const { output } = await inNamespace(
          'get pods -o name -l agent-workloads.io/trial=listener --field-selector status.phase=Running',
        );
        return output.trim() || undefined;
      },
      timeout,
    );
    for (const command of [
      'annotate workflowtemplate agent-workloads-trial a=b',
      'annotate workflows -l agent-workloads.io/job-id=trial a=b',
      `annotate ${pod} a=b`,
      `exec ${pod} -c main -- node -v`,
    ])
      expect((await inNamespace(`--as=team ${command}`)).output).toContain(
        'reserved for the trial run',
      );
    const unlabel = await inNamespace(
      `--as=team label namespace ${namespace} agent-workloads.io/require-trial-`,
    );
    expect(unlabel.output).toContain('Forbidden');
  });
});

describe('the trial run names', { timeout }, () => {
  it('a wrong model key and rules that let everything pass, after which the gate asks people', async () => {
    await patch(`${CORE}/secrets/agent-workloads-litellm`, {
      stringData: { api_key: 'sk-wrong' },
    });
    await patch(`${POLICIES}/names`, { spec: { egress: [{}] } });
    const [failures, { status }] = await Promise.all([
      listFailures(),
      untilWorkload(admin, await launch('open'), 'has a verdict', workload =>
        Boolean(workload.status?.gates?.[0]?.policy),
      ),
    ]);
    expect(failures).toEqual([
      expect.stringContaining('api_key in the Secret agent-workloads-litellm'),
      expect.stringContaining('Turn on NetworkPolicy enforcement'),
    ]);
    expect(status.gates[0].policy).toMatchObject({
      verdict: 'review',
      reasons: [
        { code: 'model-reads-internet' },
        { message: expect.stringContaining('NetworkPolicy names is open') },
      ],
    });
  });

  it('blocked DNS', async () => {
    await patch(`${POLICIES}/names`, { spec: { egress: [] } });
    expect(await listFailures()).toEqual([
      expect.stringMatching(/DNS.*dnsPeers/),
    ]);
  });

  it('an API server that the rules no longer cover', async () => {
    await patch(`${POLICIES}/runs-to-api-server`, { spec: { egress: [] } });
    expect(await listFailures()).toEqual([
      expect.stringMatching(/API server.*apiServerCidrs/),
    ]);
  });

  it('a missing bucket', async () => {
    await patch(`${CORE}/configmaps/agent-workloads-environment`, {
      data: { bucket: 'no-such-bucket' },
    });
    expect(await listFailures()).toEqual([
      expect.stringContaining('Check that the bucket exists'),
    ]);
  });

  it('a missing key in the Secret for S3', async () => {
    await patch(`${CORE}/secrets/agent-workloads-s3`, {
      data: { secretkey: null },
    });
    expect(await listFailures()).toEqual([
      expect.stringContaining('no key secretkey'),
    ]);
  });

  it("Argo's controller, if none takes the Workflow", async () => {
    const label = 'workflows.argoproj.io/controller-instanceid=other';
    await kubectl([
      '-n',
      namespace,
      'label',
      'workflowtemplate/agent-workloads-trial',
      label,
    ]);
    expect(await listFailures()).toEqual([
      expect.stringMatching(/Argo's controller.*instanceID/),
    ]);
  });
});
