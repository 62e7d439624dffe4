import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import type { WorkflowTemplate } from '../../argo/types';
import type { GateRule } from './matchApprovalRules';
import { joinGateRules, matchStartRules } from './matchStartRules';

const TERMS = { name: 'live', approvers: ['managers'], requiredApprovals: 2 };
const connection = aConnectedNamespace({
  approvalRules: [
    {
      ...TERMS,
      beforeStart: true,
      match: { template: ['deploy'], parameters: { env: ['production'] } },
    },
  ],
});

function launch(name: string, env: string, main: object = { container: {} }) {
  const template = {
    metadata: { name },
    spec: {
      entrypoint: 'main',
      arguments: { parameters: [{ name: 'env', value: 'staging' }] },
      templates: [{ name: 'main', ...main }],
    },
  } as WorkflowTemplate;
  const lookup = () => undefined;
  return matchStartRules({ connection, template, lookup, parameters: { env } });
}

it("matches a launch's values", () => {
  expect(launch('deploy', 'production')).toEqual([
    { ...TERMS, reason: 'the template is deploy and env is production' },
  ]);
  expect(launch('deploy', 'staging')).toEqual([]);
});

it.each(['deploy', 'other'])(
  "holds the template %s in doubt if it can't be read",
  name => {
    expect(launch(name, 'staging', { steps: 5 })).toMatchObject([
      { ...TERMS, uncertain: true },
    ]);
  },
);

/** `a?` is the rule `a` in doubt. */
const toRule = (text: string): GateRule => ({
  ...TERMS,
  name: text.replace('?', ''),
  reason: '',
  ...(text.endsWith('?') && { uncertain: true }),
});

// A certain rule lets its approvers count for the namespace's, so it stays certain only if every gate has one.
it.each<[string[][], string[]]>([
  [
    [['a'], ['b']],
    ['a', 'b'],
  ],
  [[['a'], []], ['a?']],
  [
    [['a'], ['b?']],
    ['a?', 'b?'],
  ],
  [
    [['a?', 'b'], ['b']],
    ['a?', 'b'],
  ],
  [
    [['a?', 'b'], ['a']],
    ['a', 'b'],
  ],
])('joins the rules of the gates %j to %j', (gates, joined) => {
  expect(joinGateRules(gates.map(rules => rules.map(toRule)))).toEqual(
    joined.map(toRule),
  );
});
