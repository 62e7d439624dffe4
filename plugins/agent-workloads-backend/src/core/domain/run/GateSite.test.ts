import { aWorkflow } from '../../../testUtils';
import type { ArgoNode, WorkflowTemplate, Workflow } from '../argo/types';
import { readGateSite } from './GateSite';

it('names the steps around a gate in a loop, and a template that was chosen at run time', () => {
  const workflow = aWorkflow('waiting');
  const templateRef = { name: '{{item}}', template: 'stage' };
  workflow.spec = {
    templates: [{ name: 'main', steps: [[{ name: 'each', templateRef }]] }],
  };
  workflow.status = {
    storedTemplates: {
      'namespaced/release/stage': {
        name: 'stage',
        dag: { tasks: [{ name: 'approve', template: 'wait' }] },
      },
    },
  };
  const node = (id: string, path: string, fields: object): ArgoNode => ({
    id,
    name: workflow.metadata.name + path,
    displayName: id,
    type: 'Steps',
    phase: 'Running',
    ...fields,
  });
  const nodes = {
    root: node('root', '', { templateName: 'main' }),
    group: node('group', '[0].each(0:release)', {
      boundaryID: 'root',
      templateRef: { ...templateRef, name: 'release' },
    }),
    gate: node('gate', '[0].each(0:release).approve(0)', {
      boundaryID: 'group',
    }),
  };
  const items = [{ name: 'env', value: 'production' }];
  const trace = {
    nodes: { pick: { id: 'pick', children: ['gate'] } },
    steps: [
      {
        ...node('pick', '.pick', {}),
        inputs: undefined,
        outputs: { digest: '', items },
      },
    ],
    unreadArtifacts: [],
  };
  const { templates, steps, ...rest } = readGateSite(workflow, nodes, 'gate', {
    trace,
    lookup: () => undefined,
  });
  expect(templates).toContain('release');
  expect(new Set(steps)).toEqual(
    new Set(['approve', 'wait', 'each', 'stage', 'main']),
  );
  expect(rest).toMatchObject({
    questions: [],
    hasTemplate: false,
    isComplete: true,
    startsInside: false,
    earlierOutputs: items,
  });
});

it.each([
  ['stage', [{ name: 'release', steps: ['production', 'stage'] }]],
  ['main', []],
  ['rollback', []],
])(
  'tells whether a reference to %s enters its template at an inner group',
  (template, expected) => {
    const templates = [
      { name: 'main', steps: [[{ name: 'production', template: 'stage' }]] },
      { name: 'stage', suspend: {} },
      { name: 'rollback', suspend: {} },
    ];
    const release = {
      spec: { entrypoint: 'main', templates },
    } as WorkflowTemplate;
    const hotfix = { metadata: { name: 'run' }, spec: {} } as Workflow;
    const gate = {
      id: 'gate',
      name: 'run.fix',
      templateRef: { name: 'release', template },
    } as ArgoNode;
    const trace = { nodes: {}, steps: [], unreadArtifacts: [] };
    expect(
      readGateSite(hotfix, { gate }, 'gate', { trace, lookup: () => release })
        .enteredInside,
    ).toEqual(expected);
  },
);
