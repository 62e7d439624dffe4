import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import type { WorkflowTemplate } from '../../argo/types';
import { EXECUTOR_PATCH } from '../../argo/pods/executorPatch';
import { lintTemplate, type LintOptions } from './lintTemplate';

const ROOT = join(__dirname, '../../../../../../..');

type Json = Record<string, unknown>;
const security = {
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};
const resources = {
  limits: { cpu: '1', memory: '1Gi' },
  requests: { cpu: '100m', memory: '256Mi' },
};
const container = (overrides: Json = {}): Json => ({
  image: 'registry.example/step:1.2',
  resources,
  securityContext: security,
  ...overrides,
});
const step = (name: string, overrides: Json = {}): Json => ({
  name,
  activeDeadlineSeconds: 60,
  container: container(),
  ...overrides,
});
const gate = (overrides: Json = {}): Json => ({
  name: 'gate',
  suspend: {},
  ...overrides,
});
const dag = (tasks: Json[], overrides: Json = {}): Json => ({
  name: 'main',
  dag: { tasks },
  ...overrides,
});
const TASKS: Json[] = [
  { name: 'look', template: 'look' },
  { name: 'gate', template: 'gate', depends: 'look' },
  { name: 'act', template: 'act', depends: 'gate.Succeeded' },
];

/** A pipeline without problems. `spec` and `metadata` change it. */
function aPipeline(spec: Json = {}, metadata: Json = {}): Json {
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'WorkflowTemplate',
    metadata: {
      name: 'analysis',
      labels: { 'agent-workloads.io/pipeline': 'true' },
      ...metadata,
    },
    spec: {
      entrypoint: 'main',
      arguments: { parameters: [{ name: 'job_id' }] },
      templates: [dag(TASKS), step('look'), gate(), step('act')],
      ...spec,
    },
  };
}

const withTasks = (tasks: Json[], ...more: Json[]) =>
  aPipeline({
    templates: [dag(tasks), step('look'), gate(), step('act'), ...more],
  });
const withLook = (look: Json) =>
  aPipeline({ templates: [dag(TASKS), look, gate(), step('act')] });
const withContainer = (overrides: Json) =>
  withLook(step('look', { container: container(overrides) }));
const withGate = (overrides: Json) =>
  aPipeline({
    templates: [dag(TASKS), step('look'), gate(overrides), step('act')],
  });
const annotated = (name: string, text: string, spec: Json = {}) =>
  aPipeline(spec, { annotations: { [`agent-workloads.io/${name}`]: text } });
const using = (text: string) => withContainer({ args: [text] });

/** Each problem as `severity rule path`. */
const told = (manifest: unknown, options?: LintOptions) =>
  lintTemplate(manifest, options).map(({ severity, rule, path }) =>
    `${severity} ${rule} ${path}`.trim(),
  );

it('says nothing of a good pipeline', () => {
  expect(lintTemplate(aPipeline())).toEqual([]);
});

