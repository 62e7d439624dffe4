import { API_VERSION } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  TEST_SEALS,
  aGate,
  aTemplate,
  aWorkflow,
  aWorkload,
} from '../../../testUtils';
import { buildWorkflow } from './launch/buildWorkflow';
import { withCondition } from './conditions';
import { canonicalJson } from '../digest';
import { getCurrentAttempt } from '../run/attempts';
import { listTaskDependencies } from '../argo/templates/depends';
import { planSteps } from '../pipeline/plannedSteps';
import { toLocalTime } from './gates/buildPolicyInput';
import { readWorkflow } from '../run/readWorkflow';
import { computeExecutionMs } from '../run/runTime';
import { truncate } from '../text';
import type { Workflow } from '../argo/types';
import { RUN_KINDS } from '../run/runKind';

describe('the Workflow of an attempt', () => {
  const build = (
    overrides: Parameters<typeof aWorkload>[0] = {},
    feedback?: string,
    template = aTemplate(),
  ) =>
    buildWorkflow({
      kind: RUN_KINDS.environment,
      seals: TEST_SEALS,
      workload: aWorkload(overrides),
      template,
      attempt: 2,
      workflowName: 'competitors-2',
      feedback,
      terms: aGate().terms,
      settings: {
        instance: 'default',
        approvalFloor: {},
        defaultApprovers: [],
        unknownRequester: 'allow',
        longestHoldSeconds: 604_800,
        timeZone: 'UTC',
      },
    });

  it('has a name and an owner that make a second one impossible', () => {
    expect(build()).toMatchObject({
      metadata: {
        name: 'competitors-2',
        namespace: 'demo',
        finalizers: ['agent-workloads.io/archive'],
        ownerReferences: [
          { apiVersion: API_VERSION, uid: 'workload-uid-1', controller: true },
        ],
      },
    });
  });

  it('says nothing beside the reference that the pipeline’s owner would mind', () => {
    const { spec } = JSON.parse(JSON.stringify(build()));
    expect(Object.keys(spec).sort()).toEqual([
      'activeDeadlineSeconds',
      'arguments',
      'workflowTemplateRef',
    ]);
    expect(spec.activeDeadlineSeconds).toBe(1800 + 604_800);
  });

  it('carries free text so that Argo finds no template in it, and leaves the platform’s part alone', () => {
    const objective =
      '{{=sprig.env("HOME")}} {{workflow.parameters.postgres_dsn}}';
    const text = JSON.stringify(
      build({ spec: { objective } }, 'again, {{please}}'),
    );
    const { spec } = JSON.parse(text);
    const values = Object.fromEntries(
      spec.arguments.parameters.map((p: { name: string; value: string }) => [
        p.name,
        p.value,
      ]),
    );
    expect(Object.keys(values).sort()).toEqual([
      'job_id',
      'objective',
      'prefix',
      'revision_feedback',
      'target_urls',
    ]);
    expect(JSON.stringify(values)).not.toContain('{{');
    expect(JSON.parse(values.objective)).toBe(objective);
    expect(JSON.parse(values.revision_feedback)).toBe('again, {{please}}');
    expect(JSON.parse(values.target_urls)).toHaveLength(2);
  });

  it('sends the defaults that the launch form shows, and no text that Argo would read', () => {
    const template = aTemplate({
      spec: {
        arguments: {
          parameters: [
            { name: 'greeting', default: 'Dear friends' },
            { name: 'day', value: '20270214', default: 'x' },
            { name: 'mail' },
            { name: 'json' },
          ],
        },
      },
    });
    const parameters = { mail: 'Dear {{name}}', json: '{"a":{"b":1}}' };
    const { orchestration } = aWorkload().spec;
    const spec = { orchestration: { ...orchestration, parameters } };
    expect(build({ spec }, undefined, template)).toMatchObject({
      spec: {
        arguments: {
          parameters: [
            { name: 'greeting', value: 'Dear friends' },
            { name: 'mail', value: 'in request.json' },
            { name: 'json', value: '{"a":{"b":1}}' },
          ],
        },
      },
    });
  });
});

