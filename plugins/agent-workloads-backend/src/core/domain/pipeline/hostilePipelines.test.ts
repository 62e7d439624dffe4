import type { ArgoTask, ArgoTemplate, WorkflowTemplate } from '../argo/types';
import { lintTemplate } from './lint';
import { planSteps } from './plannedSteps';
import { checkPipeline } from './preflightPipeline';

const many = <T>(length: number, make: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => make(index));

const dag = (name: string, tasks: ArgoTask[]): ArgoTemplate => ({
  name,
  dag: { tasks },
});
const LEAF: ArgoTemplate = { name: 'leaf', container: {} };
const LONG = 'x'.repeat(100_000);

/** Small pipelines that would cause endless work. The first template is the entrypoint. */
const PIPELINES: Array<[string, ArgoTemplate[]]> = [
  [
    'groups without a step, nested',
    many(15, depth =>
      dag(
        `g${depth}`,
        many(40, task => ({ name: `t${task}`, template: `g${depth + 1}` })),
      ),
    ).concat(dag('g15', [])),
  ],
  [
    'a group of endless empty rows, repeated',
    [
      dag(
        'main',
        many(1000, task => ({ name: `t${task}`, template: 'rows' })),
      ),
      { name: 'rows', steps: many(100_000, () => []) },
    ],
  ],
  [
    'a group with an endless condition, repeated',
    [
      dag(
        'main',
        many(180, task => ({ name: `t${task}`, template: 'group' })),
      ),
      dag('group', [
        { name: 'a', template: 'leaf' },
        {
          name: 'b',
          template: 'leaf',
          depends: many(200_000, () => 'a').join('||'),
        },
      ]),
      LEAF,
    ],
  ],
  [
    'a chain of tasks, the last one first',
    [
      dag(
        'main',
        many(10_000, task => ({
          name: `t${task}`,
          template: 'leaf',
          dependencies: [`t${task + 1}`],
        })).concat({ name: 't10000', template: 'leaf', dependencies: [] }),
      ),
      LEAF,
    ],
  ],
  [
    'a group of unknown templates, repeated',
    [
      dag(
        'main',
        many(1900, task => ({ name: `t${task}`, template: 'group' })),
      ),
      dag(
        'group',
        many(10_000, task => ({ name: `t${task}`, template: 'unknown' })),
      ),
    ],
  ],
  [
    'as many templates as tasks',
    [
      dag(
        'main',
        many(10_000, task => ({ name: `t${task}`, template: `x${task}` })),
      ),
      ...many(10_000, task => ({ ...LEAF, name: `x${task}` })),
    ],
  ],
  [
    'a long name and many problems with it',
    [
      dag('main', [
        {
          name: LONG,
          template: 'leaf',
          dependencies: many(15_000, task => `no${task}`),
        },
      ]),
      LEAF,
    ],
  ],
  [
    'long names in nested groups',
    [
      dag('main', [{ name: LONG, template: 'group' }]),
      dag(
        'group',
        many(1000, task => ({ name: `t${task}`, template: 'leaf' })),
      ),
      LEAF,
    ],
  ],
  [
    'many arguments of which none is known',
    [
      dag('main', [
        {
          name: 'a',
          template: 'leaf',
          arguments: {
            parameters: many(4500, n => ({ name: `a${n}`, value: '1' })),
          },
        },
      ]),
      {
        ...LEAF,
        inputs: {
          parameters: many(4500, n => ({ name: `b${n}`, value: '1' })),
        },
      },
    ],
  ],
  [
    'a template with endless inputs, repeated',
    [
      dag(
        'main',
        many(199, task => ({
          name: `t${task}`,
          template: 'leaf',
          arguments: { parameters: [{ name: 'a', value: '1' }] },
        })),
      ),
      {
        ...LEAF,
        inputs: { parameters: many(9000, n => ({ name: `b${n}` })) },
      },
    ],
  ],
  [
    'tasks of one name that wait for a group',
    [
      dag(
        'main',
        many<ArgoTask>(150, () => ({
          name: 'b',
          template: 'group',
          dependencies: many(1000, () => 'a'),
        })).concat({ name: 'a', template: 'group' }),
      ),
      dag(
        'group',
        many(40, task => ({ name: `t${task}`, template: 'leaf' })),
      ),
      LEAF,
    ],
  ],
];

const aPipeline = (templates: ArgoTemplate[]): WorkflowTemplate => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'WorkflowTemplate',
  metadata: {
    name: 'p',
    namespace: 'n',
    uid: 'u',
    resourceVersion: '1',
    creationTimestamp: '',
  },
  spec: { entrypoint: templates[0]?.name, templates },
});

const READERS: Array<[string, (pipeline: WorkflowTemplate) => unknown]> = [
  ['plans', ({ spec }) => planSteps(spec)],
  ['checks', pipeline => checkPipeline(pipeline, () => undefined)],
  ['lints', pipeline => lintTemplate(pipeline)],
];

describe.each(READERS)('the portal %s soon, and says little of', (_, read) => {
  it.each(PIPELINES)('%s', (_what, templates) => {
    const start = process.cpuUsage();
    const answer = JSON.stringify(read(aPipeline(templates)));
    expect(process.cpuUsage(start).user).toBeLessThan(3_000_000);
    expect(answer.length).toBeLessThan(2_000_000);
  });
});
