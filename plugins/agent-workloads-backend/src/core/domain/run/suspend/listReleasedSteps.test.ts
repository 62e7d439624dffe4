import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import type { ArgoNode, Workflow } from '../../argo/types';
import { listReleasedSteps } from './listReleasedSteps';
import { showReleasedSteps } from './showReleasedSteps';

const pass = (env: unknown) => ({
  arguments: { parameters: [{ name: 'env', value: env }] },
});
const takesEnv = { inputs: { parameters: [{ name: 'env' }] } };
const dag = (...tasks: object[]) => ({ dag: { tasks } });
const steps = (...tasks: object[]) => ({ steps: tasks.map(task => [task]) });
const call = (template: string, env: unknown, fields = {}) => ({
  name: template,
  template,
  ...pass(env),
  ...fields,
});
const INPUT = '{{inputs.parameters.env}}';
const APPROVE = { name: 'approve', template: 'gate' };
const CONFIRM = { name: 'confirm', template: 'gate' };
const PRODUCTION = call('deploy', 'production');
const TEMPLATES = [
  { name: 'gate', suspend: {} },
  { name: 'pause', suspend: { duration: '5m' } },
  { name: 'deploy', ...takesEnv, container: {} },
  { name: 'test', container: {} },
  {
    name: 'preset',
    inputs: { parameters: [{ name: 'env', default: 'production' }] },
    container: {},
  },
  {
    name: 'alias',
    inputs: {
      parameters: [{ name: 'env', value: '{{inputs.parameters.target}}' }],
    },
    container: {},
  },
  {
    name: 'promote',
    inputs: { parameters: [{ name: 'target', default: 'staging' }] },
    ...steps({
      name: 'alias',
      template: 'alias',
      arguments: { parameters: [{ name: 'target', value: 'production' }] },
    }),
  },
  { name: 'group', ...takesEnv, ...steps(call('deploy', INPUT)) },
  { name: 'stage', ...takesEnv, ...steps(APPROVE, call('deploy', INPUT)) },
  {
    name: 'checked',
    ...dag(
      { name: 'test', template: 'test' },
      { ...CONFIRM, depends: 'test' },
      { ...PRODUCTION, depends: 'confirm' },
    ),
  },
  {
    name: 'verify',
    ...steps(
      { name: 'smoke', template: 'test', continueOn: { failed: true } },
      { ...CONFIRM, when: '{{steps.smoke.status}} == Succeeded' },
    ),
  },
  {
    name: 'poll',
    ...takesEnv,
    ...steps(
      call('deploy', INPUT),
      call('poll', INPUT, { when: '{{x}} == 1' }),
    ),
  },
];

function release(main: object, spec = {}, test?: object) {
  const parameters = [
    { name: 'env', value: 'staging' },
    { name: 'password', value: 'swordfish' },
  ];
  const workflow = {
    metadata: { name: 'run' },
    spec: {
      templates: [{ name: 'main', ...main }, ...TEMPLATES],
      arguments: { parameters },
      ...spec,
    },
    status: {
      storedTemplates: {
        'namespaced/shared/ship': {
          name: 'ship',
          ...steps(call('push', 'eu')),
        },
        'namespaced/shared/push': { name: 'push', container: {} },
      },
    },
  } as unknown as Workflow;
  const aNode = (name: string, fields: object) =>
    ({ id: name, name, phase: 'Running', ...fields }) as ArgoNode;
  const gate = aNode('run.approve', {
    templateName: 'gate',
    boundaryID: 'run',
  });
  const nodes = {
    run: aNode('run', { templateName: 'main' }),
    [gate.id]: gate,
    ...(test && { test: aNode('run.test', { boundaryID: 'run', ...test }) }),
  };
  return listReleasedSteps(workflow, nodes, gate, {
    connection: aConnectedNamespace({ excludedSteps: ['callback'] }),
    mayShow: name => name !== 'password',
  });
}

const listValues = (...args: Parameters<typeof release>) =>
  release(...args)
    .steps.filter(step => step.arguments.has('env'))
    .map(step => step.arguments.get('env') ?? 'unknown');

