import type { DecisionRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import type { JsonObject } from '@backstage/types';
import request from 'supertest';
import type {
  ArgoNode,
  Workflow,
  ArgoWorkflowSpec,
} from '../../../core/domain/argo/types';
import type { Connection } from '../../../core/domain/pipeline/connected/Connection';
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

const toTemplate = (name: string) => (name === 'approve' ? 'gate' : 'step');

const isActive = (phase: string) => phase === 'Pending' || phase === 'Running';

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
  /** Empty for a launch with kubectl. */
  launcher = 'ada',
  config = {} as JsonObject,
} = {}) {
  const api = await startApi({
    config,
    policy: {
      engine: 'test',
      evaluate: async () => ({ verdict: 'allow', reasons: [] }),
    },
  });
  const { store } = api;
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
    method: 'get' | 'post' | 'patch',
    url: string,
    body?: object,
    by = 'ada',
  ) =>
    request(api.server)
      [method](`/api/agent-workloads${url}`)
      .set('Authorization', mockCredentials.user.header(`user:default/${by}`))
      .set('Idempotency-Key', `request-${(calls += 1)}`)
      .send(body);
  const context = { api, call, template, tasks };
  const job = await launchJob(context, {
    name: 'job',
    parameters: { env },
    by: launcher,
    isSeenByArgo,
  });
  return {
    ...api,
    ...job,
    template,
    connect,
    call,
    launch: (name: string, parameters: Record<string, string>, isSeen = true) =>
      launchJob(context, { name, parameters, by: 'ada', isSeenByArgo: isSeen }),
    /** For a workload that exists already. */
    follow: (name: string) => launchJob(context, { name, isSeenByArgo: true }),
    async removeUser(name: string) {
      const user = await api.catalog.getEntityByRef(`user:default/${name}`);
      if (user) user.metadata.name = `${name}-has-left`;
    },
  };
}

async function launchJob(
  {
    api,
    call,
    template,
    tasks,
  }: {
    api: Awaited<ReturnType<typeof startApi>>;
    call(
      method: 'get' | 'post' | 'patch',
      url: string,
      body?: object,
      by?: string,
    ): request.Test;
    template: { spec: ArgoWorkflowSpec };
    tasks: string[];
  },
  options: {
    name: string;
    parameters?: object;
    by?: string;
    isSeenByArgo: boolean;
  },
) {
  const { store, clock } = api;
  const KEY = { namespace: 'demo', name: options.name };
  const PATH = `/workloads/embedded/demo/${options.name}`;
  const status = () => store.workloads.get(KEY)?.status ?? {};
  const workflow = () =>
    store.workflows.get({
      ...KEY,
      name: status().argoWorkflow?.name ?? `${options.name}-1`,
    }) as Workflow;
  const settle = async () => {
    for (let turn = 0; turn < 5; turn += 1)
      await reconcile(api.ports, KEY, new AbortController().signal);
  };
  const now = () => clock.now().toISOString().replace(/\.\d+/, '');

  /** Changes the Workflow as Argo or its CLI would, a minute later. */
  async function argo(change: (next: Required<Workflow>) => void) {
    await clock.advance(60_000);
    const next = structuredClone({ status: {}, ...workflow() });
    const parameters = new Map(
      [template.spec, next.spec]
        .flatMap(spec => spec.arguments?.parameters ?? [])
        .map(parameter => [parameter.name, parameter]),
    );
    next.status.storedWorkflowTemplateSpec ??= {
      ...template.spec,
      arguments: { parameters: [...parameters.values()] },
    };
    next.status.phase ||= 'Running';
    next.status.startedAt ??= now();
    change(next);
    store.put(next);
    await settle();
  }

  /** Adds the nodes of these tasks, and ends the run unless one still runs. */
  const run = (phases: Record<string, ArgoNode['phase']>) =>
    argo(({ status: own, metadata: { name: ROOT } }) => {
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
        const hasRun =
          type === 'Pod' && !['Omitted', 'Pending'].includes(phase);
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
          ...(!isActive(phase) && { finishedAt: now() }),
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
      if (Object.values(phases).some(isActive)) return;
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
    parameters: options.parameters,
  };
  if (options.by)
    await call('post', '/workloads', launch, options.by).expect(201);
  else if (options.parameters)
    await store.createWorkload(
      {
        metadata: KEY,
        spec: {
          objective: 'Deploy',
          owner: 'group:default/platform',
          orchestration: {
            workflowTemplateRef: { name: 'deploy' },
            parameters: { ...options.parameters },
          },
        },
      },
      { dryRun: false },
    );
  await settle();
  if (options.isSeenByArgo) await argo(() => {});
  const waiting = () =>
    status().gates?.find(({ state }) => state === 'Waiting');
  return {
    status,
    workflow,
    settle,
    argo,
    run,
    waiting,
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
