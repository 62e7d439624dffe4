import { aWorkflow } from '../../../testUtils';
import type { ArgoNode, ArgoTemplate, Workflow } from '../argo/types';
import { describeEndingSteps } from './describeStepFailures';
import { computeImagesDigest, IMAGES_ANNOTATION } from './environmentImages';
import { readWorkflow } from './readWorkflow';
import { RUN_KINDS } from './runKind';

/** A run whose exit handler `bye` has failed. */
function read(
  template: Partial<ArgoTemplate>,
  node: Partial<ArgoNode> = {},
  tries: string[] = [],
) {
  const base = aWorkflow();
  const aNode = (id: string, name: string, templateName: string): ArgoNode => ({
    id,
    name,
    displayName: name,
    templateName,
    type: 'Pod',
    phase: 'Succeeded',
  });
  const workflow: Workflow = {
    ...base,
    metadata: { ...base.metadata, name: 'job' },
    spec: {
      entrypoint: 'main',
      onExit: 'bye',
      arguments: { parameters: [{ name: 'tag', value: '17' }] },
      templates: [
        { name: 'main', container: { image: 'busybox' } },
        { name: 'bye', ...template },
      ],
    },
    status: {
      phase: 'Failed',
      nodes: {
        job: aNode('job', 'job', 'main'),
        'job-42': {
          ...aNode('job-42', 'job.onExit', 'bye'),
          phase: 'Failed',
          inputs: { parameters: [{ name: 'tool', value: 'psql' }] },
          ...node,
        },
        ...Object.fromEntries(
          tries.map((id, index) => [
            id,
            aNode(id, `job.onExit(${index})`, 'bye'),
          ]),
        ),
      },
    },
  };
  const run = readWorkflow(workflow, { kind: RUN_KINDS.connected, prefix: '' });
  return { run, step: run.graph.find(({ id }) => id === 'job-42') };
}

const INIT = { name: 'init' };
const WAIT = { name: 'wait' };

it.each<[string, Partial<ArgoTemplate>, object[]]>([
  [
    'a script with a sidecar and an init container',
    {
      script: {
        image: '{{inputs.parameters.tool}}:{{ workflow.parameters.tag }}',
      },
      sidecars: [{ name: 'proxy', image: 'envoy' }],
      initContainers: [{ name: 'clone', image: 'git' }],
    },
    [
      { name: 'main', image: 'psql:17' },
      { name: 'proxy', image: 'envoy' },
      { name: 'clone', image: 'git' },
      INIT,
      WAIT,
    ],
  ],
  [
    'a patched container',
    {
      container: { image: 'old' },
      podSpecPatch: 'containers: [{ name: main, image: new }]',
    },
    [{ name: 'main', image: 'new' }, INIT, WAIT],
  ],
  [
    'a container set',
    { containerSet: { containers: [{ name: 'a' }] } },
    [{ name: 'a' }, INIT, WAIT],
  ],
  ['a resource', { resource: {}, sidecars: 7 }, [{ name: 'main' }, INIT]],
])('lists the containers of %s', (_, template, containers) => {
  expect(read(template).step?.pod).toEqual({ name: 'job-bye-42', containers });
});

it('shows the image that a run was launched with', () => {
  const base = aWorkflow();
  const image = '{{workflow.parameters.agent_image}}';
  const workflow: Workflow = {
    ...base,
    metadata: { ...base.metadata, name: 'job' },
    spec: {
      entrypoint: 'main',
      arguments: { parameters: [{ name: 'agent_image', value: 'agent:1' }] },
      templates: [{ name: 'main', container: { image } }],
    },
    status: {
      phase: 'Running',
      nodes: {
        job: {
          id: 'job',
          name: 'job',
          displayName: 'job',
          templateName: 'main',
          type: 'Pod',
          phase: 'Running',
        },
      },
    },
  };
  const run = readWorkflow(workflow, {
    kind: RUN_KINDS.environment,
    prefix: '',
  });
  expect(run.graph[0]?.pod?.containers[0]?.image).toBe('agent:1');
});

it("shows the image of a run from 0.8.0 only while it is still the environment's", () => {
  const environment = { agent_image: 'agent:1', bucket: 'one' };
  const base = aWorkflow();
  const ref = { name: 'agent-workloads-environment', key: 'agent_image' };
  const image = '{{workflow.parameters.agent_image}}';
  const annotations = { [IMAGES_ANNOTATION]: computeImagesDigest(environment) };
  const workflow: Workflow = {
    ...base,
    metadata: { ...base.metadata, name: 'job', annotations },
    spec: {
      entrypoint: 'main',
      arguments: {
        parameters: [
          { name: 'agent_image', valueFrom: { configMapKeyRef: ref } },
        ],
      },
      templates: [{ name: 'main', container: { image } }],
    },
    status: {
      phase: 'Running',
      nodes: {
        job: {
          id: 'job',
          name: 'job',
          displayName: 'job',
          templateName: 'main',
          type: 'Pod',
          phase: 'Running',
        },
      },
    },
  };
  const readImage = (change: object) =>
    readWorkflow(workflow, {
      kind: RUN_KINDS.environment,
      prefix: '',
      environment: { ...environment, ...change },
    }).graph[0]?.pod?.containers[0]?.image;
  expect(readImage({ bucket: 'two' })).toBe('agent:1');
  expect(readImage({ agent_image: 'agent:2' })).toBe(image);
});

it('names the pod of each try', () => {
  const children = ['job-7', 'job-8'];
  const { step } = read({}, { type: 'Retry', children }, children);
  expect(step?.tries?.map(({ podName }) => podName)).toEqual([
    'job-bye-7',
    'job-bye-8',
  ]);
  expect(step?.pod?.name).toBe('job-bye-8');
});

it('gives a step from the cache no pod', () => {
  const { step } = read({}, { memoizationStatus: { hit: true } });
  expect(step).not.toHaveProperty('pod');
});

it.each([
  ['main: Error (exit code 2)', 'bye (exit handler) failed with exit code 2'],
  ['main: Error (exit code 2): no route', 'Step bye (exit handler): no route'],
  [
    'proxy: Error (exit code 2)',
    'bye (exit handler) failed with exit code 2 in container proxy',
  ],
])('names an exit handler that failed with %j', (message, expected) => {
  const { run, step } = read({}, { message });
  expect(step?.title).toBe('bye (exit handler)');
  expect(describeEndingSteps(run)?.message).toBe(expected);
});
