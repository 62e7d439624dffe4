import type { ArgoNode, ArgoTask, Workflow } from '../../argo/types';
import { previewNextSteps } from './previewNextSteps';
import { locateNode } from '../../argo/nodes/locateNode';
import { decideNextSteps } from './decideNextSteps';

const APPROVE = { name: 'approve', template: 'gate' };
const PROMOTE = { name: 'promote', depends: 'approve' };
const ROLLBACK = { name: 'rollback', depends: 'approve.Failed' };
const NOTIFY = { name: 'notify', depends: 'promote || rollback' };
const withPod = (task: ArgoTask) => ({ template: 'pod', ...task });
const dag = (...tasks: ArgoTask[]) => ({ dag: { tasks: tasks.map(withPod) } });
const steps = (...tasks: ArgoTask[]) => ({
  steps: tasks.map(task => [withPod(task)]),
});
const DESTROY = { name: 'destroy', handler: 'clean' };
const ALERT = { name: 'alert', handler: 'clean' };
const IF_FAILED = '{{workflow.status}} != Succeeded';

function preview(main: object, { test = {}, root = 'run' } = {}) {
  const parameters = [
    { name: 'env', value: 'staging' },
    {
      name: 'tier',
      default: 'a',
      valueFrom: { configMapKeyRef: { name: 'm', key: 'k' } },
    },
  ];
  const templates = [
    { name: 'main', ...main },
    { name: 'gate', suspend: {} },
    { name: 'pod', container: {} },
    {
      name: 'clean',
      ...steps({ name: 'destroy' }, { name: 'alert', when: IF_FAILED }),
    },
  ];
  const workflow = {
    metadata: { name: 'run' },
    spec: { templates, onExit: 'clean', arguments: { parameters } },
  } as Workflow;
  const aNode = (name: string, fields: object) =>
    ({ id: name, name, phase: 'Running', ...fields }) as ArgoNode;
  const gate = aNode(`${root}.approve`, {
    templateName: 'gate',
    boundaryID: root,
  });
  const nodes = Object.fromEntries(
    [
      aNode('run', { phase: 'Succeeded' }),
      aNode(root, {
        templateName: 'main',
        inputs: { parameters: [{ name: 'stage', value: 'prod' }] },
      }),
      aNode(`${root}.test`, { boundaryID: root, ...test }),
      gate,
    ].map(node => [node.id, node]),
  );
  const next = decideNextSteps(
    workflow.spec,
    locateNode(workflow, nodes, gate),
    { allowRollback: true },
  );
  return previewNextSteps(workflow, nodes, {
    nodeId: gate.id,
    next,
    mayShow: () => true,
  });
}

it('decides the conditions whose values are known, and fills in the others', () => {
  const main = steps(
    { name: 'test' },
    APPROVE,
    { name: 'run', when: '{{workflow.parameters.env}} == prod' },
    { name: 'group', when: '{{inputs.parameters.stage}} == prod' },
    {
      name: 'open',
      when: '{{steps.test.outputs.result}} == {{workflow.parameters.tier}}',
    },
  );
  const test = { phase: 'Succeeded', outputs: { result: 'b' } };
  expect(preview(main, { test }).afterApprove).toEqual([
    { name: 'group' },
    { name: 'open', when: 'b == {{workflow.parameters.tier}}' },
  ]);
});

it.each([
  ['Running', [{ name: 'apply' }, { name: 'undo', depends: 'apply.Failed' }]],
  ['Failed', []],
])('lists what can still run if another dependency is %s', (phase, listed) => {
  const main = dag(
    { name: 'test' },
    APPROVE,
    { name: 'apply', depends: 'approve && test' },
    { name: 'undo', depends: 'apply.Failed' },
  );
  expect(preview(main, { test: { phase } }).afterApprove).toEqual(listed);
});

it("names the rollback that a stop skips, and the exit handler's steps", () => {
  expect(preview(dag(APPROVE, PROMOTE, ROLLBACK, NOTIFY))).toEqual({
    afterApprove: [{ name: 'promote' }, { name: 'notify' }],
    exitAfterApprove: [DESTROY, { ...ALERT, when: IF_FAILED }],
    afterReject: [],
    exitAfterReject: [DESTROY, ALERT],
    handlers: ['clean'],
    rejectStopsRun: true,
    skippedRollback: ['rollback'],
    stopReason:
      'Without the stop, notify could run as if the gate were approved.',
  });
});

it("still stops for a step that the run's values rule out", () => {
  const when = '{{workflow.parameters.env}} == prod';
  expect(
    preview(dag(APPROVE, PROMOTE, ROLLBACK, { ...NOTIFY, when })),
  ).toMatchObject({
    afterApprove: [{ name: 'promote' }],
    rejectStopsRun: true,
  });
});

it("doesn't promise a task's exit handler in a stopped DAG", () => {
  const main = dag({ ...APPROVE, onExit: 'gate' }, PROMOTE, ROLLBACK, NOTIFY);
  expect(preview(main).exitAfterReject).toEqual([
    { name: 'gate', handler: 'gate', mayBeStopped: true },
    DESTROY,
    ALERT,
  ]);
});

it("knows the run's status at a gate in its exit handler", () => {
  const main = steps(APPROVE, { name: 'alert', when: IF_FAILED });
  expect(preview(main, { root: 'run.onExit' })).toMatchObject({
    afterApprove: [],
    exitAfterApprove: [],
  });
});
