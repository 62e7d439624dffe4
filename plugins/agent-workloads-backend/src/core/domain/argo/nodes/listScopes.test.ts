import { aWorkflow } from '../../../../testUtils';
import type { ArgoNode, ArgoParameter, ArgoTask } from '../types';
import { listScopes } from './listScopes';

const valueFrom = { configMapKeyRef: { name: 'settings', key: 'target' } };
const SOURCE = 'the ConfigMap settings (key target)';
const pass = (value: string) => ({
  arguments: { parameters: [{ name: 'env', value }] },
});

/** A gate in a group that started with `env: production`. */
function read(
  task: Partial<ArgoTask>,
  { suffix = '', input = {} as Partial<ArgoParameter> } = {},
) {
  const node = (
    id: string,
    templateName: string,
    boundaryID?: string,
  ): ArgoNode => ({
    id,
    name: id,
    displayName: id,
    type: 'Steps',
    phase: 'Running',
    templateName,
    boundaryID,
  });
  const group = node(`run[0].promote${suffix}`, 'release', 'run');
  group.inputs = {
    parameters: [{ name: 'env', value: 'production', ...input }],
  };
  const gate = node(`${group.id}[0].ask`, 'ask', group.id);
  const spec = {
    arguments: {
      parameters: [
        { name: 'env', value: 'staging' },
        { name: 'target', default: 'staging', valueFrom },
        { name: 'both', value: 'staging', valueFrom },
        { name: 'tag', value: '{{workflow.uid}}' },
      ],
    },
    templates: [
      {
        name: 'main',
        steps: [[{ name: 'promote', template: 'release', ...task }]],
      },
      { name: 'release', steps: [[{ name: 'ask', template: 'ask' }]] },
    ],
  };
  return listScopes(
    {
      ...aWorkflow('waiting', { metadata: { name: 'run' } }),
      spec,
      status: {},
    },
    { run: node('run', 'main'), [group.id]: group, [gate.id]: gate },
    gate,
  );
}

it('lists the values that Argo uses, innermost first', () => {
  expect(
    read(pass('production')).map(({ name, values }) => [name, values]),
  ).toEqual([
    ['promote / ask', []],
    ['promote', [{ name: 'env', value: 'production', recorded: 'production' }]],
    ['run', []],
    [
      'run',
      [
        { name: 'env', value: 'staging', recorded: 'staging' },
        { name: 'target', source: SOURCE },
        {
          name: 'both',
          source: `${SOURCE} or the given value, depending on Argo's version`,
        },
        { name: 'tag', recorded: '{{workflow.uid}}' },
      ],
    ],
  ]);
});

const TARGET = '{{workflow.parameters.target}}';
it.each<[string, string, ...Parameters<typeof read>]>([
  ['its own ConfigMap', SOURCE, {}, { input: { valueFrom } }],
  ['an argument of a retried group', SOURCE, pass(TARGET), { suffix: '(1)' }],
  ['an expression', SOURCE, pass("{{=workflow.parameters['target']}}"), {}],
  [
    'a loop',
    SOURCE,
    { ...pass('{{item}}'), withParam: TARGET },
    { suffix: '(0:production)' },
  ],
  ['a hook', SOURCE, { hooks: { exit: pass(TARGET) } }, { suffix: '.onExit' }],
  [
    'a global output',
    'the global output env',
    pass('{{workflow.outputs.parameters.env}}'),
    {},
  ],
])('names the source of an input from %s', (_, source, task, options) => {
  expect(read(task, options)[1]?.values).toEqual([
    { name: 'env', source, recorded: 'production' },
  ]);
});

it('drops an input that is outdated after a retry with other parameters', () => {
  expect(read(pass('{{workflow.parameters.env}}'))[1]?.values).toEqual([
    { name: 'env', source: 'a parameter that has changed since' },
  ]);
});
