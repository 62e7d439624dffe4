import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode, Workflow } from '../../argo/types';
import { formatResolution } from '../../gate/resolution';
import { buildShutdownPatch, stopWorkflow } from '../../../kube/stopWorkflow';
import { buildStartGateNode } from './startGateNode';
import {
  isAwaitingStart,
  isHeldBeforeStart,
  type StartOutcome,
} from './suspension';

const AT = '2027-01-01T12:00:00Z';
// The real messages, because a start gate's outcome is read from their first word.
const outcomeOf = (state: 'Approved' | 'Rejected') => ({
  at: AT,
  message: formatResolution({ state, by: ['grace'] }),
});
const APPROVED = outcomeOf('Approved');
const REJECTED = outcomeOf('Rejected');
const RESUMED = { suspend: undefined };
const TERMINATED = { shutdown: 'Terminate' } as const;

interface Change {
  spec?: Workflow['spec'];
  status?: Workflow['status'];
  outcome?: StartOutcome;
  /** A node besides the one that the retry kept. */
  node?: Partial<ArgoNode>;
  suspension?: object;
}

function aRetry({ spec, status, outcome, node, suspension }: Change): Workflow {
  const kept = { id: 'kept', name: 'kept', type: 'Pod', phase: 'Succeeded' };
  const terms = {
    suspension: suspension ?? { at: AT, retry: { keptSteps: 1 } },
  };
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: {
      name: 'run',
      uid: 'run',
      namespace: 'demo',
      creationTimestamp: AT,
      resourceVersion: '7',
      annotations: {
        [ANNOTATIONS.terms]: JSON.stringify(terms),
        ...(outcome && { [ANNOTATIONS.startOutcome]: JSON.stringify(outcome) }),
      },
    },
    spec: { suspend: true, ...spec },
    status: {
      phase: 'Running',
      storedWorkflowTemplateSpec: {},
      nodes: {
        kept,
        ...(node && {
          other: {
            id: 'other',
            name: 'other',
            type: 'Pod',
            phase: 'Failed',
            ...node,
          },
        }),
      },
      ...status,
    },
  } as Workflow;
}

it.each<[string, Change, 'waits' | 'held' | 'started', ArgoNode['phase']]>([
  ['that waits', {}, 'waits', 'Running'],
  [
    "that Argo hasn't seen",
    { status: { phase: undefined } },
    'waits',
    'Pending',
  ],
  [
    'that Argo has postponed',
    { status: { storedWorkflowTemplateSpec: undefined } },
    'waits',
    'Pending',
  ],
  ['with a step that never had a pod', { node: {} }, 'waits', 'Running'],
  [
    'with a running group',
    { node: { type: 'DAG', phase: 'Running' } },
    'waits',
    'Running',
  ],
  [
    'that was rejected',
    { outcome: REJECTED, spec: TERMINATED },
    'held',
    'Failed',
  ],
  ['that was stopped', { outcome: {}, spec: TERMINATED }, 'held', 'Failed'],
  [
    'that was approved, and then paused',
    { outcome: APPROVED },
    'started',
    'Succeeded',
  ],
  [
    'that was approved, and then terminated',
    { outcome: APPROVED, spec: TERMINATED },
    'started',
    'Succeeded',
  ],
  [
    'that needed no approval, and was paused',
    { outcome: { at: AT } },
    'started',
    'Succeeded',
  ],
  ['that was resumed', { spec: RESUMED }, 'started', 'Succeeded'],
  [
    'that was resumed only to be terminated',
    { spec: { ...RESUMED, ...TERMINATED } },
    'started',
    'Failed',
  ],
  [
    'that was terminated after a step',
    { spec: { ...RESUMED, ...TERMINATED }, node: { phase: 'Succeeded' } },
    'started',
    'Succeeded',
  ],
  [
    'with a pending pod',
    { node: { phase: 'Pending' } },
    'started',
    'Succeeded',
  ],
  [
    'with a running request',
    { node: { type: 'HTTP', phase: 'Running' } },
    'started',
    'Succeeded',
  ],
  [
    'with a pod that had a host',
    { node: { hostNodeName: 'node' } },
    'started',
    'Succeeded',
  ],
  [
    'with a pod that exited',
    { node: { outputs: { exitCode: '1' } } },
    'started',
    'Succeeded',
  ],
  [
    'that kept no step, and has one',
    { suspension: { at: AT } },
    'started',
    'Succeeded',
  ],
  [
    "that the backend didn't suspend",
    { suspension: {}, status: { nodes: {} } },
    'started',
    'Succeeded',
  ],
])('reads a run %s', (_, change, state, phase) => {
  const workflow = aRetry(change);
  const nodes = workflow.status?.nodes ?? {};
  expect({
    waits: isAwaitingStart(workflow),
    isHeld: isHeldBeforeStart(workflow),
    phase: buildStartGateNode(workflow, nodes, { attempt: 2, at: AT }).phase,
  }).toEqual({ waits: state === 'waits', isHeld: state !== 'started', phase });
});