it.each<[string, object[], string[]]>([
  ['a literal', [PRODUCTION], ['production']],
  [
    "a run's parameter",
    [call('deploy', '{{workflow.parameters.env}}')],
    ['staging'],
  ],
  ['a default', [{ name: 'preset', template: 'preset' }], ['production']],
  [
    "a default that uses another input, which isn't the caller's",
    [{ name: 'promote', template: 'promote' }],
    ['unknown'],
  ],
  [
    'an answer',
    [call('deploy', '{{steps.approve.outputs.parameters.env}}')],
    ['unknown'],
  ],
  ['an expression', [call('deploy', '{{=lower("PROD")}}')], ['unknown']],
  [
    'items',
    [call('deploy', '{{item}}', { withItems: ['eu', 7] })],
    ['eu', '7'],
  ],
  [
    'the items that a condition leaves',
    [
      call('deploy', '{{item.env}}', {
        withItems: [{ env: 'eu' }, { env: 'us' }],
        when: '{{item.env}} != us',
      }),
    ],
    ['eu'],
  ],
  [
    'a computed loop',
    [call('deploy', '{{item}}', { withParam: '{{x}}' })],
    ['unknown'],
  ],
  ['a group', [call('group', 'eu')], ['eu', 'eu']],
  [
    'a referenced template',
    [{ name: 'a', templateRef: { name: 'shared', template: 'ship' } }],
    ['eu'],
  ],
  ['a recursion', [call('poll', 'eu')], ['eu', 'eu']],
  [
    'a hook',
    [{ name: 'a', template: 'test', hooks: { exit: PRODUCTION } }],
    ['production'],
  ],
  [
    'what follows a pause',
    [{ name: 'a', template: 'pause' }, PRODUCTION],
    ['production'],
  ],
  [
    'what follows an excluded step',
    [{ ...CONFIRM, name: 'callback' }, PRODUCTION],
    ['production'],
  ],
  [
    'what follows a gate that may be skipped',
    [{ ...CONFIRM, when: '{{x}} == 1' }, PRODUCTION],
    ['production'],
  ],
  [
    'what follows a gate that is skipped',
    [{ ...CONFIRM, when: 'a == b' }, PRODUCTION],
    ['production'],
  ],
  [
    'what follows a tolerated failure before a gate',
    [
      { name: 'a', template: 'checked', continueOn: { failed: true } },
      PRODUCTION,
    ],
    ['production'],
  ],
  [
    'what follows a group whose gate a failure can skip',
    [{ name: 'a', template: 'verify' }, PRODUCTION],
    ['production'],
  ],
  [
    'nothing behind the next gate',
    [call('deploy', 'eu'), CONFIRM, { ...PRODUCTION, name: 'b' }],
    ['eu'],
  ],
  [
    'nothing of a group that begins with a gate',
    [call('stage', 'production'), PRODUCTION],
    [],
  ],
  [
    'nothing of a loop over that group',
    [call('stage', '{{item}}', { withItems: ['production'] }), PRODUCTION],
    [],
  ],
  [
    'nothing behind a gate in the middle of a DAG',
    [{ name: 'a', template: 'checked' }, PRODUCTION],
    [],
  ],
  [
    'nothing of a skipped step',
    [{ ...PRODUCTION, when: '{{workflow.parameters.env}} == prod' }],
    [],
  ],
])('lists %s', (_what, after, expected) => {
  const main = steps(APPROVE, ...after);
  expect(listValues(main)).toEqual(expected);
  expect(release(main).isComplete).toBe(true);
});

it('lists a task that runs if the next gate is omitted, and no task that runs anyway', () => {
  const main = dag(
    APPROVE,
    call('deploy', 'beside', { name: 'beside' }),
    { name: 'test', template: 'test', depends: 'approve' },
    { ...CONFIRM, depends: 'test' },
    call('deploy', 'behind', { name: 'behind', depends: 'confirm' }),
    call('deploy', 'around', {
      name: 'around',
      depends: 'confirm || test.Failed',
    }),
  );
  expect(listValues(main)).toEqual(['around']);
  expect(listValues({ ...main, parallelism: 1 })).toEqual(['beside', 'around']);
});

it('lists the exit handler only if the run can end without another gate', () => {
  const spec = { onExit: 'deploy' };
  expect(listValues(steps(APPROVE), spec)).toEqual(['staging']);
  expect(listValues(steps(APPROVE, CONFIRM), spec)).toEqual([]);
});

it.each([
  { template: '{{workflow.parameters.env}}' },
  { templateRef: { name: 'gone', template: 'main' } },
  { template: 'test', withItems: Array.from({ length: 10_001 }, () => 1) },
])('is incomplete for a step that it cannot follow (%#)', task => {
  expect(release(steps(APPROVE, { name: 'a', ...task })).isComplete).toBe(
    false,
  );
});

it('joins the items of a loop for display, and shows no secret', () => {
  const withItems = ['eu', '{{workflow.parameters.password}}', '{{x}}'];
  const { steps: released } = release(
    steps(APPROVE, call('group', '{{item}}', { withItems })),
  );
  const shown = [{ name: 'env', values: ['eu', '***'], isOpen: true }];
  expect(
    showReleasedSteps(released)('run.approve/group', { name: 'group' }),
  ).toEqual({
    name: 'group',
    arguments: shown,
    steps: [{ name: 'deploy', arguments: shown }],
  });
});

it('lists the items that wait for the place of the gate', () => {
  const withItems = ['staging', 'production'];
  const loop = call('group', '{{item}}', { name: 'approve', withItems });
  expect(listValues(steps(loop))).toEqual([]);
  expect(listValues({ ...steps(loop), parallelism: 1 })).toEqual([
    'production',
    'production',
  ]);
});

it('lists a task that a retry would start, because only a failed one beside the gate holds it back', () => {
  const main = dag(
    APPROVE,
    { name: 'test', template: 'test' },
    { ...PRODUCTION, depends: 'approve && test' },
  );
  expect(listValues(main, {}, { phase: 'Failed' })).toEqual(['production']);
});
