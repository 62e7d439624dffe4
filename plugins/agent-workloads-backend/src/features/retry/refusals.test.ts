/* eslint jest/expect-expect: ["warn", { "assertFunctionNames": ["expect", "expectText"] }] */
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import type {
  ArgoNode,
  Workflow,
  WorkflowTemplate,
  ArgoWorkflowSpec,
} from '../../core/domain/argo/types';
import { findFailureHandler } from '../../core/domain/argo/nodes/findFailureHandler';
import { resetNodes } from '../../core/domain/argo/nodes/resetNodes';
import {
  computeSharedFieldsDigest,
  SHARED_FIELDS_ANNOTATION,
} from '../../core/domain/pipeline/sharedFields';
import { listRemainingSteps } from '../../core/domain/run/suspend/listReleasedSteps';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { aGate } from '../../testUtils/aGate';
import { aFailedJob, FAILED_AT } from './__testUtils__/aFailedJob';
import { checkTemplateEdits } from './checkTemplateEdits';
import { findAttemptRefusal } from './findAttemptRefusal';
import { findResetRefusal } from './findResetRefusal';
import { listRetryWarnings } from './listRetryWarnings';
import { findKillTime, findPodGCRefusal } from './podCleanup';

type Tasks = Parameters<typeof aFailedJob>[0];

const OK = 'Succeeded';
const FAILED = 'Failed';
const STOPPED = { message: 'workflow shutdown with strategy:  Stop' };
const NO_POD = { hostNodeName: undefined };
const DEPLOY: Tasks = {
  build: { phase: OK },
  deploy: { phase: FAILED, depends: 'build' },
};
const expectText = (text: string | undefined, part: string | undefined) =>
  expect(text).toEqual(part && expect.stringContaining(part));

