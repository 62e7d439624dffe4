import { describe, expect, it } from 'vitest';
import { advance } from '../../../src/argo/core/advance';
import type { Facts } from '../../../src/argo/core/Operation';
import type { Workflow, WorkflowSpec } from '../../../src/argo/model';

const facts: Facts = {
  now: new Date('2026-11-23T16:00:00Z'),
  pods: new Map(),
  configMap: name =>
    name === 'unlabelled' ? { labels: {}, data: { a: '1' } } : undefined,
  workflowTemplate: () => undefined,
  artifactRepository: () => ({ ok: { artifactRepository: {} } }),
};

const container = { image: 'i', command: ['true'] };
const main = (template: object) => ({
  entrypoint: 'main',
  templates: [
    { name: 'main', ...template },
    { name: 'leaf', container },
  ],
});
const dag = (...tasks: object[]) => main({ dag: { tasks } });

function start(spec: object): Workflow {
  return advance(
    {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Workflow',
      metadata: {
        name: 'w',
        namespace: 'lab',
        uid: 'u',
        labels: { team: 'a' },
      },
      spec: spec as WorkflowSpec,
    },
    facts,
  ).workflow;
}

const REFUSED = 'is not supported by the embedded cluster';

describe('a spec that this engine can not run as Argo would', () => {
  it.each([
    ['spec.hooks', { ...main({ container }), hooks: { exit: {} } }],
    [
      'spec.synchronization',
      { ...main({ container }), synchronization: { mutexes: [{}] } },
    ],
    [
      'spec.volumeClaimTemplates',
      { ...main({ container }), volumeClaimTemplates: [{}] },
    ],
    ['spec.podSpecPatch', { ...main({ container }), podSpecPatch: '{}' }],
    [
      'templates.main.podSpecPatch',
      main({
        container,
        podSpecPatch:
          '{ initContainers: [], containers: [{ name: wait, image: other }] }',
      }),
    ],
    ['templates.main.resource', main({ resource: { action: 'create' } })],
    ['templates.main.http', main({ http: { url: 'x' } })],
    ['templates.main.plugin', main({ plugin: { x: {} } })],
    ['templates.main.data', main({ data: {} })],
    ['templates.main.containerSet', main({ containerSet: {} })],
    ['templates.main.memoize', main({ container, memoize: { key: 'a' } })],
    ['templates.main.daemon', main({ container, daemon: true })],
    ['templates.main.sidecars', main({ container, sidecars: [{}] })],
    [
      'templates.main.initContainers',
      main({ container, initContainers: [{}] }),
    ],
    ['templates.main.timeout', main({ container, timeout: '1s' })],
    ['templates.main.parallelism', main({ container, parallelism: 1 })],
    [
      'templates.main.retryStrategy.expression',
      main({ container, retryStrategy: { expression: 'true' } }),
    ],
    [
      'templates.main.dag.tasks.a.hooks',
      dag({ name: 'a', template: 'leaf', hooks: {} }),
    ],
    [
      'templates.main.dag.tasks.a.inline',
      dag({ name: 'a', inline: { container } }),
    ],
    [
      'templates.main.outputs.parameters.p.valueFrom.expression',
      main({
        container,
        outputs: {
          parameters: [{ name: 'p', valueFrom: { expression: '1' } }],
        },
      }),
    ],
    [
      'templates.main.inputs.artifacts.g.git',
      main({ container, inputs: { artifacts: [{ name: 'g', git: {} }] } }),
    ],
    [
      'templates.main.outputs.artifacts.z.archive.zip',
      main({
        container,
        outputs: {
          artifacts: [{ name: 'z', path: '/z', archive: { zip: {} } }],
        },
      }),
    ],
    [
      'templates.main.outputs.artifacts.g.globalName',
      main({
        container,
        outputs: { artifacts: [{ name: 'g', path: '/g', globalName: 'all' }] },
      }),
    ],
    [
      'spec.volumes.v.persistentVolumeClaim',
      {
        ...main({ container }),
        volumes: [{ name: 'v', persistentVolumeClaim: {} }],
      },
    ],
  ])('is refused for its %s', (what, spec) => {
    const { status } = start(spec);
    expect(status).toMatchObject({
      phase: 'Failed',
      message: `invalid spec: ${what} ${REFUSED}`,
    });
    expect(status?.nodes).toBeUndefined();
  });

  it('is refused for an expression tag', () => {
    const spec = main({ container: { ...container, args: ['{{=1+1}}'] } });
    expect(start(spec).status?.message).toBe(
      `invalid spec: templates.main: {{=1+1}} ${REFUSED}`,
    );
  });

  it.each(['securityContext', 'nodeSelector', 'tolerations', 'affinity'])(
    'is not refused for %s, which concerns real nodes only',
    field => {
      const spec = { ...main({ container }), [field]: { a: 'b' } };
      expect(start(spec).status?.phase).toBe('Running');
    },
  );
});