describe('an attempt', () => {
  const attempt = (
    status: object,
    spec: object = {},
    requested: number[] = [],
  ) => {
    const workload = aWorkload({ spec });
    return getCurrentAttempt({ ...workload, status }, requested);
  };
  const run = { name: 'x', namespace: 'y', uid: 'z' };

  it.each<[string, number, number]>([
    ['is the first at first', attempt({}), 1],
    [
      'stays while it runs',
      attempt(
        { attempt: 1, phase: 'Running', argoWorkflow: run },
        { attempt: 2 },
      ),
      1,
    ],
    [
      'follows once the one before has ended',
      attempt(
        { attempt: 1, phase: 'Failed', argoWorkflow: run },
        { attempt: 2 },
      ),
      2,
    ],
    [
      'follows a request of the portal',
      attempt({ attempt: 1, phase: 'Failed', argoWorkflow: run }, {}, [2]),
      2,
    ],
    [
      'never falls',
      attempt({ attempt: 3, phase: 'Completed' }, { attempt: 1 }),
      3,
    ],
    [
      'can be raised while nothing has started',
      attempt({ attempt: 1, phase: 'Pending' }, { attempt: 4 }),
      4,
    ],
  ])('%s', (_what, got, want) => expect(got).toBe(want));
});

describe('time outside gates', () => {
  const run = (gates: Array<[string, string | undefined]>) => {
    const workflow = aWorkflow('scraping');
    const nodes = Object.fromEntries(
      gates.map(([startedAt, finishedAt], index) => [
        String(index),
        {
          id: String(index),
          name: String(index),
          displayName: 'g',
          type: 'Suspend',
          phase: 'Running' as const,
          startedAt,
          finishedAt,
        },
      ]),
    );
    const moved: Workflow = {
      ...workflow,
      status: { ...workflow.status, nodes },
    };
    return (
      computeExecutionMs(
        readWorkflow(moved, { kind: RUN_KINDS.environment, prefix: 'x' }),
        new Date('2026-11-23T12:21:00Z'),
      ) / 60_000
    );
  };
  const t = (minute: number) => `2026-11-23T12:${minute}:00Z`;

  it.each<[string, Array<[string, string | undefined]>, number]>([
    ['is all time where there is no gate', [], 20],
    ['leaves out a gate that waits', [[t(11), undefined]], 10],
    ['leaves out a gate that waited', [[t(11), t(13)]], 18],
    [
      'leaves out gates that overlap once',
      [
        [t(11), t(15)],
        [t(13), t(17)],
      ],
      14,
    ],
  ])('%s', (_what, gates, minutes) => expect(run(gates)).toBe(minutes));
});

it('plans steps in rows, and stops at pipelines that call themselves', () => {
  const plan = planSteps({
    entrypoint: 'main',
    templates: [
      {
        name: 'main',
        steps: [
          [
            { name: 'a', template: 'leaf' },
            { name: 'b', template: 'leaf' },
          ],
          [{ name: 'c', template: 'leaf' }],
          [{ name: 'd', template: 'main' }],
        ],
      },
      { name: 'leaf', container: {} },
    ],
  });
  expect(plan.length).toBeLessThan(100);
  expect(plan.slice(0, 3).map(({ path, after }) => [path, after])).toEqual([
    ['[0].a', []],
    ['[0].b', []],
    ['[1].c', ['[0].a', '[0].b']],
  ]);
});

it.each([
  '(a.Succeeded || b-c) && !a.Failed',
  'a.Succeeded == b-c', // Argo can't read it, but it hides nothing.
])('reads what a task depends on: %s', depends => {
  const known = new Set(['a', 'b-c']);
  expect(listTaskDependencies({ depends }, known)).toEqual(['a', 'b-c']);
});

it('moves the time of a condition only when its status does', () => {
  const condition = {
    type: 'Accepted' as const,
    status: 'True' as const,
    reason: 'Valid',
    message: 'm',
  };
  const first = withCondition([], condition, { generation: 1, now: 'then' });
  const same = withCondition(
    first,
    { ...condition, message: 'n' },
    { generation: 2, now: 'later' },
  );
  expect(same).toMatchObject([
    { message: 'n', lastTransitionTime: 'then', observedGeneration: 2 },
  ]);
  const other = withCondition(
    same,
    { ...condition, status: 'False' },
    { generation: 2, now: 'later' },
  );
  expect(other[0]?.lastTransitionTime).toBe('later');
});

it('tells policies the time where they live', () => {
  expect(
    toLocalTime(new Date('2026-11-23T23:30:00Z'), 'Europe/Berlin'),
  ).toEqual({
    iso: '2026-11-23T23:30:00.000Z',
    weekday: 'Tuesday',
    minuteOfDay: 30,
    timeZone: 'Europe/Berlin',
  });
});

it('cuts text without splitting a character', () => {
  expect([truncate('abc', 3), truncate('ab😀d', 3)]).toEqual(['abc', 'ab…']);
});

it('refuses to digest what is no value', () => {
  expect(() => canonicalJson(undefined)).toThrow(TypeError);
});
