import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import type {
  ArgoNode,
  ArgoTask,
  ArgoTemplate,
  Workflow,
} from '../../argo/types';
import { describeSuspendNodes } from './describeSuspendNodes';
import { RUN_KINDS } from '../runKind';

const APPROVE = { name: 'approve', template: 'gate' };
const TOLERANT = { ...APPROVE, continueOn: { failed: true } };
const PROMOTE = { name: 'promote', depends: 'approve' };
const ROLLBACK = { name: 'rollback', depends: 'approve.Failed' };
const dag = (...tasks: ArgoTask[]) => ({ dag: { tasks } });
const steps = (...tasks: ArgoTask[]) => ({ steps: tasks.map(task => [task]) });
const ifGate = (comparison: string) =>
  `'{{steps.approve.status}}' ${comparison}`;

/** The step `approve` of `group`, which the step `stage` of `outer` runs in a loop. */
function describeGate(
  group: Partial<ArgoTemplate>,
  {
    outer = steps({ name: 'stage' }) as Partial<ArgoTemplate>,
    gate = {},
    node = {},
    spec = {},
    connection = aConnectedNamespace(),
  } = {},
) {
  const nodes = [
    { id: 'run', name: 'run', templateName: 'main' },
    {
      id: 'stage',
      name: 'run[0].stage(0:eu.west)',
      templateName: 'group',
      boundaryID: 'run',
    },
    {
      id: 'gate',
      name: 'run[0].stage(0:eu.west).approve',
      type: 'Suspend',
      templateName: 'gate',
      boundaryID: 'stage',
      startedAt: '2026-11-23T12:00:00Z',
      ...node,
    },
  ] as ArgoNode[];
  const templates = [
    { name: 'main', ...outer },
    { name: 'group', ...group },
    { name: 'gate', suspend: {}, ...gate },
  ];
  const workflow = {
    metadata: { name: 'run' },
    spec: { workflowTemplateRef: { name: 'deploy' } },
    status: { storedWorkflowTemplateSpec: { templates, ...spec } },
  } as Workflow;
  const byId = Object.fromEntries(nodes.map(each => [each.id, each]));
  return describeSuspendNodes(workflow, byId, {
    kind: RUN_KINDS[connection ? 'connected' : 'environment'],
    connection,
  }).get('gate');
}

describe('a rejection', () => {
  const outer = steps({ name: 'stage' }, { name: 'next' });

  it.each([
    ['plain steps', steps(APPROVE, { name: 'apply' }), { outer }, []],
    [
      'a plain DAG',
      dag(APPROVE, { name: 'apply', dependencies: ['approve'] }),
      { outer },
      [],
    ],
    [
      'a rollback and what follows it',
      dag({ name: 'report', depends: 'rollback' }, APPROVE, PROMOTE, ROLLBACK),
      { outer },
      ['rollback', 'report'],
    ],
    [
      'a rollback for several failures',
      dag(APPROVE, PROMOTE, {
        name: 'undo',
        depends: '(promote.Failed || !approve.Succeeded)',
      }),
      {},
      ['undo'],
    ],
    [
      'steps that test the status',
      steps(
        TOLERANT,
        { name: 'apply', when: ifGate('== Succeeded') },
        { name: 'undo', when: ifGate('!= "Succeeded"') },
      ),
      {},
      ['undo'],
    ],
    [
      'a rollback around the group',
      steps(APPROVE),
      {
        outer: dag(
          { name: 'stage' },
          { name: 'undo', depends: 'stage.Failed' },
        ),
      },
      ['undo'],
    ],
    [
      'a hook for failures',
      steps({
        ...APPROVE,
        hooks: {
          alert: {
            template: 'say',
            expression: 'steps["approve"].status == "Failed"',
          } as object,
        },
      }),
      {},
      ['approve.hooks.alert'],
    ],
    [
      'retries of errors',
      steps(APPROVE),
      { spec: { retryStrategy: { retryPolicy: 'OnError' } } },
      [],
    ],
  ])('fails only the node with %s', (_name, group, options, started) => {
    expect(describeGate(group, options)?.next).toMatchObject({
      rejectStopsRun: false,
      afterReject: started.map(name => ({ name })),
    });
  });

  it.each([
    ['continueOn in steps', steps(TOLERANT, { name: 'apply' }), {}],
    [
      'continueOn in a DAG',
      dag(TOLERANT, { name: 'apply', dependencies: ['approve'] }),
      {},
    ],
    [
      'a step for both results',
      dag(APPROVE, { name: 'apply', depends: 'approve || approve.Failed' }),
      {},
    ],
    [
      'another way to the step',
      dag(
        APPROVE,
        { name: 'test' },
        { name: 'apply', depends: 'approve || test' },
      ),
      {},
    ],
    [
      'a step after the rollback and the promotion',
      dag(APPROVE, PROMOTE, ROLLBACK, {
        name: 'apply',
        depends: 'promote || rollback',
      }),
      {},
    ],
    [
      'an unknown condition',
      steps(TOLERANT, { name: 'undo', when: `${ifGate('== Failed')} || true` }),
      {},
    ],
    [
      'a rollback that lets its group succeed',
      dag(APPROVE, ROLLBACK),
      { outer },
    ],
    [
      'other items of the loop',
      steps(APPROVE),
      {
        outer: dag(
          { name: 'stage' },
          { name: 'apply', depends: 'stage.AnySucceeded' },
        ),
      },
    ],
    ['a queued stage', steps(APPROVE), { outer: { ...outer, parallelism: 1 } }],
    ['retries', steps(APPROVE), { spec: { retryStrategy: { limit: '2' } } }],
    [
      'a gate in a hook',
      steps(APPROVE),
      { node: { name: 'run[0].stage(0:eu.west).approve.onExit' } },
    ],
  ])('stops the run with %s', (_name, group, options) => {
    expect(describeGate(group, options)?.next).toMatchObject({
      rejectStopsRun: true,
      afterReject: [],
    });
  });
});

