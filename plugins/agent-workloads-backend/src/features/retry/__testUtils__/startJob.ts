import type { DecisionRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import type { ArgoNode, Connection, Workflow } from '../../../core';
import type { ArgoWorkflowSpec } from '../../../core/domain/argo/types';
import { reconcile } from '../../../core/reconciler/reconcile';
import { startApi } from '../../../core/wiring/__testUtils__/startApi';
import { aTemplate } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';

export const RISK = 'group:default/risk';
export const START_RULE = {
  name: 'production',
  beforeStart: true,
  match: { template: ['deploy'], parameters: { env: ['production'] } },
  approvers: [RISK],
  requiredApprovals: 1,
};

const KEY = { namespace: 'demo', name: 'job' };
const PATH = '/workloads/embedded/demo/job';
const ROOT = 'job-1';

const cleanups: Array<() => unknown> = [];
export const stopBackends = () =>
  Promise.all(cleanups.splice(0).map(cleanup => cleanup()));

/** Ada launches a DAG whose tasks follow each other. The one named `approve` is a gate. Grace is in risk. */
export async function startJob({
  connection = {} as Partial<Connection>,
  spec = {} as ArgoWorkflowSpec,
  tasks = ['build', 'deploy', 'verify'],
  env = 'production',
  isSeenByArgo = true,
} = {}) {
  const api = await startApi({
    policy: {
      engine: 'test',
      evaluate: async () => ({ verdict: 'allow', reasons: [] }),
    },
  });
  const { store, clock } = api;
  cleanups.push(api.stop);
  const connect = (changes: Partial<Connection>) =>
    store.connections.set(
      'demo',
      aConnectedNamespace({
        approvers: [RISK],
        templates: [{ name: 'deploy', parameters: ['*'] }],
        artifacts: { bucket: 'argo', prefix: '' },
        ...changes,
      }),
    );
  connect(connection);
  const toTemplate = (name: string) => (name === 'approve' ? 'gate' : 'step');
  const template = store.put({
    ...aTemplate({ metadata: { name: 'deploy' } }),
    spec: {
      entrypoint: 'main',
      arguments: { parameters: [{ name: 'env', value: 'staging' }] },
      templates: [
        {
          name: 'main',
          inputs: { parameters: [{ name: 'region', default: 'eu' }] },
          dag: {
            tasks: tasks.map((name, index) => ({
              name,
              template: toTemplate(name),
              depends: tasks[index - 1],
            })),
          },
        },
        { name: 'step', container: { image: 'busybox' } },
        { name: 'gate', suspend: {} },
      ],
      ...spec,
    },
  });

  let calls = 0;
  const call = (
    method: 'get' | 'post',
    url: string,
    body?: object,
    by = 'ada',
  ) =>
    request(api.server)
      [method](`/api/agent-workloads${url}`)
      .set('Authorization', mockCredentials.user.header(`user:default/${by}`))
      .set('Idempotency-Key', `request-${(calls += 1)}`)
      .send(body);
  const status = () => store.workloads.get(KEY)?.status ?? {};
  const workflow = () =>
    store.workflows.get({ ...KEY, name: ROOT }) as Workflow;
  const settle = async () => {
    for (let turn = 0; turn < 5; turn += 1)
      await reconcile(api.ports, KEY, new AbortController().signal);
  };
  const now = () => clock.now().toISOString().replace(/\.\d+/, '');

  /** Changes the Workflow as Argo or its CLI would, a minute later. */
  async function argo(change: (next: Required<Workflow>) => void) {
    await clock.advance(60_000);
    const next = structuredClone({ status: {}, ...workflow() });
    const parameters = next.spec.arguments?.parameters?.length
      ? next.spec.arguments
      : template.spec.arguments;
    next.status.storedWorkflowTemplateSpec ??= {
      ...template.spec,
      arguments: parameters,
    };
    next.status.phase ||= 'Running';
    next.status.startedAt ??= now();
    change(next);
    store.put(next);
    await settle();
  }

  /** Adds the nodes of these tasks, and ends the run unless one still runs. */
  const run = (phases: Record<string, ArgoNode['phase']>) =>
    argo(({ status: own }) => {
      const nodes = (own.nodes ??= {});
      const root = (nodes[ROOT] ??= {
        id: ROOT,
        name: ROOT,
        displayName: ROOT,
        type: 'DAG',
        phase: 'Running',
        templateName: 'main',
        startedAt: now(),
        inputs: {
          parameters: [{ name: 'region', default: 'eu', value: 'eu' }],
        },
      });
      for (const [task, phase] of Object.entries(phases)) {
        const id = `${ROOT}-${task}`;
        const parent =
          nodes[`${ROOT}-${tasks[tasks.indexOf(task) - 1]}`] ?? root;
        const type = task === 'approve' ? 'Suspend' : 'Pod';
        const hasRun = type === 'Pod' && phase !== 'Omitted';
        parent.children = [...(parent.children ?? []), id];
        nodes[id] = {
          id,
          name: `${ROOT}.${task}`,
          displayName: task,
          type: phase === 'Omitted' ? 'Skipped' : type,
          phase,
          templateName: toTemplate(task),
          boundaryID: ROOT,
          startedAt: now(),
          ...(phase !== 'Running' && { finishedAt: now() }),
          ...(hasRun && {
            hostNodeName: 'node',
            outputs: {
              artifacts: [
                { name: 'main-logs', s3: { key: `${ROOT}/${task}/main.log` } },
                {
                  name: 'out',
                  archive: { none: {} },
                  s3: { key: `${ROOT}/${task}/out.txt` },
                },
              ],
            },
          }),
        };
        if (!hasRun) continue;
        for (const file of ['main.log', 'out.txt'])
          api.artifactStore.put(
            'argo',
            `${ROOT}/${task}/${file}`,
            `${task}: ${phase}\n`,
          );
        store.stepPods.push({
          namespace: 'demo',
          name: task,
          uid: task,
          nodeId: id,
          hasEnded: true,
        });
      }
      if (Object.values(phases).includes('Running')) return;
      const phase = Object.values(phases).includes('Failed')
        ? 'Failed'
        : 'Succeeded';
      for (const ended of [root, own])
        Object.assign(ended, { phase, finishedAt: now() });
    });

  const launch = {
    cluster: 'embedded',
    ...KEY,
    objective: 'Deploy',
    pipeline: { name: 'deploy' },
    parameters: { env },
  };
  await call('post', '/workloads', launch).expect(201);
  await settle();
  if (isSeenByArgo) await argo(() => {});
  const waiting = () =>
    status().gates?.find(({ state }) => state === 'Waiting');
  return {
    ...api,
    template,
    connect,
    status,
    workflow,
    settle,
    argo,
    run,
    waiting,
    call,
    get: (path = '', by?: string) => call('get', PATH + path, undefined, by),
    post: (path: string, body: object, by?: string) =>
      call('post', PATH + path, body, by),
    async decide(decision: DecisionRequest['decision'], by = 'grace') {
      const { nodeId, evidenceDigest, revision } = waiting() ?? {};
      const body = {
        decision,
        evidenceDigest: revision?.decisionDigest ?? evidenceDigest,
        comment: 'Checked',
      };
      const response = await call(
        'post',
        `${PATH}/gates/${nodeId}/decisions`,
        body,
        by,
      );
      await settle();
      return response.status;
    },
  };
}
