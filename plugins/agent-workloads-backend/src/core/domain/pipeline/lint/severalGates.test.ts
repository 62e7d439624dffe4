import { lintTemplate } from './lintTemplate';

const step = { container: { image: 'agent:1' } };
const proposal = { name: 'proposal', path: '/p', archive: { none: {} } };

function rulesFor(tasks: Array<[string, string, string]>, mounted: string[]) {
  const sources = mounted.map(gate => ({
    configMap: { name: `{{workflow.name}}-approved-${gate}` },
  }));
  const dagTasks = [
    { name: 'propose', template: 'propose' },
    ...tasks.map(([name, template, depends]) => ({ name, template, depends })),
  ];
  const templates = [
    { name: 'main', dag: { tasks: dagTasks } },
    { name: 'propose', ...step, outputs: { artifacts: [proposal] } },
    { name: 'gate', suspend: {} },
    { name: 'review', steps: [[{ name: 'approve', template: 'gate' }]] },
  ];
  return lintTemplate({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'WorkflowTemplate',
    metadata: { name: 'gates' },
    spec: {
      entrypoint: 'main',
      volumes: [{ name: 'in', projected: { sources } }],
      templates,
    },
  })
    .map(({ rule = '' }) => rule)
    .filter(rule => /^gate(s-share|-shows|-name)/.test(rule));
}

const LEGAL: [string, string, string] = ['legal', 'gate', 'propose'];

it('warns of a gate that follows another one without a proposal of its own', () => {
  expect(rulesFor([LEGAL, ['finance', 'gate', 'legal']], [])).toEqual([
    'gate-shows-no-proposal',
  ]);
  expect(
    rulesFor(
      [LEGAL, ['again', 'propose', 'legal'], ['finance', 'gate', 'again']],
      ['legal', 'finance'],
    ),
  ).toEqual([]);
});

it('warns of parallel gates only if steps read their approvals', () => {
  const parallel = [LEGAL, ['finance', 'gate', 'propose']] as Array<
    typeof LEGAL
  >;
  expect(rulesFor(parallel, ['legal'])).toEqual(['gates-share-proposal']);
  expect(rulesFor(parallel, [])).toEqual([]);
});

it('warns of gates whose approvals share a ConfigMap', () => {
  expect(
    rulesFor(
      [
        ['legal', 'review', 'propose'],
        ['finance', 'review', 'propose'],
      ],
      ['approve'],
    ),
  ).toEqual(['gate-name-repeated']);
});
