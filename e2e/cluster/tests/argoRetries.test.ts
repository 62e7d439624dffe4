import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type {
  GateDossier,
  WorkloadDetail,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, assert, beforeAll, describe, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { hasEnded, signInAll, type People } from '../../Person';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { ROOT } from './support/portalAccount';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER, LAUNCHERS } from './support/portalSettings';
import { until } from './support/until';
import type { Live } from './support/workloads';

const PORT = 25_183;
const WAIT_MS = 180_000;
const SPECS: Record<string, object> = parse(
  readFileSync(join(__dirname, 'fixtures/deploy-workflows.yaml'), 'utf8'),
);
const SAMPLE: object = parse(
  readFileSync(join(ROOT, 'examples/connected/release.yaml'), 'utf8'),
);
const PARAMETERS = [
  { name: 'env', value: 'staging' },
  { name: 'version', value: '1.0.0' },
];
const RELEASE_MANAGERS = {
  approvers: ['group:default/release-managers'],
  requiredApprovals: 2,
};

const team = new ArgoNamespace(`retries-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
let portal: PortalProcess;
let people: People;

interface Run {
  ref: WorkloadRef;
  workflow: string;
  /** What its first gate showed while it waited. */
  dossier: GateDossier;
}

/** Starts a run outside Backstage, and waits until its gate is open. */
async function submit(template: string, ...flags: string[]): Promise<Run> {
  const { client } = people.adam;
  const workflow = await team.argo(
    'submit',
    `--from=workflowtemplate/${template}`,
    '--output=name',
    ...flags,
  );
  const { name } = await until(
    `${workflow} is in the inbox`,
    async () =>
      (await client.listWorkloads({ waitingForMe: true })).items.find(
        ({ external }) => external?.workflowName === workflow,
      ),
    WAIT_MS,
  );
  const ref = { ...place, name };
  const {
    gateHistory: [gate],
  } = await people.adam.until(ref, ({ gateHistory }) =>
    gateHistory.some(({ policy }) => policy !== undefined),
  );
  assert(gate);
  return { ref, workflow, dossier: await client.getGate(ref, gate) };
}

/** Decides at the gate of a run whose deploy doesn't work yet, and waits for its end. */
async function failAfter(decision: 'approve' | 'reject'): Promise<Run> {
  const run = await submit('flaky');
  await people.adam.decide(run.ref, { decision, comment: 'Reviewed' });
  expect((await team.untilCompleted(run.workflow)).status.phase).toBe('Failed');
  await people.adam.until(run.ref, hasEnded);
  return run;
}

/** Repairs the deploy, and retries the run. Returns its workload after the end. */
async function retry(run: Run, ...flags: string[]): Promise<WorkloadDetail> {
  const { workflow, ref } = run;
  await team.kubectl([
    'create',
    'configmap',
    workflow,
    '--from-literal=READY=yes',
  ]);
  await team.argo('retry', workflow, ...flags);
  const { status } = await team.untilCompleted(workflow);
  expect(Object.values<Live>(status.nodes)).toContainEqual(
    expect.objectContaining({ displayName: 'deploy', phase: 'Succeeded' }),
  );
  return people.adam.until(
    ref,
    workload =>
      hasEnded(workload) &&
      Date.parse(workload.startedAt ?? '') >= Date.parse(status.startedAt),
  );
}

const getLastGate = ({ gateHistory, attempt }: WorkloadDetail) =>
  gateHistory.find(gate => gate.attempt === attempt);

async function listDecided({ ref }: Run): Promise<string[]> {
  const { items } = await people.adam.client.listDecidedGates(place);
  return items
    .filter(({ name }) => name === ref.name)
    .map(({ outcome }) => outcome)
    .sort();
}

/** The texts of Adam's notifications that the run's gate was bypassed. */
async function listBypassNotices({ workflow }: Run): Promise<string[]> {
  const response = await people.adam.ask(`/notifications?search=${workflow}`);
  const { notifications }: Live = await response.json();
  return notifications
    .filter(({ payload }: Live) => payload.title.startsWith('Gate bypassed'))
    .map(({ payload }: Live) => payload.description);
}

async function expectReported(run: Run, reason: string): Promise<void> {
  const notices = await until('Adam is notified of the bypass', async () => {
    const found = await listBypassNotices(run);
    return found.length > 0 && found;
  });
  expect(notices).toEqual([expect.stringContaining(reason)]);
}

// Most of the time, a test waits for Argo.
vi.setConfig({ maxConcurrency: 20 });

beforeAll(async () => {
  await team.create();
  await team.add(
    SAMPLE,
    ...Object.entries(SPECS).map(([name, spec]) => ({
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'WorkflowTemplate',
      metadata: { name },
      spec: {
        entrypoint: 'main',
        arguments: { parameters: PARAMETERS },
        ...spec,
      },
    })),
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'limits' },
      data: { deploys: '2' },
    },
  );
  // Argo's documentation gives these to the service account that deletes artifacts.
  await team.kubectl([
    'create',
    'role',
    'artifact-gc',
    '--verb=list,watch,patch',
    '--resource=workflowartifactgctasks,workflowartifactgctasks/status',
  ]);
  await team.kubectl([
    'create',
    'rolebinding',
    'artifact-gc',
    '--role=artifact-gc',
    `--serviceaccount=${team.name}:default`,
  ]);
  await team.connect();
  portal = await PortalProcess.start(KubeApi.asAdmin(), PORT, {
    connectedNamespaces: [
      {
        namespace: team.name,
        owner: 'group:default/platform',
        approvers: ['group:default/approvers'],
        unknownRequester: 'allow',
        templates: [{ name: 'locked', launchers: LAUNCHERS }],
        artifacts: { bucket: team.name, prefix: '' },
        approvalRules: [
          {
            name: 'by-value',
            match: { parameters: { env: { except: ['dev', 'staging'] } } },
            ...RELEASE_MANAGERS,
          },
          {
            name: 'by-step',
            match: { template: 'release', step: 'production' },
            ...RELEASE_MANAGERS,
          },
        ],
      },
    ],
  });
  people = await signInAll(portal.url);
  await people.rita.untilPipeline('locked');
});

afterAll(async () => {
  try {
    // Only a running backend removes the finalizers of launched workloads.
    await team.kubectl([
      'delete',
      'workflows,agentworkloads',
      '--all',
      '--timeout=90s',
    ]);
  } finally {
    await portal?.stop();
    await team.remove();
  }
});

describe.concurrent('a decision that somebody goes around in Argo', () => {
  it('is bypassed by a plain retry that starts the rejected step', async () => {
    const run = await failAfter('reject');
    const workload = await retry(run);
    const reason = 'started deploy although the gate was rejected';
    expect(workload).toMatchObject({ attempt: 2, standing: 'Differs' });
    expect(getLastGate(workload)).toMatchObject({
      state: 'Bypassed',
      reason: expect.stringContaining(reason),
    });
    await expectReported(run, reason);
    expect(await listDecided(run)).toEqual(['Bypassed', 'Rejected']);
  });

  it('is bypassed by a retry with other values', async () => {
    const run = await failAfter('approve');
    const workload = await retry(run, '-p=env=production', '-p=version=9.9.9');
    const reason = 'other values of env and version than were approved';
    expect(workload).toMatchObject({ attempt: 2, standing: 'Differs' });
    expect(getLastGate(workload)).toMatchObject({
      state: 'Bypassed',
      reason: expect.stringContaining(reason),
    });
    await expectReported(run, reason);
    expect(await listDecided(run)).toEqual(['Approved', 'Bypassed']);
  });

  it('still holds for a retry with the same values', async () => {
    const run = await failAfter('approve');
    const workload = await retry(run);
    expect(workload).toMatchObject({ attempt: 2, state: 'Completed' });
    expect(workload.standing).toBeUndefined();
    expect(getLastGate(workload)).toMatchObject({ state: 'Approved' });
    expect(await listDecided(run)).toEqual(['Approved']);
    expect(await listBypassNotices(run)).toEqual([]);
  });

  it('is found in the archive after its workload was deleted', async () => {
    const run = await failAfter('approve');
    const { uid } = await people.adam.client.getWorkload(run.ref);
    await team.kubectl(['delete', 'agentworkload', run.ref.name]);
    // With any -p, Argo drops the template's defaults for the other parameters.
    const workload = await retry(run, '-p=env=production', '-p=version=1.0.0');
    expect(workload.uid).not.toBe(uid);
    expect(workload.standing).toBe('Differs');
    await expectReported(run, 'other values of env than were approved');
    expect(await listDecided(run)).toEqual(['Approved', 'Bypassed']);
  });

  it('is listed and reported after argo resume', async () => {
    const run = await submit('plain');
    await team.argo('resume', run.workflow);
    await expectReported(run, 'outside Backstage');
    expect(await listDecided(run)).toEqual(['Bypassed']);
  });
});

describe.concurrent('what a gate releases', () => {
  it.each([
    {
      what: 'staging',
      template: 'plain',
      steps: [{ arguments: [{ name: 'env', values: ['staging'] }] }],
      rules: [],
    },
    {
      what: 'a spelling that no rule lists',
      template: 'plain',
      flags: ['-p=env=prod'],
      steps: [{ arguments: [{ name: 'env', values: ['prod'] }] }],
      rules: [{ name: 'by-value', reason: 'env is not dev or staging' }],
    },
    {
      what: 'production in the next step',
      template: 'promote',
      steps: [
        {
          name: 'deploy-next',
          arguments: [{ name: 'env', values: ['production'] }],
        },
      ],
      rules: [{ name: 'by-value', uncertain: true }],
    },
    {
      what: 'a value that an approver answers',
      template: 'ask',
      steps: [{ arguments: [{ name: 'env', values: [], isOpen: true }] }],
      rules: [{ name: 'by-value', uncertain: true }],
    },
    {
      what: 'a loop inside a referenced template',
      template: 'borrower',
      steps: [
        {
          name: 'ship',
          steps: [
            {
              name: 'roll-out',
              arguments: [
                { name: 'env', values: ['staging', 'production-eu'] },
              ],
            },
          ],
        },
      ],
      rules: [{ name: 'by-value', uncertain: true }],
    },
    {
      what: "the sample's staging, whose next group has its own gate",
      template: 'release',
      steps: [{ name: 'deploy' }, { name: 'production' }],
      rules: [],
    },
    {
      what: "the sample's inner group, called by another template",
      template: 'hotfix',
      steps: [
        {
          name: 'deploy',
          arguments: [
            { name: 'env', values: ['production'] },
            { name: 'replicas', values: ['12'] },
          ],
        },
      ],
      rules: [{ name: 'by-value' }, { name: 'by-step', uncertain: true }],
    },
  ])(
    'has the values and rules for $what',
    async ({ template, flags = [], steps, rules }) => {
      const { gate, context } = (await submit(template, ...flags)).dossier;
      expect(context?.suspend?.next?.afterApprove).toMatchObject(steps);
      expect(gate.terms.rules ?? []).toMatchObject(rules);
    },
  );
});

describe.concurrent('a waiting gate', () => {
  it('names its locks, behind which a run can be terminated but not stopped', async () => {
    const { dossier } = await submit('locked');
    expect(dossier.context?.locks).toEqual(['orders', 'limits/deploys']);

    const { rita } = people;
    const { name } = await rita.client.launch(
      { ...place, objective: 'A hotfix', pipeline: { name: 'locked' } },
      { idempotencyKey: randomUUID() },
    );
    const ref = { ...place, name };
    await rita.until(ref, ({ message = '' }) => /lock/i.test(message));
    await rita.client.stopRun(ref, { attempt: 1, strategy: 'Stop' });
    const pending = await rita.until(ref, ({ message = '' }) =>
      message.includes("Argo hasn't ended it yet"),
    );
    expect(pending.message).toContain('waits for a lock');
    await rita.client.stopRun(ref, { attempt: 1, strategy: 'Terminate' });
    expect(await rita.until(ref, hasEnded)).toMatchObject({
      standing: 'Stopped',
    });
  });

  it('warns that Argo will delete its plan', async () => {
    const { ref, workflow, dossier } = await submit('short-lived');
    expect(dossier.context).toMatchObject({
      files: [{ text: '1 to destroy\n' }],
      artifactGC: { strategy: 'OnWorkflowDeletion', ttlSeconds: 5 },
    });
    await people.adam.decide(ref, { decision: 'approve' });
    await team.kubectl([
      'wait',
      '--for=delete',
      `workflow/${workflow}`,
      '--timeout=120s',
    ]);
    const { context } = await people.adam.client.getGate(ref, dossier.gate);
    expect(JSON.stringify(context)).not.toContain('1 to destroy');
  });
});
