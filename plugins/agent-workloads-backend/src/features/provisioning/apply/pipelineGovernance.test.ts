import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aPipelineSpec, aTemplate } from '../../../testUtils';
import type {
  ArgoTask,
  ArgoTemplate,
  WorkflowTemplate,
} from '../../../core/domain/argo/types';
import { listGovernanceChanges } from './pipelineGovernance';

const FLOOR = { [ANNOTATIONS.approvalFloor]: '{"mode":"Manual"}' };
const before = aTemplate({ metadata: { annotations: FLOOR } });

const withTemplates = (change: (template: ArgoTemplate) => ArgoTemplate) =>
  aTemplate({
    metadata: { annotations: FLOOR },
    spec: { templates: aPipelineSpec().templates?.map(change) },
  });
const withGate = (change: Partial<ArgoTemplate>) =>
  withTemplates(template =>
    template.suspend ? { ...template, ...change } : template,
  );
const withFloor = (text: string) =>
  aTemplate({
    metadata: { annotations: { [ANNOTATIONS.approvalFloor]: text } },
  });
const inMain = (change: (tasks: ArgoTask[]) => ArgoTask[]) =>
  withTemplates(template =>
    template.name === 'visual-analysis-dag'
      ? { ...template, dag: { tasks: change(template.dag?.tasks ?? []) } }
      : template,
  );
const withTask = (name: string, change: Partial<ArgoTask>) =>
  inMain(tasks =>
    tasks.map(task => (task.name === name ? { ...task, ...change } : task)),
  );

describe('what decides in a pipeline', () => {
  it.each<[string, WorkflowTemplate, string]>([
    ['another floor', withFloor('{"mode":"Policy"}'), 'its approval floor'],
    [
      'an unreadable floor',
      withFloor('{"mode":"Manual"'),
      'its approval floor',
    ],
    [
      'no floor any more',
      aTemplate({ metadata: { annotations: {} } }),
      'its approval floor',
    ],
    [
      'other defaults',
      aTemplate({
        metadata: {
          annotations: {
            ...FLOOR,
            [ANNOTATIONS.approvalDefaults]: '{"onTimeout":"Hold"}',
          },
        },
      }),
      'its approval defaults',
    ],
    [
      'a gate that nothing leads to',
      inMain(tasks => tasks.filter(({ name }) => name !== 'suspend-gate')),
      'the task suspend-gate of visual-analysis-dag',
    ],
    [
      'a gate that ends by itself',
      withGate({ suspend: { duration: '1' } }),
      'the gate suspend-gate',
    ],
    [
      'a gate that policies know by another name',
      withGate({
        annotations: { 'workflows.argoproj.io/display-name': 'other' },
      }),
      'the gate suspend-gate',
    ],
    [
      'a gate that may be passed over',
      withTask('suspend-gate', { when: '1 == 2' }),
      'the task suspend-gate of visual-analysis-dag',
    ],
    [
      'a step that no longer waits for the gate',
      withTask('synthesis', { depends: 'scraper' }),
      'the task synthesis of visual-analysis-dag',
    ],
    [
      'a step that does not need the approval',
      withTask('synthesis', { depends: 'suspend-gate || scraper' }),
      'the task synthesis of visual-analysis-dag',
    ],
    [
      'another start',
      aTemplate({
        metadata: { annotations: FLOOR },
        spec: { entrypoint: 'synthesis' },
      }),
      'its entrypoint',
    ],
    [
      'a duration for all gates',
      aTemplate({
        metadata: { annotations: FLOOR },
        spec: { templateDefaults: { suspend: { duration: '1' } } },
      }),
      'the default duration of its gates',
    ],
  ])('changes with %s', (_why, after, what) => {
    expect(listGovernanceChanges(before, after)).toContain(what);
  });

  it.each<[string, WorkflowTemplate]>([
    ['nothing', before],
    ['the same floor in another format', withFloor('{ "mode": "Manual" }\n')],
    [
      'a title and a description for the gate',
      withGate({
        annotations: { [ANNOTATIONS.title]: 'Sign-off' },
        metadata: {
          annotations: {
            'workflows.argoproj.io/description': 'Check the sums',
          },
        },
      }),
    ],
    [
      'another image',
      withTemplates(template =>
        template.container
          ? { ...template, container: { image: 'mine' } }
          : template,
      ),
    ],
    [
      'a step more before the gate',
      inMain(tasks => [
        ...tasks.map(task =>
          task.name === 'suspend-gate' ? { ...task, depends: 'look' } : task,
        ),
        { name: 'look', template: 'dom', depends: 'parallel-processing' },
      ]),
    ],
    [
      'a step more after it',
      inMain(tasks => [
        ...tasks,
        { name: 'tell', template: 'dom', depends: 'synthesis' },
      ]),
    ],
    ['other arguments', withTask('synthesis', { arguments: {} })],
  ])('stays with %s', (_why, after) => {
    expect(listGovernanceChanges(before, after)).toEqual([]);
  });

  describe('in steps', () => {
    const steps = (...rows: string[][]) =>
      aTemplate({
        spec: {
          entrypoint: 'main',
          templates: [
            {
              name: 'main',
              steps: rows.map(row =>
                row.map(name => ({ name, template: name })),
              ),
            },
            { name: 'gate', suspend: {} },
            { name: 'act', container: {} },
            { name: 'look', container: {} },
          ],
        },
      });
    const guarded = steps(['look'], ['gate'], ['act']);

    it('changes when a step moves before the gate, or beside it', () => {
      const changed = ['the task act of main'];
      expect(
        listGovernanceChanges(guarded, steps(['look', 'act'], ['gate'])),
      ).toEqual(changed);
      expect(
        listGovernanceChanges(guarded, steps(['look'], ['gate', 'act'])),
      ).toEqual(changed);
    });

    it('stays when the gate moves back with what follows it', () => {
      expect(
        listGovernanceChanges(
          guarded,
          steps(['look'], ['look'], ['gate'], ['act']),
        ),
      ).toEqual([]);
    });
  });

  it('follows groups to the gate inside them', () => {
    const grouped = (depends: string) =>
      aTemplate({
        spec: {
          entrypoint: 'main',
          templates: [
            {
              name: 'main',
              dag: {
                tasks: [
                  { name: 'review', template: 'review' },
                  { name: 'act', template: 'act', depends },
                ],
              },
            },
            { name: 'review', steps: [[{ name: 'gate', template: 'gate' }]] },
            { name: 'gate', suspend: {} },
          ],
        },
      });
    expect(listGovernanceChanges(grouped('review'), grouped(''))).toEqual([
      'the task act of main',
    ]);
  });

  it('may be in a template of somebody else', () => {
    const borrowed = (...names: string[]) =>
      aTemplate({
        spec: {
          entrypoint: 'main',
          templates: [
            {
              name: 'main',
              steps: names.map(name => [
                { name, templateRef: { name: 'shared', template: name } },
              ]),
            },
          ],
        },
      });
    expect(
      listGovernanceChanges(borrowed('gate', 'act'), borrowed('act')),
    ).toEqual(['the task gate of main']);
  });

  it('can’t be told of a template that can’t be read', () => {
    const unreadable = { ...before, spec: { templates: 'none' } };
    for (const [was, is] of [
      [unreadable, before],
      [before, unreadable],
    ])
      expect(listGovernanceChanges(was, is)).toEqual([
        'an unreadable pipeline',
      ]);
  });
});