it('lists the steps after an approval, with their conditions, and the exit handler', () => {
  const when = '{{workflow.parameters.notify}}';
  const outer = steps(
    { name: 'before' },
    { name: 'stage' },
    { name: 'announce', when },
  );
  const details = describeGate(dag(APPROVE, PROMOTE, ROLLBACK), {
    outer,
    spec: { onExit: 'clean' },
  });
  expect(details?.next).toMatchObject({
    afterApprove: [{ name: 'promote' }, { name: 'announce', when }],
    handlers: ['clean'],
  });
});

it.each([
  ['90', {}, false, '2026-11-23T12:01:30Z'],
  ['1h30m', { timedGates: ['deploy/approve'] }, true, '2026-11-23T13:30:00Z'],
  ['1.5h', { timedGates: ['other/approve'] }, false, '2026-11-23T13:30:00Z'],
  ['{{=asInt(5)}}', {}, false, undefined],
  ['', {}, true, undefined],
  ['', { excludedSteps: ['gate'] }, false, undefined],
])(
  'tells a gate from a wait with the duration "%s" and %j',
  (value, settings, isGate, continuesAt) => {
    const details = describeGate(steps(APPROVE), {
      gate: { suspend: { duration: '{{inputs.parameters.wait}}' } },
      node: { inputs: { parameters: [{ name: 'wait', value }] } },
      connection: aConnectedNamespace(settings),
    });
    expect([details?.isGate, details?.continuesAt]).toEqual([
      isGate,
      continuesAt,
    ]);
  },
);

it('asks for the supplied outputs of an inline template, with choices from an earlier step', () => {
  const inline = {
    suspend: { duration: '1h' },
    outputs: { parameters: [{ name: 'db', valueFrom: { supplied: {} } }] },
  };
  const input = {
    name: 'db',
    description: 'Which one?',
    value: '{"enum":["a","b"]}',
    enum: ['a', 'b'],
    default: 'a',
  };
  const node = { templateName: undefined, inputs: { parameters: [input] } };
  expect(
    describeGate(steps({ name: 'approve', inline }), { node }),
  ).toMatchObject({
    isGate: true,
    questions: [
      { id: 'db', text: 'Which one?', enum: ['a', 'b'], default: 'a' },
    ],
  });
});

it("doesn't announce the exit handler that the gate is in", () => {
  const node = { name: 'run.onExit', boundaryID: undefined };
  expect(describeGate({}, { node, spec: { onExit: 'gate' } })?.next).toEqual({
    afterApprove: [],
    afterReject: [],
    handlers: [],
    rejectStopsRun: false,
  });
});
