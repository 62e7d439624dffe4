import type { WorkflowTemplate } from '../../argo/types';
import { findAddedSecret, type TemplateManifest } from './findAddedSecret';
import { lintTemplate } from './lintTemplate';
import { listSecretUses } from './listSecretUses';

const envFrom = [{ secretRef: { name: 'bank' } }];
const podSpecPatch = JSON.stringify({
  containers: [{ name: 'main', envFrom }],
});
const volumes = [{ name: 'vault', secret: { secretName: 'bank' } }];
const artifacts = [{ name: 'file', git: { passwordSecret: { name: 'bank' } } }];
const when = '{{workflow.name}} == a';

const task = (name: string, depends?: string, more: object = {}) => ({
  name,
  template: name,
  depends,
  ...more,
});
const dag = (...tasks: object[]) => ({ dag: { tasks } });
const steps = (...rows: object[]) => ({ steps: rows.map(row => [row]) });
const gateWith = (more: object) => task('gate', undefined, more);
const [LOOK, GATE, PAY] = [
  task('look'),
  task('gate', 'look'),
  task('pay', 'gate'),
];

function aPipeline(
  templates: Record<string, object> = {},
  spec: object = {},
  name = 'refunds',
) {
  const all = {
    main: dag(LOOK, GATE, PAY),
    look: { container: {} },
    act: { container: {} },
    gate: { suspend: {} },
    pay: { container: { envFrom } },
    ...templates,
  };
  const labels = { 'agent-workloads.io/pipeline': String(name === 'refunds') };
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'WorkflowTemplate',
    metadata: { name, labels },
    spec: {
      entrypoint: 'main',
      templates: Object.entries(all).map(([key, rest]) => ({
        name: key,
        ...rest,
      })),
      ...spec,
    },
  };
}

const withTasks = (...tasks: object[]) => aPipeline({ main: dag(...tasks) });
const afterGroup = (group: object) =>
  aPipeline({ main: steps(task('group'), task('pay')), group });
const withHook = (name: string, expression?: string) =>
  withTasks(
    LOOK,
    GATE,
    task('act', 'gate', { hooks: { [name]: { template: 'pay', expression } } }),
  );
const shared = (template: string) => ({
  name: template,
  templateRef: { name: 'shared', template },
});
const forwarded = {
  arguments: { artifacts: [{ name: 'in', from: '{{inputs.artifacts.file}}' }] },
};

