import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import type { WorkflowTemplate } from '../../argo/types';
import {
  describeUnmatchedRule,
  outlineStart,
} from '../../rules/approval/previewApprovalRules';
import { listSettableParameters } from './templateParameters';

const TAG = '{{workflow.parameters.db-name}}';
const connection = aConnectedNamespace({
  templates: [{ name: '*', parameters: ['*', 'db-name'] }],
});
const echo = (text: string) => ({ container: { args: [text] } });
const call = (task: object) => ({ steps: [[{ name: 'step', ...task }]] });
const lookup = () => toTemplate({});

function toTemplate(main: object, spec = {}): WorkflowTemplate {
  const templates = [
    { name: 'main', ...main },
    { name: 'other', ...echo(TAG) },
  ];
  return {
    metadata: { name: 'job' },
    spec: { entrypoint: 'main', templates, ...spec },
  } as WorkflowTemplate;
}

it.each<[string, number, object, object?]>([
  ['a step', 1, echo(TAG)],
  ['an expression', 1, echo("{{=workflow.parameters['db-name']}}")],
  ["the run's fields", 1, {}, { podSpecPatch: TAG }],
  ['a step that may be chosen', 1, call({ template: '{{item}}' })],
  [
    'a referenced step that may be chosen',
    1,
    call({ templateRef: { name: 'library', template: '{{item}}' } }),
  ],
  [
    'a template that declares it',
    1,
    echo(TAG),
    { arguments: { parameters: [{ name: 'db-name' }] } },
  ],
  ['an unused step', 0, {}],
  ['no step, but a longer name', 0, echo('{{workflow.parameters.db-name-2}}')],
  ['a malformed template', 0, { steps: 5 }],
])('for a listed name in %s, offers %i', (...[, count, main, spec]) => {
  expect(
    listSettableParameters(connection, toTemplate(main, spec), lookup),
  ).toHaveLength(count);
});

it("doesn't call a rule on an undeclared parameter misspelled", () => {
  const outline = outlineStart(connection, toTemplate(echo(TAG)), lookup);
  const rule = {
    name: 'real',
    match: { parameters: { 'db-name': { except: ['scratch'] } } },
    approvers: [],
    requiredApprovals: 1,
  };
  expect(describeUnmatchedRule(rule, outline ? [outline] : [])).toBeUndefined();
});