describe('the steps of the failed attempt', () => {
  const check = (tasks: Tasks, fields?: ArgoWorkflowSpec) => {
    const { workflow, nodes } = aFailedJob(tasks, fields);
    const reset = resetNodes('run', nodes, FAILED_AT);
    return findResetRefusal(workflow, nodes, reset);
  };
  const undo = (task: Tasks[string]): Tasks => ({
    ...DEPLOY,
    undo: { phase: FAILED, depends: 'deploy.Failed', ...task },
  });
  const ALWAYS = 'deploy.Succeeded || deploy.Failed';
  const HANDLED = 'undo ran after deploy had failed';
  const hook = (name: string, node?: Partial<ArgoNode>): Tasks => ({
    ...DEPLOY,
    hook: { phase: FAILED, depends: 'deploy', node: { name, ...node } },
  });

  it.each<[string, Tasks, string?]>([
    ['a plain failure', DEPLOY, undefined],
    ['no failure', { build: { phase: OK } }, 'no failed step'],
    ['a rollback that succeeded', undo({ phase: OK }), HANDLED],
    ['a rollback that failed', undo({}), HANDLED],
    ['a rollback that never got a pod', undo({ node: NO_POD }), undefined],
    [
      'a rollback that only has an exit code',
      undo({ node: { ...NO_POD, outputs: { exitCode: '1' } } }),
      HANDLED,
    ],
    ['an HTTP rollback', undo({ node: { ...NO_POD, type: 'HTTP' } }), HANDLED],
    ['a negated result', undo({ depends: '!deploy.Succeeded' }), HANDLED],
    ['a step that always follows', undo({ depends: ALWAYS }), undefined],
    [
      'a step after a loop',
      undo({ depends: 'deploy.AnySucceeded' }),
      undefined,
    ],
    ...[
      '{{tasks.deploy.status}} == Failed',
      '{{tasks.deploy.exitCode}} != 0',
      '{{tasks.deploy.outputs.result}} != ok',
    ].map((when): [string, Tasks, string] => [
      `the condition ${when}`,
      undo({ depends: ALWAYS, when }),
      HANDLED,
    ]),
    ...[
      '{{tasks.build.status}} == Succeeded',
      '{{tasks.build.exitCode}} == 0',
      '{{workflow.parameters.env}} == production',
    ].map((when): [string, Tasks, undefined] => [
      `the condition ${when}`,
      undo({ depends: ALWAYS, when }),
      undefined,
    ]),
    [
      'a step that its template lacks',
      undo({ depends: ALWAYS, node: { name: 'run.other' } }),
      'other ran after deploy',
    ],
    [
      'a fallback that the failed step came after',
      {
        cache: { phase: FAILED },
        build: { phase: OK, depends: 'cache.Failed' },
        deploy: { phase: FAILED, depends: 'build' },
      },
      undefined,
    ],
    [
      'a rollback beside one of the failed steps',
      {
        ...undo({ phase: OK }),
        report: { phase: FAILED, depends: 'undo' },
        other: { phase: FAILED, depends: 'build' },
      },
      HANDLED,
    ],
    ["the step's exit handler", hook('run.deploy.onExit'), undefined],
    ["the step's hook", hook('run.deploy.hooks.failed'), 'hooks / failed ran'],
    [
      'a hook that started before the failure',
      hook('run.deploy.hooks.running', { startedAt: '2027-01-01T11:00:00Z' }),
      undefined,
    ],
    [
      "another step's hook",
      {
        ...DEPLOY,
        hook: {
          phase: OK,
          depends: 'build',
          node: { name: 'run.build.hooks.done' },
        },
      },
      undefined,
    ],
    ["the run's hook", hook('run.hooks.failed'), undefined],
    [
      'a step that never ended',
      { ...DEPLOY, other: { phase: 'Running' } },
      "didn't record how the step other ended",
    ],
    [
      'a failed suspend step',
      { ...DEPLOY, pause: { phase: FAILED, node: { type: 'Suspend' } } },
      'pause is not one that Argo can retry',
    ],
  ])('judges %s', (_, tasks, refusal) => {
    expectText(check(tasks), refusal);
  });

  const COLLECT = { strategy: 'OnWorkflowCompletion' };
  const withFile = (artifact: object): Partial<ArgoNode> => ({
    outputs: { artifacts: [{ name: 'image', ...artifact }] },
  });

  it.each<[ArgoWorkflowSpec, Partial<ArgoNode>, string?]>([
    [{ volumeClaimTemplates: [{}], volumeClaimGC: COLLECT }, {}, 'volumes'],
    [{ volumeClaimTemplates: [{}] }, {}, undefined],
    [{ volumeClaimGC: COLLECT }, {}, undefined],
    [{ artifactGC: COLLECT }, withFile({}), 'files of the step build'],
    [{}, withFile({ artifactGC: COLLECT }), 'files of the step build'],
    [{}, withFile({ deleted: true }), 'files of the step build'],
    [{ artifactGC: COLLECT }, withFile({ name: 'main-logs' }), undefined],
    [{}, withFile({}), undefined],
    [{ templates: [{ name: 'build', daemon: true }] }, {}, 'build is a daemon'],
    [{}, { phase: 'Pending' }, "didn't record how the step build ended"],
  ])('judges %j with the finished step %j', (fields, node, refusal) => {
    const tasks: Tasks = { ...DEPLOY, build: { phase: OK, node } };
    expectText(check(tasks, fields), refusal);
  });

  it('finds a rollback inside a group, and one after the last try', () => {
    const { workflow, nodes } = aFailedJob({
      ...undo({
        template: 'group',
        node: { type: 'DAG', templateName: 'group', children: ['drop'] },
      }),
      deploy: { phase: FAILED, depends: 'build', node: { type: 'Retry' } },
      drop: {
        phase: FAILED,
        depends: 'undo',
        node: { name: 'run.undo.drop', boundaryID: 'undo' },
      },
    });
    workflow.status?.storedWorkflowTemplateSpec?.templates?.push({
      name: 'group',
      dag: { tasks: [{ name: 'drop', template: 'drop' }] },
    });
    expect(findFailureHandler(workflow, nodes, [])).toEqual({
      handler: nodes.drop,
      failed: nodes.deploy,
      alwaysRuns: false,
    });
  });

  it('warns of a step that always follows', () => {
    const warn = (tasks: Tasks) => {
      const { workflow, nodes } = aFailedJob(tasks);
      const reset = resetNodes('run', nodes, FAILED_AT);
      return listRetryWarnings({} as LiveWorkload, workflow, reset);
    };
    const parameters = [{ name: 'result', value: '{{tasks.deploy.status}}' }];
    const report = undo({ depends: ALWAYS, arguments: { parameters } });
    expect(check(report)).toBeUndefined();
    expect(warn(report)).toEqual([expect.stringContaining(HANDLED)]);
    expect(warn(DEPLOY)).toEqual([]);
  });

  it.each<[Partial<ArgoNode>, string?]>([
    [{ phase: FAILED, ...STOPPED }, undefined],
    [{ phase: OK }, undefined],
    [{ phase: OK, ...STOPPED }, 'The stop interrupted other'],
    [{ phase: FAILED, type: 'Steps' }, 'The stop interrupted other'],
  ])('judges %j beside a stopped step', (node, refusal) => {
    const tasks: Tasks = { ...DEPLOY, other: { phase: OK, node } };
    expectText(check(tasks, { shutdown: 'Stop' }), refusal);
  });
});