it('says nothing of the shipped pipeline', () => {
  const folder = mkdtempSync(join(tmpdir(), 'environment-'));
  try {
    execFileSync(process.execPath, [
      join(ROOT, 'scripts/render-environment.js'),
      join(ROOT, 'templates/pipeline-environment/values.example.yaml'),
      folder,
    ]);
    const read = (file: string) =>
      parse(readFileSync(join(folder, file), 'utf8'));
    const { annotations } = read('configmap.yaml').metadata;
    const safeSecrets = annotations[ANNOTATIONS.secretsBeforeGate].split(',');
    expect(
      lintTemplate(read('workflowtemplate.yaml'), { safeSecrets }),
    ).toEqual([]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it('says nothing of the pipeline in the guide, which has at most 40 lines, and of the example', () => {
  const guide = readFileSync(
    join(ROOT, 'docs/how-to/write-a-pipeline.md'),
    'utf8',
  );
  const [, pipeline = ''] =
    /```yaml\n(apiVersion: .*?)\n *```/s.exec(guide) ?? [];
  expect(pipeline.trim().split('\n').length).toBeLessThanOrEqual(40);
  const example = readFileSync(
    join(ROOT, 'examples/refund-agent/pipeline.yaml'),
    'utf8',
  );
  for (const text of [pipeline, example])
    expect(lintTemplate(parse(text))).toEqual([]);
});

const LOOK = 'spec.templates[1]';
const MAIN = 'spec.templates[0].dag.tasks';

describe('what a pipeline is made of', () => {
  it.each<{ why: string; manifest: unknown; want: string }>([
    {
      why: 'no object',
      manifest: 'a text',
      want: 'error shape',
    },
    {
      why: 'another kind',
      manifest: { ...aPipeline(), kind: 'Workflow' },
      want: 'error shape kind',
    },
    {
      why: 'another API',
      manifest: { ...aPipeline(), apiVersion: 'v1' },
      want: 'error shape apiVersion',
    },
    {
      why: 'a name that climbs',
      manifest: aPipeline({}, { name: '../x' }),
      want: 'error shape metadata.name',
    },
    {
      why: 'a template that is a text',
      manifest: aPipeline({ templates: ['main'] }),
      want: 'error shape spec.templates[0]',
    },
    {
      why: 'a DAG without tasks',
      manifest: aPipeline({ templates: [{ name: 'main', dag: {} }] }),
      want: 'error shape spec.templates[0].dag.tasks',
    },
    {
      why: 'one that belongs to the whole cluster',
      manifest: { ...aPipeline(), kind: 'ClusterWorkflowTemplate' },
      want: 'error kind kind',
    },
    {
      why: 'no label',
      manifest: aPipeline({}, { labels: {} }),
      want: 'error not-a-pipeline metadata.labels',
    },
    {
      why: 'no entrypoint',
      manifest: aPipeline({ entrypoint: undefined }),
      want: 'error entrypoint spec.entrypoint',
    },
    {
      why: 'an entrypoint that is not there',
      manifest: aPipeline({ entrypoint: 'start' }),
      want: 'error entrypoint spec.entrypoint',
    },
    {
      why: 'an exit handler that is not there',
      manifest: aPipeline({ onExit: 'clean' }),
      want: 'error entrypoint spec.onExit',
    },
    {
      why: 'two templates of one name',
      manifest: withTasks(TASKS, step('look')),
      want: 'error duplicate-template spec.templates[4].name',
    },
    {
      why: 'two parameters of one name',
      manifest: aPipeline({
        arguments: { parameters: [{ name: 'max' }, { name: 'max' }] },
      }),
      want: 'error duplicate-parameter spec.arguments.parameters[1].name',
    },
    {
      why: 'two files of one name',
      manifest: withLook(
        step('look', {
          outputs: {
            artifacts: [
              { name: 'report', path: '/a' },
              { name: 'report', path: '/b' },
            ],
          },
        }),
      ),
      want: `error duplicate-artifact ${LOOK}.outputs.artifacts[1].name`,
    },
    {
      why: 'a template that does nothing',
      manifest: withLook({ name: 'look' }),
      want: `error no-work ${LOOK}`,
    },
    {
      why: 'a template that does two things',
      manifest: withLook(step('look', { suspend: {} })),
      want: `error too-much-work ${LOOK}`,
    },
    {
      why: 'a template that nothing runs',
      manifest: withTasks(TASKS, step('lonely')),
      want: 'warning unused-template spec.templates[4]',
    },
    {
      why: 'a template that makes objects',
      manifest: withLook({ name: 'look', resource: { action: 'create' } }),
      want: `warning makes-objects ${LOOK}.resource`,
    },
  ])('tells of $why', ({ manifest, want }) => {
    expect(told(manifest)).toContain(want);
  });
});

describe('the order of tasks', () => {
  const ordered = (...depends: string[]) =>
    withTasks([
      ...TASKS,
      ...depends.map((text, index) => ({
        name: `t${index}`,
        template: 'look',
        depends: text,
      })),
    ]);
  it.each<{ why: string; manifest: unknown; want: string }>([
    {
      why: 'a task that waits for itself',
      manifest: ordered('t0'),
      want: `error cycle ${MAIN}[3]`,
    },
    {
      why: 'tasks that wait for each other',
      manifest: ordered('t2', 't0 && look', '(t1)'),
      want: `error cycle ${MAIN}[3]`,
    },
    {
      why: 'a task in depends that is not there',
      manifest: ordered('look.Succeeded && ghost'),
      want: `error unknown-dependency ${MAIN}[3].depends`,
    },
    {
      why: 'a dependency that is not there',
      manifest: withTasks([
        ...TASKS,
        { name: 't0', template: 'look', dependencies: ['look', 'ghost'] },
      ]),
      want: `error unknown-dependency ${MAIN}[3].dependencies[1]`,
    },
    {
      why: 'a result that no task has',
      manifest: ordered('look.Done'),
      want: `error depends-syntax ${MAIN}[3].depends`,
    },
    ...['look &&', 'look gate', '(look', 'look)', 'look & gate', '|| look'].map(
      text => ({
        why: `an expression like "${text}"`,
        manifest: ordered(text),
        want: `error depends-syntax ${MAIN}[3].depends`,
      }),
    ),
    {
      why: 'both ways to wait',
      manifest: withTasks([
        ...TASKS,
        {
          name: 't0',
          template: 'look',
          depends: 'look',
          dependencies: ['look'],
        },
      ]),
      want: `error depends-syntax ${MAIN}[3].depends`,
    },
    {
      why: 'two tasks of one name',
      manifest: withTasks([...TASKS, { name: 'look', template: 'look' }]),
      want: `error duplicate-task ${MAIN}[3].name`,
    },
    {
      why: 'a template that is not there',
      manifest: withTasks([...TASKS, { name: 't0', template: 'ghost' }]),
      want: `error unknown-template ${MAIN}[3]`,
    },
    {
      why: 'a hook that is not there',
      manifest: withTasks([
        { ...TASKS[0], hooks: { exit: { template: 'ghost' } } },
        ...TASKS.slice(1),
      ]),
      want: `error unknown-template ${MAIN}[0].hooks.exit`,
    },
    {
      why: 'an inline template beside a name, which Argo would ignore',
      manifest: withTasks([
        ...TASKS,
        { name: 't0', template: 'gate', inline: step('x') },
      ]),
      want: `error inline-template ${MAIN}[3]`,
    },
    {
      why: 'an inline template',
      manifest: withTasks([...TASKS, { name: 't0', inline: step('x') }]),
      want: `error inline-template ${MAIN}[3]`,
    },
  ])('tells of $why', ({ manifest, want }) => {
    expect(told(manifest)).toContain(want);
  });

  it('takes every way to say it that Argo takes', () => {
    expect(
      told(
        ordered(
          'look.Succeeded||!(act.Failed && gate)',
          '( t0 )&&act.AnySucceeded',
        ),
      ),
    ).toEqual([]);
  });

  it('names the whole circle', () => {
    expect(lintTemplate(ordered('t1', 't0'))[0]?.message).toBe(
      'The tasks of main wait for each other: t0 → t1 → t0. Remove one of these dependencies',
    );
  });
});

describe('references to other WorkflowTemplates', () => {
  const manifest = withTasks([
    ...TASKS,
    {
      name: 'other',
      templateRef: { name: 'shared', template: 'main' },
    },
  ]);
  const shared = (spec: Json = {}) =>
    ({
      ...aPipeline(spec),
      metadata: { name: 'shared' },
    }) as unknown as WorkflowTemplate;

  it('warns where there is nowhere to look them up', () => {
    expect(told(manifest)).toEqual([`warning unknown-reference ${MAIN}[3]`]);
  });

  it('refuses those that do not exist, or lack the template', () => {
    expect(told(manifest, { lookup: () => undefined })).toEqual([
      `error unknown-reference ${MAIN}[3]`,
    ]);
    const lookup = () => shared({ templates: [] });
    expect(told(manifest, { lookup })).toEqual([
      `error unknown-reference ${MAIN}[3]`,
    ]);
  });

  it('looks into those that exist, and tells it where they are referred to', () => {
    expect(told(manifest, { lookup: () => shared() })).toEqual([]);
    const onlyGate = shared({ templates: [gate({ name: 'main' })] });
    expect(told(manifest, { lookup: () => onlyGate })).toContain(
      `warning gate-guards-nothing spec.templates[0]`,
    );
    const lookup = () =>
      shared({ templates: [gate({ name: 'main', suspend: { duration: 5 } })] });
    expect(told(manifest, { lookup })).toContain(
      `error gate-duration ${MAIN}[3]`,
    );
  });

  it('does not stumble over one that is none', () => {
    const lookup = () =>
      ({ metadata: 7, spec: 'x' }) as unknown as WorkflowTemplate;
    expect(told(manifest, { lookup })).toEqual([
      'error unreadable-reference spec.templates',
      `error unknown-reference ${MAIN}[3]`,
    ]);
  });
});

describe('parameters', () => {
  const passing = (task: Json, look: Json = {}) =>
    aPipeline({
      templates: [
        dag([{ ...TASKS[0], ...task }, ...TASKS.slice(1)]),
        step('look', look),
        gate(),
        step('act'),
      ],
    });
  const takes = (...names: Json[]) => ({ inputs: { parameters: names } });
  const args = (...parameters: Json[]) => ({ arguments: { parameters } });

  it.each<{ why: string; manifest: unknown; want: string }>([
    {
      why: 'a parameter of the workflow that is not declared',
      manifest: using('--n={{workflow.parameters.n}}'),
      want: `error undeclared-parameter ${LOOK}.container.args[0]`,
    },
    {
      why: 'an undeclared parameter in an expression',
      manifest: using("{{=asInt(workflow.parameters['n']) + 1}}"),
      want: `error undeclared-parameter ${LOOK}.container.args[0]`,
    },
    {
      why: 'an input that is not declared',
      manifest: using('{{inputs.parameters.n}}'),
      want: `error undeclared-parameter ${LOOK}.container.args[0]`,
    },
    {
      why: 'an artifact that is not declared',
      manifest: using('{{inputs.artifacts.pages.path}}'),
      want: `error undeclared-parameter ${LOOK}.container.args[0]`,
    },
    {
      why: 'an unknown part of the inputs',
      manifest: using('{{inputs.values.n}}'),
      want: `warning unknown-variable ${LOOK}.container.args[0]`,
    },
    {
      why: 'a task that another template has',
      manifest: using('{{tasks.act.outputs.result}}'),
      want: `error unknown-task ${LOOK}.container.args[0]`,
    },
    {
      why: 'an unknown variable',
      manifest: using('{{workflows.name}}'),
      want: `warning unknown-variable ${LOOK}.container.args[0]`,
    },
    {
      why: 'an unknown property of the workflow',
      manifest: using('{{workflow.colour}}'),
      want: `warning unknown-variable ${LOOK}.container.args[0]`,
    },
    {
      why: 'an output of the whole run that nothing makes',
      manifest: using('{{workflow.outputs.parameters.n}}'),
      want: `error unknown-output ${LOOK}.container.args[0]`,
    },
    {
      why: 'an item where nothing is repeated',
      manifest: passing(
        args({ name: 'n', value: '{{item}}' }),
        takes({ name: 'n' }),
      ),
      want: `error item-outside-loop ${MAIN}[0].arguments.parameters[0].value`,
    },
    {
      why: 'a task that is not waited for',
      manifest: passing(
        args({ name: 'n', value: '{{tasks.act.outputs.result}}' }),
        takes({ name: 'n' }),
      ),
      want: `error not-ended-before ${MAIN}[0].arguments.parameters[0].value`,
    },
    {
      why: 'a task that is not there',
      manifest: passing(
        args({ name: 'n', value: '{{tasks.ghost.outputs.result}}' }),
        takes({ name: 'n' }),
      ),
      want: `error unknown-task ${MAIN}[0].arguments.parameters[0].value`,
    },
    {
      why: 'an output that a task does not have',
      manifest: withTasks([
        ...TASKS,
        {
          name: 'last',
          template: 'act',
          depends: 'look',
          when: '{{tasks.look.outputs.parameters.n}} == 1',
        },
      ]),
      want: `error unknown-output ${MAIN}[3].when`,
    },
    {
      why: 'an unknown property of a task',
      manifest: withTasks([
        ...TASKS,
        {
          name: 'last',
          template: 'act',
          depends: 'look',
          when: '{{tasks.look.colour}} == red',
        },
      ]),
      want: `warning unknown-variable ${MAIN}[3].when`,
    },
    {
      why: 'an input that nobody supplies',
      manifest: passing({}, takes({ name: 'n' })),
      want: `error unsupplied-input ${MAIN}[0]`,
    },
    {
      why: 'an artifact that nobody supplies',
      manifest: passing(
        {},
        { inputs: { artifacts: [{ name: 'pages', path: '/p' }] } },
      ),
      want: `error unsupplied-input ${MAIN}[0]`,
    },
    {
      why: 'an input of the entrypoint that nobody supplies',
      manifest: aPipeline({
        templates: [
          dag(TASKS, takes({ name: 'n' })),
          step('look'),
          gate(),
          step('act'),
        ],
      }),
      want: 'error unsupplied-input spec.entrypoint',
    },
    {
      why: 'an argument that goes nowhere',
      manifest: passing(args({ name: 'n', value: '1' })),
      want: `warning unknown-argument ${MAIN}[0].arguments.parameters[0]`,
    },
    {
      why: 'an argument without a value',
      manifest: passing(args({ name: 'n' }), takes({ name: 'n' })),
      want: `error argument-without-value ${MAIN}[0].arguments.parameters[0]`,
    },
    {
      why: 'an artifact from nowhere',
      manifest: passing(
        { arguments: { artifacts: [{ name: 'pages' }] } },
        { inputs: { artifacts: [{ name: 'pages', path: '/p' }] } },
      ),
      want: `error argument-without-value ${MAIN}[0].arguments.artifacts[0]`,
    },
    {
      why: 'a parameter that nobody can supply',
      manifest: aPipeline({ arguments: { parameters: [{ name: 'colour' }] } }),
      want: 'error unsupplied-parameter spec.arguments.parameters[0]',
    },
    {
      why: 'a platform parameter from nowhere',
      manifest: aPipeline({ arguments: { parameters: [{ name: 'bucket' }] } }),
      want: 'error unsupplied-parameter spec.arguments.parameters[0]',
    },
    {
      why: 'a platform parameter that the pipeline sets',
      manifest: aPipeline({
        arguments: { parameters: [{ name: 'bucket', value: 'mine' }] },
      }),
      want: 'warning platform-parameter spec.arguments.parameters[0]',
    },
  ])('tells of $why', ({ manifest, want }) => {
    expect(told(manifest)).toContain(want);
  });

  it.each<{ why: string; manifest: unknown }>([
    {
      why: 'an item of a loop, and results of what ended before',
      manifest: withTasks(
        [
          ...TASKS,
          {
            name: 'each',
            template: 'take',
            depends: 'act',
            withParam: '{{tasks.look.outputs.result}}',
            when: '{{item.on}} == true',
            hooks: {
              exit: {
                template: 'take',
                ...args({ name: 'n', value: '{{tasks.each.status}}' }),
              },
            },
            ...args({ name: 'n', value: '{{item}} {{=tasks.look.status}}' }),
          },
        ],
        step('take', {
          ...takes({ name: 'n' }, { name: 'm', default: '1' }),
          container: container({
            args: [
              '{{inputs.parameters.n}}{{inputs.parameters}}{{=inputs.parameters.m}}{{pod.name}}{{workflow.labels.a.b/c}}{{workflow.creationTimestamp.RFC3339}}{{retries}}',
              'unclosed {{',
            ],
          }),
        }),
      ),
    },
    {
      why: 'outputs of a group, and one for the whole run',
      manifest: aPipeline({
        templates: [
          dag([
            { name: 'look', template: 'group' },
            { name: 'gate', template: 'gate', depends: 'look' },
            {
              name: 'act',
              template: 'act',
              depends: 'gate',
              when: '{{tasks.look.outputs.parameters.n}} == 1',
            },
          ]),
          {
            name: 'group',
            steps: [
              [{ name: 'one', template: 'look' }],
              [
                {
                  name: 'two',
                  template: 'act',
                  when: '{{steps.one.outputs.parameters.n}} == 1',
                },
              ],
            ],
            outputs: {
              parameters: [
                {
                  name: 'n',
                  valueFrom: {
                    parameter: '{{steps.one.outputs.parameters.n}}',
                  },
                },
              ],
            },
          },
          step('look', {
            outputs: {
              parameters: [
                { name: 'n', globalName: 'n', valueFrom: { path: '/n' } },
              ],
            },
            container: container({ args: ['{{outputs.parameters.n.path}}'] }),
          }),
          gate(),
          step('act', {
            container: container({
              args: ['{{workflow.outputs.parameters.n}}'],
            }),
          }),
        ],
      }),
    },
  ])('says nothing of $why', ({ manifest }) => {
    expect(told(manifest)).toEqual([]);
  });

  it('knows that a step of the same row has not ended', () => {
    const manifest = aPipeline({
      templates: [
        {
          name: 'main',
          steps: [
            [
              { name: 'one', template: 'look' },
              {
                name: 'two',
                template: 'look',
                when: '{{steps.one.status}} == 1',
              },
            ],
            [{ name: 'gate', template: 'gate' }],
            [{ name: 'act', template: 'act' }],
          ],
        },
        step('look'),
        gate(),
        step('act'),
      ],
    });
    expect(told(manifest)).toEqual([
      'error not-ended-before spec.templates[0].steps[0][1].when',
    ]);
  });
});

describe('pods', () => {
  it.each<{ why: string; manifest: unknown; want: string }>([
    {
      why: 'no image',
      manifest: withContainer({ image: '' }),
      want: `error no-image ${LOOK}.container`,
    },
    {
      why: 'the latest image',
      manifest: withContainer({ image: 'registry.example:5000/step:latest' }),
      want: `warning image-latest ${LOOK}.container.image`,
    },
    {
      why: 'an image without a version',
      manifest: withContainer({ image: 'registry.example:5000/step' }),
      want: `warning image-latest ${LOOK}.container.image`,
    },
    {
      why: 'no limits',
      manifest: withContainer({ resources: undefined }),
      want: `error no-limits ${LOOK}.container.resources.limits`,
    },
    {
      why: 'no requests',
      manifest: withContainer({ resources: { limits: resources.limits } }),
      want: `warning no-requests ${LOOK}.container.resources.requests`,
    },
    {
      why: 'no security context',
      manifest: withContainer({ securityContext: undefined }),
      want: `error security-context ${LOOK}.container.securityContext`,
    },
    ...Object.keys(security)
      .filter(field => field !== 'readOnlyRootFilesystem')
      .map(field => ({
        why: `a security context without ${field}`,
        manifest: withContainer({
          securityContext: { ...security, [field]: undefined },
        }),
        want: `error security-context ${LOOK}.container.securityContext`,
      })),
    {
      why: 'a root file system that can be written',
      manifest: withContainer({
        securityContext: { ...security, readOnlyRootFilesystem: false },
      }),
      want: `warning writable-root ${LOOK}.container.securityContext`,
    },
    {
      why: 'a privileged container',
      manifest: withContainer({
        securityContext: { ...security, privileged: true },
      }),
      want: `error privileged ${LOOK}.container.securityContext.privileged`,
    },
    {
      why: 'root',
      manifest: withContainer({
        securityContext: { ...security, runAsUser: 0 },
      }),
      want: `error root-user ${LOOK}.container.securityContext.runAsUser`,
    },
    {
      why: 'added capabilities',
      manifest: withContainer({
        securityContext: {
          ...security,
          capabilities: { drop: ['ALL'], add: ['NET_ADMIN'] },
        },
      }),
      want: `error capabilities ${LOOK}.container.securityContext.capabilities.add`,
    },
    {
      why: 'a weak sidecar',
      manifest: withLook(
        step('look', { sidecars: [container({ securityContext: {} })] }),
      ),
      want: `error security-context ${LOOK}.sidecars[0].securityContext`,
    },
    {
      why: 'a weak script',
      manifest: withLook(
        step('look', {
          container: undefined,
          script: container({ securityContext: {} }),
        }),
      ),
      want: `error security-context ${LOOK}.script.securityContext`,
    },
    {
      why: 'a folder of the node',
      manifest: aPipeline({
        volumes: [{ name: 'host', hostPath: { path: '/' } }],
      }),
      want: 'error host-path spec.volumes[0].hostPath',
    },
    {
      why: "the node's network",
      manifest: aPipeline({ hostNetwork: true }),
      want: 'error host-namespace spec.hostNetwork',
    },
    {
      why: 'a patch of the pod',
      manifest: withLook(step('look', { podSpecPatch: '{}' })),
      want: `warning pod-spec-patch ${LOOK}.podSpecPatch`,
    },
    {
      why: 'no deadline',
      manifest: withLook(step('look', { activeDeadlineSeconds: undefined })),
      want: `warning no-deadline ${LOOK}`,
    },
  ])('tells of $why', ({ manifest, want }) => {
    expect(told(manifest)).toContain(want);
  });

  describe("the patch for Argo's containers", () => {
    const { initContainers, containers } = EXECUTOR_PATCH;
    const warned = `warning pod-spec-patch ${LOOK}.podSpecPatch`;
    const lint = (patch: object) =>
      told(withLook(step('look', { podSpecPatch: JSON.stringify(patch) })));

    it('is accepted', () => {
      expect(lint(EXECUTOR_PATCH)).toEqual(told(withLook(step('look'))));
    });

    it.each([
      { initContainers: [{ ...initContainers[0], image: 'other:1' }] },
      { containers: [{ name: 'wait', securityContext: { privileged: true } }] },
      { containers: [...containers, { name: 'main' }] },
      { hostPID: true },
    ])('is not accepted with %j', change => {
      expect(lint({ ...EXECUTOR_PATCH, ...change })).toContain(warned);
    });

    it('is not accepted on a step without these containers', () => {
      const podSpecPatch = JSON.stringify(EXECUTOR_PATCH);
      expect(
        told(withLook({ name: 'look', data: {}, podSpecPatch })),
      ).toContain(warned);
    });
  });

  it('only warns of the containers in a patch', () => {
    const secret = { secretKeyRef: { name: 'token', key: 'token' } };
    const initContainers = [
      {
        name: 'prepare',
        env: [{ name: 'TOKEN', valueFrom: secret }],
        volumeMounts: [{ name: 'key', mountPath: '/key' }],
      },
    ];
    const look = step('look', {
      podSpecPatch: JSON.stringify({ initContainers }),
    });
    const manifest = aPipeline({
      volumes: [{ name: 'key', secret: { secretName: 'key' } }],
      templates: [dag(TASKS), look, gate(), step('act')],
    });
    const added = `${LOOK}.podSpecPatch.initContainers[0]`;
    const problems = told(manifest, { safeSecrets: [] });
    expect(problems.filter(line => line.startsWith('error'))).toEqual([]);
    expect(problems).toEqual(
      expect.arrayContaining([
        `warning no-image ${added}`,
        `warning secret-before-gate ${added}.env[0].valueFrom.secretKeyRef`,
        `warning secret-before-gate ${added}.volumeMounts`,
      ]),
    );
  });

  it.each([
    ['gate-seconds', '1h'],
    ['run-seconds', '90000'],
    ['preselected', '{"failing_line":true}'],
  ])('warns that the annotation %s: %s has no effect', (name, text) => {
    expect(told(annotated(name, text))).toEqual([
      `warning ignored-annotation metadata.annotations["agent-workloads.io/${name}"]`,
    ]);
  });

  it('counts what the pod and the defaults of all templates say', () => {
    expect(
      told(
        aPipeline({
          securityContext: {
            runAsNonRoot: true,
            seccompProfile: { type: 'RuntimeDefault' },
          },
          templateDefaults: {
            activeDeadlineSeconds: 60,
            container: {
              resources,
              securityContext: {
                allowPrivilegeEscalation: false,
                readOnlyRootFilesystem: true,
                capabilities: { drop: ['ALL'] },
              },
            },
            script: { resources },
          },
          templates: [
            dag(TASKS),
            { name: 'look', container: { image: 'step:1', resources: {} } },
            gate(),
            {
              name: 'act',
              script: { image: 'step@sha256:00', securityContext: security },
            },
          ],
        }),
      ),
    ).toEqual([]);
  });
});

describe('gates', () => {
  it.each<{ why: string; manifest: unknown; want: string }>([
    {
      why: 'no gate at all',
      manifest: aPipeline({
        templates: [dag([{ name: 'look', template: 'look' }]), step('look')],
      }),
      want: 'warning no-gate spec.templates',
    },
    {
      why: 'a gate that no task leads to',
      manifest: withTasks([TASKS[0] ?? {}, { name: 'act', template: 'act' }]),
      want: 'error gate-unreachable spec.templates[2]',
    },
    {
      why: 'a gate whose condition is never true',
      manifest: withTasks([
        TASKS[0] ?? {},
        { ...TASKS[1], when: "'false'" },
        TASKS[2] ?? {},
      ]),
      want: `error gate-unreachable ${MAIN}[1].when`,
    },
    {
      why: 'a gate with a condition',
      manifest: withTasks([
        TASKS[0] ?? {},
        { ...TASKS[1], when: '{{workflow.parameters.job_id}} != test' },
        TASKS[2] ?? {},
      ]),
      want: `warning gate-conditional ${MAIN}[1].when`,
    },
    {
      why: 'a pipeline that goes on after a rejection',
      manifest: withTasks([
        TASKS[0] ?? {},
        { ...TASKS[1], continueOn: { failed: true } },
        TASKS[2] ?? {},
      ]),
      want: `error gate-ignored ${MAIN}[1].continueOn`,
    },
    {
      why: 'a task that runs after a rejection',
      manifest: withTasks([
        ...TASKS,
        { name: 'clean', template: 'act', depends: 'gate.Failed' },
      ]),
      want: `warning gate-ignored ${MAIN}[3].depends`,
    },
    {
      why: 'a gate in a hook',
      manifest: withTasks([
        { ...TASKS[0], hooks: { exit: { template: 'gate' } } },
        ...TASKS.slice(1),
      ]),
      want: `error gate-in-hook ${MAIN}[0].hooks.exit`,
    },
    {
      why: 'a gate in an exit handler of a task',
      manifest: withTasks([{ ...TASKS[0], onExit: 'gate' }, ...TASKS.slice(1)]),
      want: `error gate-in-hook ${MAIN}[0].onExit`,
    },
    {
      why: 'a gate that nothing waits for',
      manifest: withTasks([
        ...TASKS.slice(0, 2),
        { name: 'act', template: 'act', depends: 'look' },
      ]),
      want: 'warning gate-guards-nothing spec.templates[0]',
    },
    {
      why: 'a gate that opens by itself',
      manifest: withGate({ suspend: { duration: 30 } }),
      want: 'error gate-duration spec.templates[2]',
    },
    {
      why: 'a gate that is tried again',
      manifest: withGate({ retryStrategy: { limit: 2 } }),
      want: 'error gate-retried spec.templates[2]',
    },
    {
      why: 'a gate in a loop',
      manifest: withTasks([
        TASKS[0] ?? {},
        { ...TASKS[1], withItems: [1, 2] },
        TASKS[2] ?? {},
      ]),
      want: 'error gate-in-loop spec.templates[2]',
    },
    {
      why: 'a gate with outputs',
      manifest: withGate({
        outputs: { parameters: [{ name: 'x', valueFrom: { supplied: {} } }] },
      }),
      want: 'error gate-outputs spec.templates[2]',
    },
    {
      why: 'more gates than a workload keeps',
      manifest: withTasks(
        Array.from({ length: 9 }, (_, index) => ({
          name: `gate-${index}`,
          template: 'gate',
        })),
      ),
      want: 'error too-many-gates spec.templates',
    },
  ])('tells of $why', ({ manifest, want }) => {
    expect(told(manifest)).toContain(want);
  });

  it('finds a gate inside groups', () => {
    const manifest = aPipeline({
      templates: [
        dag([
          { name: 'group', template: 'group' },
          { name: 'act', template: 'act', depends: 'group' },
        ]),
        { name: 'group', steps: [[{ name: 'gate', template: 'gate' }]] },
        gate(),
        step('act'),
      ],
    });
    expect(told(manifest)).toEqual([]);
  });
});

describe('files of agents', () => {
  it('says which approval steps get if there are several gates', () => {
    const reading = (configMap: string) =>
      told(
        aPipeline({
          volumes: [{ name: 'in', configMap: { name: configMap } }],
          templates: [
            dag([
              { name: 'look', template: 'look' },
              { name: 'first', template: 'gate', depends: 'look' },
              { name: 'second', template: 'gate', depends: 'first' },
            ]),
            gate(),
            step('look', {
              outputs: {
                artifacts: [
                  {
                    name: 'proposal',
                    path: '/agent/out/proposal.json',
                    archive: { none: {} },
                  },
                ],
              },
            }),
          ],
        }),
      );
    const found = expect.stringContaining('gate-approval-unnamed');
    expect(reading('{{workflow.name}}-approved')).toContainEqual(found);
    expect(reading('{{workflow.name}}-approved-first')).not.toContainEqual(
      found,
    );
  });

  const writing = (name: string, overrides: Json = {}) =>
    withLook(
      step('look', {
        outputs: {
          artifacts: [
            {
              name,
              path: `/agent/out/${name}`,
              archive: { none: {} },
              ...overrides,
            },
          ],
        },
      }),
    );
  const at = `${LOOK}.outputs.artifacts[0]`;
  it.each<{ why: string; manifest: unknown; want: string }>([
    {
      why: 'packed evidence',
      manifest: writing('evidence', { archive: undefined }),
      want: `warning evidence-packed ${at}`,
    },
    {
      why: 'a packed proposal',
      manifest: writing('proposal', { archive: undefined }),
      want: `error proposal-packed ${at}`,
    },
    {
      why: 'a proposal that can be missing',
      manifest: writing('proposal', { optional: true }),
      want: `error proposal-optional ${at}`,
    },
    {
      why: 'a proposal whose approval no step reads',
      manifest: writing('proposal'),
      want: `error approval-not-read ${at}`,
    },
    {
      why: 'a name that looks as if it had a meaning',
      manifest: writing('Proposals'),
      want: `warning artifact-name ${at}`,
    },
  ])('tells of $why', ({ manifest, want }) => {
    expect(told(manifest)).toContain(want);
  });

  it('accepts an optional proposal if a conditional step can write it instead', () => {
    const proposing = (name: string, optional: boolean) =>
      step(name, {
        outputs: {
          artifacts: ['proposal', 'evidence'].map(artifact => ({
            name: artifact,
            path: `/agent/out/${artifact}`,
            archive: { none: {} },
            optional,
          })),
        },
      });
    const input = { name: 'evidence', optional: true };
    const from = '{{tasks.model.outputs.artifacts.evidence}}';
    const when = '{{workflow.parameters.use_model}} == true';
    const manifest = aPipeline({
      arguments: {
        parameters: [{ name: 'job_id' }, { name: 'use_model', value: 'false' }],
      },
      volumes: [
        {
          name: 'in',
          configMap: { name: '{{workflow.name}}-approved', optional: true },
        },
      ],
      templates: [
        dag([
          { name: 'look', template: 'look' },
          { name: 'model', template: 'model', depends: 'look', when },
          {
            name: 'gate',
            template: 'gate',
            depends: 'model.Succeeded || model.Skipped',
          },
          {
            name: 'act',
            template: 'act',
            depends: 'gate.Succeeded',
            arguments: { artifacts: [{ ...input, from }] },
          },
        ]),
        proposing('look', true),
        proposing('model', false),
        gate(),
        step('act', { inputs: { artifacts: [{ ...input, path: '/in' }] } }),
      ],
    });
    expect(told(manifest)).toEqual([]);
  });
});

describe('Secrets', () => {
  const key = { secretKeyRef: { name: 'bank', key: 'token' } };
  const paying = (overrides: Json = {}) =>
    step('pay', {
      container: container({ env: [{ name: 'TOKEN', valueFrom: key }] }),
      ...overrides,
    });
  const withPay = (task: Json, pay = paying()) =>
    withTasks([...TASKS, { name: 'pay', template: 'pay', ...task }], pay);
  const PAY = 'spec.templates[4]';
  const ENV = `${PAY}.container.env[0].valueFrom.secretKeyRef`;
  const vault = (volume: Json) => [{ name: 'vault', ...volume }];
  const mounting = paying({
    container: container({
      volumeMounts: [{ name: 'vault', mountPath: '/vault' }],
    }),
  });
  const sharing = (volume: Json, pay: Json) =>
    aPipeline({
      volumes: vault(volume),
      templates: [dag([{ name: 'pay', template: 'pay' }]), pay],
    });

  it.each<{ why: string; manifest: unknown; at?: string }>([
    { why: 'at the start', manifest: withPay({}) },
    { why: 'beside the gate', manifest: withPay({ depends: 'look' }) },
    {
      why: 'after a rejection, too',
      manifest: withPay({ depends: 'gate.Succeeded || gate.Failed' }),
    },
    {
      why: 'after a rejection only',
      manifest: withPay({ depends: 'look && !gate' }),
    },
    {
      why: 'after what a rejection leaves out',
      manifest: withPay({ depends: 'act.Omitted' }),
    },
    {
      why: 'after a gate that may be skipped',
      manifest: withTasks(
        [
          { name: 'gate', template: 'gate', when: '{{workflow.name}} == a' },
          { name: 'pay', template: 'pay', depends: 'gate' },
        ],
        paying(),
      ),
    },
    {
      why: 'in a hook of a step before the gate',
      manifest: withTasks(
        [
          { ...TASKS[0], hooks: { exit: { template: 'pay' } } },
          ...TASKS.slice(1),
        ],
        paying(),
      ),
    },
    {
      why: 'in the exit handler, which runs after a rejection, too',
      manifest: aPipeline({
        onExit: 'pay',
        templates: [dag(TASKS), step('look'), gate(), step('act'), paying()],
      }),
    },
    {
      why: 'as variables',
      manifest: withPay(
        {},
        paying({
          container: container({ envFrom: [{ secretRef: { name: 'bank' } }] }),
        }),
      ),
      at: `${PAY}.container.envFrom[0].secretRef`,
    },
    {
      why: 'for an upload',
      manifest: withPay(
        {},
        step('pay', {
          outputs: {
            artifacts: [
              {
                name: 'x',
                path: '/x',
                s3: { secretKeySecret: { name: 'bank' } },
              },
            ],
          },
        }),
      ),
      at: `${PAY}.outputs.artifacts[0].s3.secretKeySecret`,
    },
    {
      why: 'as a shared volume',
      manifest: sharing({ secret: { secretName: 'bank' } }, mounting),
      at: 'spec.volumes[0].secret',
    },
    {
      why: 'as a part of a volume',
      manifest: sharing(
        { projected: { sources: [{ secret: { name: 'bank' } }] } },
        mounting,
      ),
      at: 'spec.volumes[0].projected.sources[0].secret',
    },
    {
      why: 'from the defaults',
      manifest: aPipeline({
        templateDefaults: {
          container: { envFrom: [{ secretRef: { name: 'bank' } }] },
        },
      }),
      at: 'spec.templateDefaults.container.envFrom[0].secretRef',
    },
  ])('finds one that a step has $why', ({ manifest, at = ENV }) => {
    const want = `error secret-before-gate ${at}`;
    expect(told(manifest, { safeSecrets: ['model'] })).toContain(want);
    expect(told(manifest, { safeSecrets: ['bank'] })).not.toContain(want);
  });

  it.each<{ why: string; manifest: unknown }>([
    { why: 'after the gate', manifest: withPay({ depends: 'gate' }) },
    { why: 'later', manifest: withPay({ depends: '(look || look) && act' }) },
    {
      why: 'after a failure of an approved step',
      manifest: withPay({ depends: 'act.Failed' }),
    },
    {
      why: 'after a group with a gate',
      manifest: aPipeline({
        templates: [
          {
            name: 'main',
            steps: [
              [{ name: 'group', template: 'group' }],
              [{ name: 'pay', template: 'pay' }],
            ],
          },
          { name: 'group', steps: [[{ name: 'gate', template: 'gate' }]] },
          gate(),
          paying(),
        ],
      }),
    },
  ])('allows one $why', ({ manifest }) => {
    expect(told(manifest, { safeSecrets: [] })).toEqual([]);
  });

  it('ignores a shared volume that no step before the gate mounts', () => {
    const manifest = sharing({ secret: { secretName: 'bank' } }, step('pay'));
    expect(told(manifest, { safeSecrets: [] })).toEqual([
      'warning no-gate spec.templates',
    ]);
  });

  it('looks into other WorkflowTemplates', () => {
    const manifest = withTasks([
      ...TASKS,
      { name: 'other', templateRef: { name: 'shared', template: 'main' } },
    ]);
    const shared = aPipeline({
      templates: [dag([{ name: 'pay', template: 'pay' }]), paying()],
    }) as unknown as WorkflowTemplate;
    expect(
      told(manifest, { lookup: () => shared, safeSecrets: [] }),
    ).toContainEqual(
      expect.stringContaining(`error secret-before-gate ${MAIN}[3]`),
    );
  });

  it('only warns if it does not know the environment', () => {
    expect(lintTemplate(withPay({}))).toEqual([
      {
        severity: 'warning',
        rule: 'secret-before-gate',
        path: ENV,
        message:
          "The step pay has the Secret bank before anybody approves. It's unknown whether the environment allows this. Check that the Secret can do no harm",
      },
    ]);
  });
});

describe('annotations', () => {
  const at = (name: string) =>
    `metadata.annotations["agent-workloads.io/${name}"]`;
  it.each<{ why: string; manifest: unknown; want: string }>([
    {
      why: 'a floor that is not JSON',
      manifest: annotated('approval-floor', '{'),
      want: `error approval-floor ${at('approval-floor')}`,
    },
    {
      why: 'a floor with a misspelt key',
      manifest: annotated('approval-floor', '{"approver":[]}'),
      want: `error approval-floor ${at('approval-floor')}`,
    },
    {
      why: 'a floor with an unknown time-out',
      manifest: annotated('approval-floor', '{"onTimeout":"Approve"}'),
      want: `error approval-floor ${at('approval-floor')}`,
    },
    {
      why: 'a floor that would allow self-approval',
      manifest: annotated('approval-floor', '{"allowSelfApproval":true}'),
      want: `warning approval-floor ${at('approval-floor')}`,
    },
    {
      why: 'defaults that are not JSON',
      manifest: annotated('approval-defaults', '{'),
      want: `error approval-defaults ${at('approval-defaults')}`,
    },
    {
      why: 'defaults that would allow self-approval',
      manifest: annotated('approval-defaults', '{"allowSelfApproval":true}'),
      want: `error approval-defaults ${at('approval-defaults')}`,
    },
    {
      why: 'a parameter of people that is not declared',
      manifest: annotated('user-parameters', 'colour'),
      want: `error user-parameters ${at('user-parameters')}`,
    },
    {
      why: 'a target parameter that is not declared',
      manifest: annotated('target-parameter', 'component'),
      want: `error target-parameter ${at('target-parameter')}`,
    },
    {
      why: 'a platform parameter for people',
      manifest: annotated('user-parameters', 'bucket'),
      want: `warning user-parameters ${at('user-parameters')}`,
    },
    {
      why: 'a built-in parameter for people',
      manifest: annotated('user-parameters', 'job_id'),
      want: `warning user-parameters ${at('user-parameters')}`,
    },
    {
      why: 'types that are not JSON',
      manifest: annotated('parameter-types', 'job_id: text'),
      want: `error parameter-types ${at('parameter-types')}`,
    },
    {
      why: 'a type that nobody knows',
      manifest: annotated('parameter-types', '{"job_id":"colour"}'),
      want: `error parameter-types ${at('parameter-types')}`,
    },
    {
      why: 'the type of a parameter that is not there',
      manifest: annotated('parameter-types', '{"colour":"text"}'),
      want: `warning parameter-types ${at('parameter-types')}`,
    },
    {
      why: 'an owner that is no entity',
      manifest: annotated('owner', 'group:default/a b'),
      want: `warning entity-ref ${at('owner')}`,
    },
  ])('tells of $why', ({ manifest, want }) => {
    expect(told(manifest)).toContain(want);
  });

  it('takes good ones', () => {
    const spec = {
      arguments: { parameters: [{ name: 'n' }] },
    };
    expect(
      told(
        aPipeline(spec, {
          annotations: {
            'agent-workloads.io/user-parameters': 'n',
            'agent-workloads.io/parameter-types': '{"n":"integer"}',
            'agent-workloads.io/owner': 'group:default/risk',
            'agent-workloads.io/dependency-of': 'component:shop, api:default/x',
          },
        }),
      ),
    ).toEqual([]);
  });
});

describe('whatever it is given', () => {
  const deep = (depth: number) => {
    let value: unknown = 1;
    for (let index = 0; index < depth; index += 1) value = { a: value };
    return value;
  };
  const quickly = (manifest: unknown) => {
    const start = process.hrtime.bigint();
    const problems = lintTemplate(manifest);
    expect(Number(process.hrtime.bigint() - start) / 1e9).toBeLessThan(5);
    return problems.map(({ rule }) => rule);
  };

  it.each<[string, unknown]>([
    ['nesting', aPipeline({ x: deep(100_000) })],
    ['values', aPipeline({ x: Array.from({ length: 60_000 }, () => 1) })],
    ['text', aPipeline({ x: 'x'.repeat(2_000_000) })],
    [
      'templates',
      aPipeline({
        templates: Array.from({ length: 501 }, (_, i) => ({ name: `${i}` })),
      }),
    ],
    [
      'tasks',
      withTasks(
        Array.from({ length: 2001 }, (_, i) => ({
          name: `${i}`,
          template: 'look',
        })),
      ),
    ],
  ])('refuses too much %s', (_, manifest) => {
    expect(quickly(manifest)).toEqual(['too-large']);
  });

  it('ends with pipelines that call themselves over and over', () => {
    const names = Array.from({ length: 40 }, (_, i) => `g${i}`);
    const groups = names.map(name =>
      dag(
        names.map(other => ({ name: other, template: other })),
        { name },
      ),
    );
    expect(
      quickly(withTasks([...TASKS, { name: 'g0', template: 'g0' }], ...groups)),
    ).toEqual(['too-large']);
  });

  it('ends with two hundred tasks that all wait for each other', () => {
    const tasks = Array.from({ length: 190 }, (_, i) => ({
      name: `t${i}`,
      template: 'look',
      depends: `t${(i + 1) % 190}`,
    }));
    expect(quickly(withTasks([...TASKS, ...tasks]))).toContain('cycle');
  });

  it('ends with endless braces, and tells no more than people read', () => {
    expect(quickly(using('{'.repeat(1_000_000)))).toEqual([]);
    expect(quickly(using('{{inputs.parameters.a}} '.repeat(1000)))).toEqual([
      'undeclared-parameter',
    ]);
    const many = Array.from(
      { length: 400 },
      (_, i) => `{{inputs.parameters.a${i}}}`,
    );
    const rules = quickly(using(many.join('')));
    expect(rules).toHaveLength(200);
    expect(rules.at(-1)).toBe('more');
  });

  it.each<[string, unknown]>([
    ['nothing', undefined],
    ['null', null],
    ['a list', []],
    ['a number', 7],
    [
      'nulls all over',
      JSON.parse(JSON.stringify(aPipeline()).replace(/\{\}/g, 'null')),
    ],
    [
      'names of Object',
      aPipeline({
        templates: [dag([{ name: 'constructor', template: '__proto__' }])],
      }),
    ],
    [
      'a key __proto__',
      JSON.parse('{"__proto__":{"kind":"x"},"metadata":{"__proto__":1}}'),
    ],
  ])('answers %s with problems', (_, manifest) => {
    expect(lintTemplate(manifest).length).toBeGreaterThan(0);
  });

  it('never throws, whichever part of a pipeline is something else', () => {
    const odd: unknown[] = [null, 7, 'x', [], {}, [[]], [null], { name: 1 }];
    const visit = (value: unknown, change: (next: unknown) => unknown) => {
      for (const other of odd)
        expect(() => lintTemplate(change(other))).not.toThrow();
      if (typeof value !== 'object' || value === null) return;
      for (const [key, inner] of Object.entries(value))
        visit(inner, next => {
          const copy = Array.isArray(value) ? [...value] : { ...value };
          Object.assign(copy, { [key]: next });
          return change(copy);
        });
    };
    visit(aPipeline({ onExit: 'act' }), next => next);
  });
});

it.each([
  [200, 200],
  [2000, 110],
])(
  'looks at %i tasks that wait for up to %i others in bounded time',
  (count, waits) => {
    const tasks = Array.from({ length: count }, (_, index) => ({
      name: `t${index}`,
      template: 'work',
      dependencies: [],
      ...(index > 0 && {
        dependencies: undefined,
        depends: Array.from(
          { length: Math.min(index, waits) },
          (_each, back) => `t${index - 1 - back}`,
        ).join('&&'),
      }),
    }));
    const start = process.cpuUsage();
    lintTemplate({
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'WorkflowTemplate',
      metadata: { name: 'dense' },
      spec: {
        entrypoint: 'main',
        templates: [
          { name: 'main', dag: { tasks } },
          { name: 'work', container: { image: 'a' } },
        ],
      },
    });
    expect(process.cpuUsage(start).user).toBeLessThan(20_000_000);
  },
  60_000,
);

describe('a template that was written for argo submit', () => {
  const withPrefix = (value: string) =>
    aPipeline({ arguments: { parameters: [{ name: 'prefix', value }] } });

  it.each([
    ['warning', 'value for prefix is never used', withPrefix('scratch')],
    ['warning', '(30) is replaced', aPipeline({ activeDeadlineSeconds: 30 })],
    [
      'warning',
      'never runs after a rejection',
      withTasks([
        ...TASKS,
        { name: 'undo', template: 'act', depends: 'gate.Failed' },
      ]),
    ],
    [
      'error',
      'chooses its template at run time',
      withTasks([
        ...TASKS,
        { name: 'any', template: '{{workflow.parameters.job_id}}' },
      ]),
    ],
  ])('gets the %s "%s"', (severity, text, manifest) => {
    expect(lintTemplate(manifest)).toMatchObject([
      { severity, message: expect.stringContaining(text) },
    ]);
  });

  it('may end with a group whose steps wait for its gate', () => {
    expect(
      told(
        withTasks(
          [{ name: 'eu', template: 'region' }],
          dag(TASKS, { name: 'region' }),
        ),
      ),
    ).toEqual([]);
  });
});