it("gives a start gate the run's values, and the entrypoint's defaults", () => {
  const region = {
    name: 'region',
    valueFrom: { configMapKeyRef: { name: 'settings', key: 'region' } },
  };
  const inputs = {
    parameters: [
      { name: 'env', default: 'staging' },
      { name: 'mode', default: 'plan' },
    ],
  };
  const workflow = aRetry({
    spec: {
      entrypoint: 'main',
      templates: [{ name: 'main', inputs }],
      arguments: { parameters: [{ name: 'env', value: 'production' }, region] },
    },
    status: { storedWorkflowTemplateSpec: undefined },
  });
  expect(
    buildStartGateNode(workflow, {}, { attempt: 2, at: AT }).inputs?.parameters,
  ).toEqual([
    { name: 'env', value: 'production' },
    { name: 'mode', value: 'plan' },
    region,
  ]);
});

describe('a stop', () => {
  const VERSION = { op: 'test', path: '/metadata/resourceVersion', value: '7' };
  const RESUME = { op: 'remove', path: '/spec/suspend' };
  async function stop(change: Change, uid = 'run') {
    const patchWorkflow = jest.fn();
    const store = { readWorkflow: async () => aRetry(change), patchWorkflow };
    await stopWorkflow(
      store,
      { namespace: 'demo', name: 'run', uid },
      'Stop',
      new Date(AT),
    );
    return patchWorkflow.mock.calls[0]?.[1];
  }

  it('ends a run that may not start, in the version that was read', async () => {
    const patch = await stop({
      status: { conditions: [{ type: 'Completed' }, { type: 'Other' }] },
    });
    expect(patch).toMatchObject([
      { op: 'test', path: '/metadata/uid' },
      VERSION,
      { path: '/spec/shutdown', value: 'Terminate' },
      { path: expect.stringContaining('/metadata/annotations/'), value: '{}' },
      { value: { 'workflows.argoproj.io/completed': 'true' } },
      {
        path: '/status',
        value: {
          phase: 'Failed',
          startedAt: AT,
          finishedAt: AT,
          nodes: { kept: {} },
          conditions: [
            { type: 'Other' },
            { type: 'Completed', status: 'True' },
          ],
        },
      },
    ]);
    expect(JSON.stringify(await stop({ outcome: REJECTED }))).not.toContain(
      'annotations',
    );
    expect(buildShutdownPatch(aRetry({}), 'Terminate')).not.toContainEqual(
      RESUME,
    );
  });

  it('only sets the shutdown of a run that has started', async () => {
    expect(await stop({ outcome: APPROVED, spec: RESUMED })).toEqual([
      { op: 'test', path: '/metadata/uid', value: 'run' },
      { op: 'add', path: '/spec/shutdown', value: 'Stop' },
    ]);
  });

  it('fails if the patch is refused, so that it is tried again', async () => {
    const store = {
      readWorkflow: async () => aRetry({}),
      patchWorkflow: () => Promise.reject(new Error('The test failed')),
    };
    const run = { namespace: 'demo', name: 'run', uid: 'run' };
    await expect(
      stopWorkflow(store, run, 'Stop', new Date(AT)),
    ).rejects.toThrow('The test failed');
  });

  it('resumes a paused run, so that Argo ends it', async () => {
    expect(
      await stop({ outcome: APPROVED, spec: { shutdown: 'Stop' } }),
    ).toEqual(expect.arrayContaining([VERSION, RESUME]));
  });

  it.each<[string, Change, string?]>([
    ['has ended', { outcome: REJECTED, status: { finishedAt: AT } }, undefined],
    ['is terminated', { spec: { ...RESUMED, ...TERMINATED } }, undefined],
    ['replaced the one to stop', {}, 'other'],
  ])('leaves a run alone that %s', async (_, change, uid) => {
    expect(await stop(change, uid)).toBeUndefined();
  });
});