describe('the decisions about the failed attempt', () => {
  const STOP = { attempt: 2, strategy: 'Stop', by: 'user:default/ada' };
  type Change = {
    shutdown?: string;
    stop?: object;
    spec?: object;
    gates?: string[];
  };

  it('says that a retry was stopped before it began', () => {
    const terms = JSON.stringify({ suspension: { at: FAILED_AT } });
    const workflow = {
      metadata: { annotations: { [ANNOTATIONS.terms]: terms } },
      spec: { suspend: true, shutdown: 'Terminate' },
    } as unknown as Workflow;
    const record = { attempt: 2, spec: {}, status: {} };
    expect(
      findAttemptRefusal(
        workflow,
        record as Parameters<typeof findAttemptRefusal>[1],
        undefined,
      ),
    ).toContain('stopped before it began');
  });

  it('refuses a run in which an approved output was replaced', () => {
    const gate = { ...aGate(), state: 'Approved', evidenceChanged: true };
    const record = { attempt: 1, spec: {}, status: { gates: [gate] } };
    expect(
      findAttemptRefusal(
        { metadata: {}, spec: {} } as Workflow,
        record as Parameters<typeof findAttemptRefusal>[1],
        undefined,
      ),
    ).toContain('was replaced');
  });

  it.each<[string, Change, string?]>([
    ["a user's Stop", { gates: ['Approved', 'Answered'] }, undefined],
    ['no stop', { shutdown: '', stop: { by: '' } }, undefined],
    ['a stop at a gate', { gates: ['Approved', 'Cancelled'] }, 'was cancelled'],
    ['a rejection', { gates: ['Cancelled', 'Rejected'] }, 'was rejected'],
    ['an expired gate', { shutdown: '', gates: ['TimedOut'] }, 'expired'],
    ['a bypass', { shutdown: '', gates: ['Bypassed'] }, 'was bypassed'],
    ['an emergency stop after it', { shutdown: 'Terminate' }, 'terminated'],
    ['a Terminate', { stop: { strategy: 'Terminate' } }, 'was stopped by'],
    ['a schedule', { stop: { by: 'the schedule user:x' } }, 'was stopped by'],
    ["an earlier attempt's Stop", { stop: { attempt: 1 } }, 'was stopped by'],
    ['spec.shutdown', { spec: { shutdown: 'Stop' } }, 'was stopped by'],
  ])('judges %s', (_, { shutdown = 'Stop', stop, spec, gates }, refusal) => {
    const record = {
      attempt: 2,
      spec: { ...spec },
      status: { gates: gates?.map(state => ({ ...aGate(), state })) },
    };
    expectText(
      findAttemptRefusal(
        { metadata: {}, spec: { shutdown } } as Workflow,
        record as Parameters<typeof findAttemptRefusal>[1],
        { ...STOP, ...stop } as Parameters<typeof findAttemptRefusal>[2],
      ),
      refusal,
    );
  });
});