describe('the rule secret-before-gate', () => {
  // Its template `gate` is none, and its `look` is one.
  const library = aPipeline(
    {
      gate: { container: {} },
      look: { suspend: {} },
      open: steps(task('gate')),
      closed: steps(LOOK),
    },
    {},
    'shared',
  ) as unknown as WorkflowTemplate;
  const isReported = (manifest: unknown) =>
    lintTemplate(manifest, { safeSecrets: [], lookup: () => library }).some(
      ({ rule }) => rule === 'secret-before-gate',
    );

  it.each(
    Object.entries({
      'a gate with continueOn': withTasks(
        gateWith({ continueOn: { error: true } }),
        { ...task('pay'), dependencies: ['gate'] },
      ),
      'continueOn in steps': afterGroup(
        steps(gateWith({ continueOn: { failed: true } })),
      ),
      'an empty loop': withTasks(gateWith({ withParam: '[]' }), PAY),
      'a timed gate': aPipeline({ gate: { suspend: { duration: '1' } } }),
      'a default duration': aPipeline(
        {},
        { templateDefaults: { suspend: { duration: '1' } } },
      ),
      'a memoized group': afterGroup({ ...dag(LOOK, GATE), memoize: {} }),
      'a group that skips its gate': afterGroup(steps(gateWith({ when }))),
      'a group that omits its gate': afterGroup(
        dag(LOOK, task('gate', 'look.Failed')),
      ),
      'a group that recovers': afterGroup(
        dag(LOOK, GATE, task('act', 'gate || gate.Omitted')),
      ),
      'a group with another target': afterGroup({
        dag: { tasks: [LOOK, GATE], target: 'look' },
      }),
      'a hook of an omitted task': withHook('always', 'true'),
      'a hook that only seems to wait': withHook(
        'running',
        'tasks.act.status == "Running" or true',
      ),
      'an error of an omitted task': withTasks(
        LOOK,
        GATE,
        task('act', 'gate', { hooks: { broken: { template: 'look' } } }),
        task('pay', 'act.Errored'),
      ),
      'an inline step': withTasks({
        ...LOOK,
        inline: { container: { envFrom } },
      }),
      'an inline step in place of the gate': withTasks(
        gateWith({ inline: { container: {} } }),
        PAY,
      ),
      'a name in another WorkflowTemplate': afterGroup(steps(shared('open'))),
      'a default task': aPipeline(
        {},
        { templateDefaults: dag({ name: 'early', template: 'pay' }) },
      ),
      'a default condition': aPipeline(
        {},
        { templateDefaults: dag({ name: 'gate', when }) },
      ),
      'a patch': aPipeline({ look: { container: {}, podSpecPatch } }),
      'a patch in capitals': aPipeline(
        {},
        { podSpecPatch: podSpecPatch.toUpperCase() },
      ),
      'a default patch': aPipeline({}, { templateDefaults: { podSpecPatch } }),
      'a patch for garbage collection': aPipeline(
        {},
        { artifactGC: { podSpecPatch } },
      ),
      'a mount of a container set': aPipeline(
        {
          look: {
            containerSet: {
              containers: [{}],
              volumeMounts: [{ name: 'vault' }],
            },
          },
        },
        { volumes },
      ),
      'a mount with a variable': aPipeline(
        {
          look: {
            container: {
              volumeMounts: [{ name: '{{workflow.parameters.a}}' }],
            },
          },
        },
        { volumes },
      ),
      'a default header': aPipeline(
        { look: { http: {} } },
        {
          templateDefaults: {
            http: {
              headers: [{ valueFrom: { secretKeyRef: { name: 'bank' } } }],
            },
          },
        },
      ),
      'an argument': withTasks({ ...LOOK, arguments: { artifacts } }),
      'a forwarded argument': aPipeline(
        { main: dag({ ...LOOK, ...forwarded }) },
        { arguments: { artifacts } },
      ),
      'a created pod': aPipeline({
        look: { resource: { manifest: `spec: ${podSpecPatch}` } },
      }),
    }),
  )('sees %s', (_, manifest) => {
    expect(isReported(manifest)).toBe(true);
  });

  it.each(
    Object.entries({
      'a conditional gate that must succeed': withTasks(
        gateWith({ when }),
        task('pay', 'gate.Succeeded'),
      ),
      'a rollback of an approved step': withTasks(
        LOOK,
        GATE,
        task('act', 'gate'),
        task('pay', 'act.Failed || act.Errored'),
      ),
      'a group with an optional step': afterGroup(
        dag(
          { ...LOOK, when },
          task('gate', 'look.Succeeded || look.Skipped'),
          task('act', 'gate'),
        ),
      ),
      'a group that asks again': afterGroup(
        steps(task('gate'), { ...task('group'), when }),
      ),
      'a gate in another WorkflowTemplate': afterGroup(steps(shared('closed'))),
      'the exit hook of an approved step': withHook('exit'),
      'a hook that waits for an approved step': withHook(
        'running',
        'tasks["act"].status == "Running"',
      ),
      'an argument for an approved step': aPipeline(
        { main: dag(LOOK, GATE, { ...PAY, ...forwarded }) },
        { arguments: { artifacts } },
      ),
    }),
  )('allows %s', (_, manifest) => {
    expect(isReported(manifest)).toBe(false);
  });
});

