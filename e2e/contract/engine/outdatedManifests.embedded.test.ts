import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  gatePipeline,
  gateWorkload,
} from '../../cluster/tests/support/gatePipeline';
import { systemClock } from './backend';
import { openEmbeddedPortal } from './openEmbeddedPortal';
import type { PortalTarget } from './PortalTarget';

const CRD =
  '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/agentworkloads.agent-workloads.io';
const WAIT = { timeout: 30_000 };
const GRACE = { token: 'user:default/grace' };
const COMMAND = 'npx file:./agent-workloads-installer-';

let target: PortalTarget;

const ref = (name: string) => ({
  cluster: 'test',
  namespace: target.namespace,
  name,
});
const read = (name: string) => target.connection.store.readWorkload(ref(name));
const untilPhase = (name: string, phase: string) =>
  expect.poll(async () => (await read(name))?.status?.phase, WAIT).toBe(phase);
const create = (group: string, plural: string, body: object) =>
  target.admin.request({
    method: 'POST',
    path: `/apis/${group}/v1alpha1/namespaces/${target.namespace}/${plural}`,
    body,
  });
const launch = (name: string) => {
  const workload = gateWorkload(name) as AgentWorkload;
  delete workload.spec.approval;
  return create('agent-workloads.io', 'agentworkloads', workload);
};

/** Renames a field of the CRD, and waits until the backend has noticed it. */
async function renameField(from: string, to: string): Promise<void> {
  const { admin, connection } = target;
  const before = connection.store.manifestProblem;
  const crd = JSON.stringify(await admin.request({ path: CRD }));
  const body = JSON.parse(crd.replace(`"${from}":`, `"${to}":`));
  await admin.request({ method: 'PUT', path: CRD, body });
  await expect
    .poll(() => connection.store.manifestProblem, WAIT)
    .not.toBe(before);
}

beforeAll(async () => {
  target = await openEmbeddedPortal({
    argo: { images: {} },
    storeClock: {
      now: systemClock.now,
      schedule: (callback, ms) => systemClock.schedule(callback, ms / 50),
    },
  });
  await create('argoproj.io', 'workflowtemplates', gatePipeline());
}, 120_000);

afterAll(() => target?.stop());

it('only stops runs while a CRD is outdated, and goes on once it is applied', async () => {
  const { api, connection } = target;
  await expect
    .poll(() => connection.store.templates.list(), WAIT)
    .toHaveLength(1);
  for (const name of ['stopped', 'voted']) {
    await launch(name);
    await untilPhase(name, 'Suspended');
  }
  await renameField('doubt', 'other');
  // Every status has this field, and a stop must end the run without it.
  await renameField('argoPhase', 'unknown');
  await launch('late');

  const [gate] = (await read('voted'))?.status?.gates ?? [];
  const vote = () =>
    api.decide(
      ref('voted'),
      gate?.nodeId ?? '',
      { decision: 'claim', evidenceDigest: gate?.evidenceDigest ?? '' },
      { ...GRACE, idempotencyKey: 'grace-claims' },
    );
  await expect(vote()).rejects.toThrow(COMMAND);
  expect(await api.getWorkload(ref('voted'), GRACE)).toMatchObject({
    gates: [{ waitingForMe: true }],
    gateHistory: [{ viewer: { mayDecide: false } }],
    writeProblem: expect.stringContaining(COMMAND),
  });

  await api.stopRun(ref('stopped'), { attempt: 1, strategy: 'Stop' }, GRACE);
  await untilPhase('stopped', 'Failed');
  expect((await api.getWorkload(ref('stopped'), GRACE)).controls).toMatchObject(
    { refusals: { runAgain: expect.stringContaining(COMMAND) } },
  );
  expect((await read('late'))?.status).toBeUndefined();

  await renameField('other', 'doubt');
  await renameField('unknown', 'argoPhase');
  await untilPhase('late', 'Suspended');
  await vote();
  expect((await read('voted'))?.status?.gates?.[0]?.decisions).toHaveLength(1);
}, 120_000);