describe('an invalid spec', () => {
  it.each([
    [
      'an unknown label',
      main({ container: { ...container, args: ['{{workflow.labels.no}}'] } }),
      'templates.main: failed to resolve {{workflow.labels.no}}',
    ],
    [
      'an unknown input',
      main({ container: { ...container, args: ['{{inputs.parameters.no}}'] } }),
      'templates.main: failed to resolve {{inputs.parameters.no}}',
    ],
    [
      'outputs of an unknown task',
      dag({
        name: 'a',
        template: 'leaf',
        arguments: {
          parameters: [{ name: 'p', value: '{{tasks.no.outputs.result}}' }],
        },
      }),
      'templates.main.tasks.a failed to resolve {{tasks.no.outputs.result}}',
    ],
    [
      'an output that the task does not have',
      dag(
        { name: 'a', template: 'leaf' },
        {
          name: 'b',
          template: 'leaf',
          depends: 'a',
          when: '{{tasks.a.outputs.parameters.typo}} == 1',
        },
      ),
      'templates.main.tasks.b failed to resolve {{tasks.a.outputs.parameters.typo}}',
    ],
    [
      'a task without a parameter that its template needs',
      {
        entrypoint: 'main',
        templates: [
          { name: 'main', dag: { tasks: [{ name: 'a', template: 'leaf' }] } },
          { name: 'leaf', container, inputs: { parameters: [{ name: 'p' }] } },
        ],
      },
      'templates.main.tasks.a inputs.parameters.p was not supplied',
    ],
    [
      'both ways to depend',
      dag(
        { name: 'a', template: 'leaf' },
        { name: 'b', template: 'leaf', depends: 'a', dependencies: ['a'] },
      ),
      "templates.main.tasks.b cannot use both 'depends' and 'dependencies' in the same DAG template",
    ],
    [
      'a template of two types',
      main({ container, suspend: {} }),
      'templates.main must have exactly one of: container, script, dag, steps, suspend',
    ],
  ])('with %s ends as Failed', (_, spec, message) => {
    expect(start(spec).status).toMatchObject({
      phase: 'Failed',
      message: `invalid spec: ${message}`,
      conditions: [{ type: 'Completed', status: 'True' }],
    });
  });

  it.each(['{{name}}', '{{ .Values.x }}', '{{user.name}}', '{{item}}'])(
    'may hold %s, which is no tag of Argo',
    text => {
      const { status } = start(
        main({ container: { ...container, args: [text] } }),
      );
      expect(status?.phase).toBe('Running');
    },
  );

  it('may use its own labels', () => {
    const spec = main({
      container: { ...container, args: ['{{workflow.labels.team}}'] },
    });
    expect(start(spec).status?.phase).toBe('Running');
  });

  it('with a long chain of tasks, the last one first, is checked soon', () => {
    const tasks = Array.from({ length: 2000 }, (_, index) => ({
      name: `t${index}`,
      template: 'leaf',
      dependencies: index === 1999 ? [] : [`t${index + 1}`],
    }));
    const since = process.cpuUsage();
    expect(start(dag(...tasks)).status?.phase).toBe('Running');
    expect(process.cpuUsage(since).user).toBeLessThan(3_000_000);
  });

  it.each([
    [
      'optional',
      { configMapKeyRef: { name: 'no', key: 'a', optional: true } },
      'Failed',
    ],
    [
      'given a default',
      { configMapKeyRef: { name: 'no', key: 'a' }, default: '' },
      'Running',
    ],
  ])(
    'whose parameter comes from a ConfigMap that is missing and %s is as Argo has it',
    (_, valueFrom, phase) => {
      const parameters = [{ name: 'p', valueFrom }];
      const spec = { ...main({ container }), arguments: { parameters } };
      expect(start(spec).status?.phase).toBe(phase);
    },
  );

  it('with a template whose ConfigMap is missing runs until that template', () => {
    const valueFrom = { configMapKeyRef: { name: 'no', key: 'a' } };
    const parameters = [{ name: 'p', valueFrom, default: 'x' }];
    const { status } = start(main({ container, inputs: { parameters } }));
    expect(status).toMatchObject({
      phase: 'Error',
      message: expect.stringContaining(
        "unable to retrieve inputs.parameters.p from ConfigMap: ConfigMap 'no' does not exist.",
      ),
    });
  });
});