describe('findAddedSecret', () => {
  const find = (changed: TemplateManifest, ...templates: TemplateManifest[]) =>
    findAddedSecret({ changed, templates, safeSecrets: ['model'] });
  const early = {
    main: dag(LOOK, GATE, PAY, { name: 'early', template: 'pay' }),
  };
  const exit = { onExit: 'pay' };
  const reading = (name: string, key = 'a', value = 'a') =>
    aPipeline(
      {
        look: {
          container: { env: [{ valueFrom: { secretKeyRef: { name, key } } }] },
        },
      },
      { arguments: { parameters: [{ name: 'p', value }] } },
    );
  const variable = '{{workflow.parameters.p}}';

  it.each<[string, TemplateManifest, TemplateManifest, string]>([
    ['a second task', aPipeline(), aPipeline(early), 'the Secret bank'],
    [
      'another way to a reported step',
      aPipeline({}, exit),
      aPipeline(early, exit),
      'the Secret bank',
    ],
    ['another Secret', reading('crm'), reading('bank'), 'the Secret bank'],
    ['another key', reading('crm'), reading('crm', 'b'), 'the Secret crm'],
    [
      'another parameter',
      reading(variable),
      reading(variable, 'a', 'bank'),
      variable,
    ],
    [
      'a patch',
      aPipeline(),
      aPipeline({}, { podSpecPatch }),
      'the Secret bank',
    ],
    [
      'a patch with a variable',
      aPipeline(),
      aPipeline({}, { podSpecPatch: variable }),
      'any Secret',
    ],
    [
      'a label that comes back',
      { ...aPipeline(early), metadata: { name: 'refunds' } },
      aPipeline(early),
      'the Secret bank',
    ],
    [
      'a pipeline that is too large',
      aPipeline(),
      aPipeline({}, { tolerations: Array(20_000).fill({}) }),
      "can't be checked",
    ],
  ])('reports %s', (_, before, after, text) => {
    expect(find(after, before)).toContain(text);
  });

  it('allows safe Secrets, new pipelines, and changes beside an existing error', () => {
    expect(find(reading('model'), aPipeline())).toBeUndefined();
    expect(find(aPipeline(early))).toBeUndefined();
    const changed = aPipeline({
      ...early,
      pay: { container: { image: 'new', envFrom } },
    });
    changed.spec.templates.reverse();
    expect(find(changed, aPipeline(early))).toBeUndefined();
  });

  it('allows a variable in a patch, unless its value brings a Secret', () => {
    const withMemory = (value: string) =>
      aPipeline(
        {},
        {
          podSpecPatch:
            'containers: [{name: main, resources: {limits: {memory: {{workflow.parameters.memory}} }}}]',
          arguments: { parameters: [{ name: 'memory', value }] },
        },
      );
    expect(find(withMemory('2Gi'), aPipeline())).toBeUndefined();
    expect(
      find(
        withMemory('2Gi}}, envFrom: [{secretRef: {name: bank}}]'),
        aPipeline(),
      ),
    ).toContain('any Secret');
  });

  it('allows parameters that an existing patch does not read', () => {
    const spec = { podSpecPatch: variable };
    const more = { ...spec, arguments: { parameters: [{ name: 'other' }] } };
    expect(find(aPipeline({}, more), aPipeline({}, spec))).toBeUndefined();
  });

  it('judges a shared template by the pipelines that use it', () => {
    const before = aPipeline({}, {}, 'shared');
    const after = aPipeline({ look: { container: { envFrom } } }, {}, 'shared');
    const middle = aPipeline({ main: steps(shared('look')) }, {}, 'middle');
    const call = {
      name: 'call',
      templateRef: { name: 'middle', template: 'main' },
    };
    expect(find(after, before, middle, withTasks(call))).toContain(
      'look of refunds',
    );
    const gated = withTasks(LOOK, GATE, { ...call, depends: 'gate' });
    expect(find(after, before, middle, gated)).toBeUndefined();
  });
});

describe('listSecretUses', () => {
  const library = aPipeline({}, {}, 'shared');
  const calling = (...rows: object[]) =>
    aPipeline({ main: steps(...rows), pay: { container: {} } });

  it.each<[string, TemplateManifest[], string, boolean]>([
    ['after a gate', [aPipeline()], 'refunds', false],
    ['before a gate', [withTasks(task('pay'))], 'refunds', true],
    [
      'in an invalid pipeline',
      [aPipeline({ main: { dag: 1 } })],
      'refunds',
      false,
    ],
    [
      'in a shared step after a gate',
      [calling(task('gate'), shared('pay')), library],
      'shared',
      false,
    ],
    [
      'in a shared step before a gate',
      [calling(shared('pay')), library],
      'refunds',
      true,
    ],
  ])('finds a Secret %s', (_, templates, template, beforeGate) => {
    expect(listSecretUses(templates)).toEqual([
      { secret: 'bank', template, beforeGate },
    ]);
  });
});