describe('an edit of the templates', () => {
  const SYNC = { name: 'sync', container: { args: ['--apply', '--prune'] } };
  const ttlStrategy = { secondsAfterCompletion: 60 };
  const find = ({ templates }: ArgoWorkflowSpec, name: string) =>
    templates?.find(each => each.name === name) ?? { name };
  const setImage = (name: string) => (spec: ArgoWorkflowSpec) =>
    Object.assign(find(spec, name), { container: { image: 'new' } });

  function check(
    edit: (job: ArgoWorkflowSpec, library: ArgoWorkflowSpec) => unknown,
    tasks: Tasks = {},
  ) {
    const { workflow, nodes } = aFailedJob(
      {
        ...DEPLOY,
        verify: { depends: 'deploy' },
        sync: {
          depends: 'deploy',
          templateRef: { name: 'library', template: 'sync' },
        },
        ...tasks,
      },
      { ttlStrategy },
    );
    const { status = {}, metadata } = workflow;
    const toTemplate = (name: string, spec?: ArgoWorkflowSpec) =>
      ({
        metadata: { name, generation: 2 },
        spec: structuredClone(spec),
      }) as WorkflowTemplate;
    const podMetadata = { labels: { team: 'orders' } };
    const job = toTemplate('job', status.storedWorkflowTemplateSpec);
    const library = toTemplate('library', { podMetadata, templates: [SYNC] });
    metadata.annotations = {
      [SHARED_FIELDS_ANNOTATION]: computeSharedFieldsDigest(job),
    };
    // As Argo stores them, with the controller's `workflowDefaults`.
    status.storedTemplates = {
      'namespaced/library/sync': { ...SYNC, metadata: podMetadata },
      'namespaced/library/inline/note': { name: '', container: {} },
    };
    Object.assign(status.storedWorkflowTemplateSpec ?? {}, {
      ttlStrategy: { ...ttlStrategy, secondsAfterFailure: 600 },
    });
    edit(job.spec, library.spec);
    return checkTemplateEdits(
      workflow,
      listRemainingSteps(workflow, resetNodes('run', nodes, FAILED_AT).nodes),
      {
        connection: aConnectedNamespace(),
        lookup: (name, clusterScope) =>
          [job, library].find(
            each =>
              !clusterScope &&
              each.metadata.name === name &&
              each.spec.templates,
          ),
      },
    );
  }
  type Edit = Parameters<typeof check>[0];

  it('says nothing without an edit', () => expect(check(() => {})).toEqual({}));

  it.each<[string, Edit]>([
    ['a finished step', setImage('build')],
    ['a step of the same name as a referenced one', setImage('sync')],
    ['a new step', job => job.templates?.push({ name: 'new', script: {} })],
    ['a removed TTL', job => delete job.ttlStrategy],
    [
      'another TTL',
      job => Object.assign(job, { ttlStrategy: { secondsAfterSuccess: 5 } }),
    ],
  ])('only mentions %s', (_, edit) => {
    expect(check(edit)).toEqual({
      warning: expect.stringMatching(/keeps the old version.*Secure/),
    });
  });

  it('warns that a retry keeps the old resources', () => {
    const { warning } = check(job =>
      Object.assign(find(job, 'deploy').container ?? {}, {
        resources: { limits: { memory: '2Gi' } },
      }),
    );
    expect(warning).toContain('keeps the old resources of deploy');
  });

  it.each<[string, Edit, Tasks?]>([
    ['the failed step', setImage('deploy'), undefined],
    ['a later step', setImage('verify'), undefined],
    [
      'a later step and a finished one',
      job => ['build', 'verify'].map(name => setImage(name)(job)),
      undefined,
    ],
    ['the order', job => find(job, 'main').dag?.tasks.pop(), undefined],
    [
      'a finished step that became a group',
      job =>
        Object.assign(find(job, 'build'), {
          container: undefined,
          steps: [[]],
        }),
      undefined,
    ],
    [
      'the TTL and another field',
      job =>
        Object.assign(job, { ttlStrategy: undefined, entrypoint: undefined }),
      undefined,
    ],
    [
      "an argument that a library's step lost",
      (_, library) =>
        Object.assign(find(library, 'sync'), {
          container: { args: ['--apply'] },
        }),
      undefined,
    ],
    [
      "a library's lost step",
      (_, library) => library.templates?.pop(),
      undefined,
    ],
    ['a lost library', (_, library) => delete library.templates, undefined],
    [
      'a finished step that a computed name may call',
      setImage('build'),
      { other: { depends: 'deploy', template: '{{item}}' } },
    ],
  ])('refuses for %s', (_, edit, tasks) => {
    expect(check(edit, tasks)).toEqual({ refusal: expect.any(String) });
  });
});

