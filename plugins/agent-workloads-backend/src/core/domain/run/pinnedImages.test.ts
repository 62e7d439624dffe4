import {
  ENVIRONMENT_CONFIGMAP,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aGate, aTemplate, aWorkload, TEST_SEALS } from '../../../testUtils';
import type { ArgoParameter, Workflow } from '../argo/types';
import { listShownParameters } from '../workload/attemptValues';
import { buildWorkflow } from '../workload/launch/buildWorkflow';
import { repeatValues } from '../workload/launch/repeatValues';
import { findUpdateRefusal } from './pinnedImages';
import { hasPipelineChanged } from './pipelineEdits';
import { readWorkflow } from './readWorkflow';
import { RUN_KINDS } from './runKind';

const fromEnvironment = (name: string, key: string): ArgoParameter => ({
  name,
  valueFrom: { configMapKeyRef: { name: ENVIRONMENT_CONFIGMAP, key } },
});
const DECLARED = [
  { name: 'job_id' },
  fromEnvironment('steps', 'change_image'),
  fromEnvironment('bucket', 'bucket'),
];
const template = aTemplate({
  spec: {
    entrypoint: 'main',
    arguments: { parameters: DECLARED },
    templates: [
      { name: 'main', container: { image: '{{workflow.parameters.steps}}' } },
    ],
  },
});
const workload = aWorkload();

/** A run as Argo 4 stores it. Without an image, it is one that 0.8.0 launched. */
function launch(image?: string): Workflow {
  const workflow = buildWorkflow({
    kind: RUN_KINDS.environment,
    seals: TEST_SEALS,
    workload,
    template,
    attempt: 1,
    workflowName: 'competitors-1',
    terms: aGate().terms,
    environment: { bucket: 'one', ...(image && { change_image: image }) },
    settings: {
      instance: 'default',
      approvalFloor: {},
      defaultApprovers: [],
      unknownRequester: 'allow',
      longestHoldSeconds: 60,
      timeZone: 'UTC',
    },
  }) as Workflow;
  const own = workflow.spec.arguments?.parameters ?? [];
  const parameters = DECLARED.map(
    each => own.find(({ name }) => name === each.name) ?? each,
  );
  const storedWorkflowTemplateSpec = {
    ...template.spec,
    ...workflow.spec,
    arguments: { parameters },
  };
  return { ...workflow, status: { storedWorkflowTemplateSpec } };
}

const read = (workflow: Workflow, kind = RUN_KINDS.environment) =>
  readWorkflow(workflow, { kind, prefix: '' });

it("passes the environment's images, and none of its other values", () => {
  expect(launch('steps:1').spec.arguments?.parameters).toEqual([
    { name: 'job_id', value: expect.any(String) },
    { name: 'steps', value: 'steps:1' },
  ]);
});

it('shows a pinned image as no parameter, and as no change for the next attempt', () => {
  const workflow = launch('steps:1');
  const { spec } = workload;
  const values = { spec, parameters: read(workflow).listParameters() };
  expect(listShownParameters(values, false)).toEqual([]);
  expect(repeatValues(values, { spec, template })).toMatchObject({
    values: {},
    changes: [],
  });
  expect(hasPipelineChanged(workflow, () => template)).toBe(false);
});

it('hides no value of a run in a connected namespace', () => {
  expect(
    read(launch('steps:1'), RUN_KINDS.connected).listParameters(),
  ).toContainEqual({ name: 'steps', value: 'steps:1' });
});

it('binds a gate to the images, but counts other images as the same steps', () => {
  const before = read(launch());
  const [first, second] = [read(launch('steps:1')), read(launch('steps:2'))];
  expect(second.hasSameSteps({ ...first, nodeId: 'gate' })).toBe(false);
  expect(first.getStepsDigest(first)).toBe(before.pipelineDigest);
  expect(second.getStepsDigest(second)).toBe(before.pipelineDigest);
  expect(second.getStepsDigest(first)).toBe(first.pipelineDigest);
});

describe('an update of the environment', () => {
  const withLabels = (workflow: Workflow, labels: Record<string, string>) => ({
    ...workflow,
    metadata: { ...workflow.metadata, labels },
  });

  it('names the unfinished runs that still read an image from the ConfigMap', () => {
    const runs = ['b', 'a'].map(name =>
      withLabels(launch(), { [LABELS.workload]: name }),
    );
    expect(findUpdateRefusal([...runs, launch('steps:1')])).toBe(
      'The runs a and b are unfinished, and would continue with the new images in their old pipeline. Let them finish or stop them, and then update the environment',
    );
  });

  it("doesn't wait for runs that are pinned or finished", () => {
    const finished = { 'workflows.argoproj.io/completed': 'true' };
    expect(
      findUpdateRefusal([launch('steps:1'), withLabels(launch(), finished)]),
    ).toBeUndefined();
  });

  it('waits for a run whose pinned image Argo 3.6 ignores', () => {
    const both = { ...fromEnvironment('steps', 'change_image'), value: 'x' };
    const storedWorkflowTemplateSpec = { arguments: { parameters: [both] } };
    expect(
      findUpdateRefusal([
        { ...launch('x'), status: { storedWorkflowTemplateSpec } },
      ]),
    ).toContain('The run competitors is unfinished');
  });
});
