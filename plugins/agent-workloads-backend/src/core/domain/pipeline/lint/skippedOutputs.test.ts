import { lintTemplate } from './lintTemplate';

type Json = Record<string, unknown>;

const COUNT = {
  parameters: [{ name: 'n', value: '{{tasks.look.outputs.parameters.count}}' }],
};
const PAGES = {
  artifacts: [{ name: 'p', from: '{{tasks.look.outputs.artifacts.pages}}' }],
};
const WHEN = "'{{workflow.parameters.photos}}' == 'yes'";

/** `look` runs only if somebody wants photos. `act` gets what it found. */
function warningsOf({
  look = {},
  gate = {},
  act = {},
  valueFrom = {},
  input = {},
}: Record<string, Json> = {}): string[] {
  const templates = [
    {
      name: 'main',
      dag: {
        tasks: [
          { name: 'look', template: 'look', when: WHEN, ...look },
          { name: 'gate', template: 'gate', depends: 'look', ...gate },
          {
            name: 'act',
            template: 'act',
            depends: 'gate.Succeeded',
            arguments: COUNT,
            ...act,
          },
        ],
      },
    },
    {
      name: 'look',
      outputs: {
        parameters: [
          { name: 'count', valueFrom: { path: '/n', ...valueFrom } },
        ],
        artifacts: [{ name: 'pages', path: '/pages' }],
      },
    },
    { name: 'gate', suspend: {} },
    {
      name: 'act',
      inputs: {
        parameters: [{ name: 'n', ...input }],
        artifacts: [{ name: 'p', path: '/p', ...input }],
      },
    },
  ];
  return lintTemplate({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'WorkflowTemplate',
    metadata: { name: 'photos' },
    spec: { entrypoint: 'main', templates },
  }).flatMap(({ rule, path }) =>
    rule === 'skipped-output' ? [path ?? ''] : [],
  );
}

const USE = 'spec.templates[0].dag.tasks[2].arguments';

it.each<[string, Parameters<typeof warningsOf>[0], string]>([
  ['a parameter', {}, `${USE}.parameters[0]`],
  ['an artifact', { act: { arguments: PAGES } }, `${USE}.artifacts[0]`],
  [
    'an artifact, with only its input optional,',
    { input: { optional: true }, act: { arguments: PAGES } },
    `${USE}.artifacts[0]`,
  ],
  [
    'a parameter, after a gate that accepts the skip,',
    { gate: { depends: 'look.Succeeded || look.Skipped' } },
    `${USE}.parameters[0]`,
  ],
  [
    'a direct dependency',
    { act: { depends: undefined, dependencies: ['look', 'gate'] } },
    `${USE}.parameters[0]`,
  ],
])('warns of %s that a skipped task does not make', (_, parts, path) => {
  expect(warningsOf(parts)).toEqual([path]);
});

it.each<[string, Parameters<typeof warningsOf>[0]]>([
  ['the task always runs', { look: { when: undefined } }],
  ['the output has a default', { valueFrom: { default: '0' } }],
  ['the input has a default', { input: { default: '0' } }],
  [
    'the artifact is optional',
    {
      input: { optional: true },
      act: {
        arguments: { artifacts: [{ ...PAGES.artifacts[0], optional: true }] },
      },
    },
  ],
  ['the later task has a condition', { act: { when: WHEN } }],
  ['the task between them has a condition', { gate: { when: WHEN } }],
  [
    'the later task waits for a success',
    { gate: { depends: 'look.Succeeded' } },
  ],
  ['a loop gives an empty list', { look: { withItems: ['a'] } }],
  [
    'an expression can know better',
    {
      act: {
        arguments: {
          parameters: [
            {
              name: 'n',
              value: "{{=tasks.look.outputs.parameters.count ?? '0'}}",
            },
          ],
        },
      },
    },
  ],
])('says nothing if %s', (_, parts) => {
  expect(warningsOf(parts)).toEqual([]);
});
