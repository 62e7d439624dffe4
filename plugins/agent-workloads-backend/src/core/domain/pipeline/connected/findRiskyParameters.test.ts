import { aTemplate } from '../../../../testUtils';
import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import type { ArgoParameter, ArgoTask } from '../../argo/types';
import { findRiskyParameters } from './findRiskyParameters';

const VALUE = '{{workflow.parameters.my-tag}}';
const INPUT = '{{inputs.parameters.text}}';
const inputs = { parameters: [{ name: 'text' }] };
const pass = (value: string) => ({ parameters: [{ name: 'text', value }] });
const env = [{ name: 'TAG', value: VALUE }];

function findSinks(
  task: Partial<ArgoTask>,
  parameter: Partial<ArgoParameter> = {},
  listed: string[] = ['my-tag'],
): string[] {
  const template = aTemplate({
    metadata: { name: 'deploy' },
    spec: {
      entrypoint: 'main',
      arguments: { parameters: [{ name: 'my-tag', ...parameter }] },
      templates: [
        {
          name: 'main',
          inputs: { parameters: [{ name: 'my-tag' }] },
          steps: [[{ name: 'step', ...task }]],
        },
        {
          name: 'group',
          inputs,
          steps: [
            [
              { name: 'run', template: 'run', arguments: pass(INPUT) },
              { name: 'again', template: 'group', arguments: pass(INPUT) },
              { name: 'approve', template: 'gate' },
            ],
          ],
        },
        { name: 'run', inputs, script: { source: `echo ${INPUT}` } },
        { name: 'gate', inputs, suspend: {} },
      ],
    },
  });
  const connection = aConnectedNamespace({
    templates: [{ name: 'deploy', parameters: listed }],
  });
  return findRiskyParameters(connection, template, name =>
    name === 'library' ? template : undefined,
  ).flatMap(({ reaches }) => reaches);
}

it.each<[Partial<ArgoTask>, string[]]>([
  [{ template: 'group', arguments: pass(VALUE) }, ['a command']],
  [
    { template: 'run', arguments: pass('{{inputs.parameters.my-tag}}') },
    ['a command'],
  ],
  [
    { template: 'run', arguments: pass("{{=workflow.parameters['my-tag']}}") },
    ['a command'],
  ],
  [
    { template: 'run', arguments: pass('{{workflow.parameters.json}}') },
    ['a command'],
  ],
  [
    { template: 'run', arguments: pass('{{item.id}}'), withParam: VALUE },
    ['a command'],
  ],
  [
    {
      templateRef: { name: 'library', template: 'run' },
      arguments: pass(VALUE),
    },
    ['a command'],
  ],
  [
    { templateRef: { name: 'gone', template: 'run' }, arguments: pass(VALUE) },
    ["a template that can't be checked"],
  ],
  [{ inline: { container: { image: `app:${VALUE}` } } }, ['an image']],
  [{ inline: { resource: { manifest: VALUE } } }, ['a manifest']],
  [{ inline: { container: { env, args: ['echo $(TAG)'] } } }, ['a command']],
  [{ inline: { container: { env, args: ['echo "$TAG"'] } } }, []],
  [{ template: VALUE }, ["a template's name"]],
  [{ template: 'group', when: `${VALUE} == prod` }, ["a gate's condition"]],
  [{ template: 'run', when: `${VALUE} == prod` }, []],
  [{ template: 'gate', arguments: pass(VALUE) }, []],
])('follows a parameter through %j', (task, sinks) => {
  expect(findSinks(task)).toEqual(sinks);
});

it('trusts an enum in a command but not at a gate, and ignores unlisted parameters', () => {
  const task = { template: 'group', arguments: pass(VALUE), when: VALUE };
  expect(findSinks(task, { enum: ['true', 'false'] })).toEqual([
    "a gate's condition",
  ]);
  expect(findSinks(task, {}, [])).toEqual([]);
});