describe("Argo's timers for the failed pods", () => {
  const after = (seconds: number) =>
    new Date(Date.parse(FAILED_AT) + seconds * 1000);

  it.each<[string, string | undefined, ArgoNode['phase'], number, string?]>([
    ['OnPodCompletion', '120s', FAILED, 60, 'in 63 seconds'],
    ['OnPodCompletion', '120s', FAILED, 123, undefined],
    ['OnPodCompletion', undefined, FAILED, 1, 'in 7 seconds'],
    ['OnPodCompletion', '0s', FAILED, 0, undefined],
    ['OnWorkflowCompletion', '10m', FAILED, 60, 'in 10 minutes'],
    ['OnWorkflowCompletion', '24h', FAILED, 60, 'in 24 hours'],
    ['OnWorkflowSuccess', '10m', OK, 0, undefined],
    ['OnPodSuccess', '10m', FAILED, 0, undefined],
    ['OnPodSuccess', '10m', OK, 0, 'in 11 minutes'],
  ])(
    'judges podGC %s after %s for a pod that is %s, at %d s',
    (strategy, deleteDelayDuration, phase, seconds, refusal) => {
      const { workflow, nodes } = aFailedJob(
        { deploy: { phase } },
        { podGC: { strategy, deleteDelayDuration } },
      );
      const pods = Object.values(nodes).filter(({ type }) => type === 'Pod');
      expectText(findPodGCRefusal(workflow, pods, after(seconds)), refusal);
    },
  );

  it.each<[Partial<ArgoNode>, string, string?]>([
    [{}, '', undefined],
    [{ ...STOPPED, ...NO_POD }, '', undefined],
    [STOPPED, '', '2027-01-01T12:00:33Z'],
    [{ message: 'Step exceeded its deadline' }, '', '2027-01-01T12:00:33Z'],
    [
      {
        message:
          'Pod was active on the node longer than the specified deadline',
      },
      '',
      '2027-01-01T12:00:33Z',
    ],
    [STOPPED, '{"terminationGracePeriodSeconds": 120}', '2027-01-01T12:02:03Z'],
  ])(
    'waits for the SIGKILL after %j with the patch "%s"',
    (node, podSpecPatch, time) => {
      const { workflow, nodes } = aFailedJob(
        { deploy: { phase: FAILED, node } },
        { podSpecPatch },
      );
      expect(findKillTime(workflow, Object.values(nodes))).toBe(time);
    },
  );
});
