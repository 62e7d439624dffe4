import {
  NO_DEADLINE,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { buildDossier } from '../../core/domain/gate/dossier';
import { buildRequestArtifacts } from '../../core/domain/run/requestKey';
import { anArchivedAttempt } from '../../core/wiring/__testUtils__/anArchivedAttempt';
import { InMemoryClusterStore, aDecision, aGate } from '../../testUtils';
import {
  buildApproverNotification,
  formatTimeLeft,
  getGateNotificationScope,
  getReminderTime,
  type NotificationDraft,
} from './gateNotifications';
import { buildResultNotification } from './buildResultNotification';
import { findPreviousScheduledRun } from './findPreviousScheduledRun';
import { anArchive } from '../../testUtils/openTestDatabase';

const POLICY: WorkloadGate['policy'] = {
  verdict: 'review',
  engine: 'test',
  evaluatedAt: '2026-11-23T12:05:00Z',
  inputDigest: 'sha256:0',
  reasons: [{ code: 'confidence', message: 'confidence 0.93 is below 0.95' }],
};
/** Open from 12:05 to 12:35. */
const GATE = aGate({ policy: POLICY });
const RUN = anArchivedAttempt(new InMemoryClusterStore());
const at = (time: string) => new Date(`2026-11-23T${time}:00Z`);

const getName = (ref: string) => `Name of ${ref}`;

const inFull = (notice: NotificationDraft | undefined) =>
  notice && { ...notice, payload: notice.payload(getName) };

const resultOf = (
  run: typeof RUN,
  gate: WorkloadGate,
): ReturnType<NotificationDraft['payload']> | undefined =>
  inFull(buildResultNotification(run, [gate]))?.payload;

const ask = (options: {
  run?: typeof RUN;
  gate?: WorkloadGate;
  content?: string;
  time?: string;
  actions?: Array<Record<string, string | number>>;
}) => {
  const { gate = GATE, content, time = '12:05', actions } = options;
  const notice = buildApproverNotification(options.run ?? RUN, gate, {
    content,
    now: at(time),
  });
  const proposal = actions && {
    actions: actions.map((parameters, index) => ({
      id: String(index),
      title: 'Click http://evil.test',
      parameters,
    })),
  };
  return inFull(notice?.(buildDossier(gate, proposal)));
};

describe('the notification to the approvers', () => {
  it('says what they need for a simple decision', () => {
    const refund = { amount: 20, currency: 'EUR' };
    expect(ask({ actions: [refund, refund, refund] })).toEqual({
      scope: getGateNotificationScope(GATE),
      content: 'waiting',
      payload: {
        link: '/agent-workloads/embedded/demo/gone/gate?attempt=1&gate=competitors-1-1002&uid=gone-uid',
        topic: 'gate-waiting',
        severity: 'normal',
        icon: 'help',
        title: 'Name of user:default/ada asks: Compare the prices of two shops',
        description: '3 actions (60.00 EUR) · 30 minutes left',
      },
    });
  });

  it('names the gate if the run has several', () => {
    const run = { ...RUN, status: { ...RUN.status, gates: [GATE, GATE] } };
    const options = { now: at('12:05') };
    const notice = buildApproverNotification(
      run,
      GATE,
      options,
    )?.(buildDossier(GATE, undefined));
    expect(inFull(notice)?.payload.title).toBe(
      'Name of user:default/ada asks: Compare the prices of two shops (suspend-gate)',
    );
  });

  it('has no words of the agent', () => {
    const evil = { 'see http://evil.test': 1, amount: 1, currency: '<a>' };
    expect(ask({ actions: [evil] })?.payload.description).toBe(
      '1 action (total unknown) · 30 minutes left',
    );
  });

  it('names the only action of a request', () => {
    const orchestration = {
      ...RUN.spec.orchestration,
      parameters: { portal_request: 'sha256:0' },
    };
    const run = {
      ...RUN,
      spec: { ...RUN.spec, orchestration },
      artifacts: buildRequestArtifacts(GATE.nodeId, ''),
    };
    expect(ask({ run, actions: [{}] })?.payload.description).toBe(
      'Click http://evil.test · 30 minutes left',
    );
  });

  it.each([
    ['2026-11-26T11:59:00Z', '2 days left'],
    ['2026-11-23T13:00:00Z', '1 hour left'],
    ['2026-11-23T12:00:30Z', 'Less than a minute left'],
    ['2026-11-23T12:00:00Z', 'Overdue'],
  ])('gives the time until %s as "%s"', (deadline, text) => {
    expect(formatTimeLeft({ deadline }, at('12:00'))).toBe(text);
  });

  it.each<[string, Parameters<typeof ask>[0], string | undefined]>([
    ['before the policy answered', { gate: aGate() }, undefined],
    ['when it was sent', { content: 'waiting' }, undefined],
    ['when little time is left', { content: 'waiting', time: '12:29' }, 'high'],
    [
      'when they were reminded',
      { content: 'reminded', time: '12:30' },
      undefined,
    ],
    ['when the portal was down until then', { time: '12:30' }, 'normal'],
  ])('%s: %j is of severity %s', (_, options, severity) => {
    expect(ask(options)?.payload.severity).toBe(severity);
  });

  it('never reminds of a short gate', () => {
    const gate = { openedAt: GATE.openedAt, deadline: '2026-11-23T12:10:00Z' };
    expect(getReminderTime(gate)).toBeUndefined();
    expect(getReminderTime(GATE)).toEqual(at('12:29'));
  });

  it('asks and reminds once more when more people can decide', () => {
    const escalation = {
      at: '2026-11-23T12:35:00Z',
      deadline: '2026-11-23T13:05:00Z',
      mac: '',
    };
    const gate = { ...GATE, escalation };
    const asked = ask({ gate, content: 'reminded', time: '12:35' });
    expect(asked?.payload).toMatchObject({ topic: 'gate-waiting' });
    expect(asked?.payload.description).toBe('30 minutes left');
    const content = asked?.content;
    // Counted from the opening of the gate, the reminder would come at 12:53.
    expect(ask({ gate, content, time: '12:58' })).toBeUndefined();
    const reminder = ask({ gate, content, time: '12:59' });
    expect(reminder?.payload).toMatchObject({ topic: 'gate-reminder' });
    expect(
      ask({ gate, content: reminder?.content, time: '13:00' }),
    ).toBeUndefined();
  });
});

describe('the notification to the requester', () => {
  const closed = (state: WorkloadGate['state'], by?: string) => {
    const resolvedAt = '2026-11-23T12:10:00Z';
    const resolution = { by: [by ?? ''], at: resolvedAt, mac: '' };
    return aGate({
      state,
      resolvedAt,
      reason: `${state} by ${by}`,
      ...(by && { resolution: { ...resolution, state: 'Approved' } }),
    });
  };
  const running = { ...RUN, ended: false };
  const [node] = RUN.nodes;
  const endsWithGate = {
    ...RUN,
    nodes: node ? [{ ...node, id: GATE.nodeId, children: [] }] : [],
  };

  it.each<[WorkloadGate, typeof RUN, string | undefined]>([
    [closed('Waiting'), running, undefined],
    [closed('Cancelled'), running, undefined],
    [closed('Approved', 'policy'), running, undefined],
    [closed('Approved', 'user:default/grace'), running, 'Approved'],
    [closed('TimedOut'), running, 'Expired'],
    [closed('Rejected'), { ...RUN, phase: 'Failed' }, 'Rejected'],
    [closed('Approved', 'user:default/grace'), RUN, 'Completed'],
    [closed('Approved', 'user:default/grace'), endsWithGate, 'Approved'],
    [closed('Approved', 'user:default/ada'), running, undefined],
    [closed('Approved', 'user:default/ada'), RUN, 'Completed'],
  ])('%#. is about people’s decisions', (gate, run, title) => {
    expect(resultOf(run, gate)?.title.split(':')[0]).toBe(title);
  });

  it('leads the requester of a template to the gate, which offers Retry', () => {
    const { spec } = running;
    const parameters = { portal_task: 't1' };
    const orchestration = { ...spec.orchestration, parameters };
    const run = { ...running, spec: { ...spec, orchestration } };
    expect(
      resultOf(run, closed('Approved', 'user:default/grace')),
    ).toMatchObject({
      link: expect.stringContaining('/gate?'),
      description: expect.stringMatching(/^Select Retry/),
    });
  });

  it('says that the time ran out, without a timestamp', () => {
    expect(resultOf(running, closed('TimedOut'))?.description).toBe(
      'Nobody decided before the deadline',
    );
  });

  it('is no alarm if a person stopped the run, and none for that person', () => {
    const stoppedBy = (by: string, message = `Stopped by ${by}`) =>
      resultOf(
        {
          ...RUN,
          phase: 'Failed',
          status: {
            ...RUN.status,
            message,
            conditions: [
              {
                type: 'Succeeded',
                status: 'False',
                reason: 'Stopped',
                message,
                lastTransitionTime: '2026-11-23T12:20:00Z',
              },
            ],
            stopRequest: {
              attempt: 1,
              strategy: 'Stop',
              by,
              at: '2026-11-23T12:20:00Z',
              mac: '',
            },
          },
        },
        closed('Approved', 'user:default/grace'),
      );
    expect(stoppedBy('user:default/grace')).toMatchObject({
      severity: 'low',
      description:
        'Stopped by Name of user:default/grace. Approved by Name of user:default/grace',
      title: expect.stringMatching(/^Stopped: /),
    });
    expect(stoppedBy('user:default/ada')).toBeUndefined();
    const emergency = 'Emergency stop: petra stopped all runs (“Costs”)';
    expect(stoppedBy('petra', emergency)?.description).toContain(
      'Emergency stop: Name of petra stopped all runs (“Costs”)',
    );
  });

  describe('about a run in which no person decided', () => {
    const ended = (phase: 'Completed' | 'Failed', seconds = 5) => ({
      ...RUN,
      phase,
      startedAt: '2026-11-23T12:00:00Z',
      finishedAt: new Date(
        at('12:00').getTime() + seconds * 1000,
      ).toISOString(),
      status: { message: 'Step scraper: The page could not be read' },
    });

    it('comes after each failure, with its cause', () => {
      expect(
        inFull(buildResultNotification(ended('Failed'), []))?.payload,
      ).toMatchObject({
        topic: 'run-result',
        severity: 'high',
        title: 'Failed: Compare the prices of two shops',
        description: 'Step scraper: The page could not be read',
      });
    });

    it('comes after a success only if that took longer than a minute', () => {
      const titles = [60, 61].map(
        seconds =>
          resultOf(ended('Completed', seconds), closed('Approved', 'policy'))
            ?.title,
      );
      expect(titles).toEqual([undefined, expect.stringMatching(/^Completed/)]);
    });

    it('comes from a schedule for the first failure, and for the next success', async () => {
      const history = anArchive();
      const phases = [
        'Completed',
        'Failed',
        'Failed',
        'Completed',
        'Completed',
        'Failed',
      ] as const;
      const told = [];
      for (const [day, phase] of phases.entries()) {
        const run = {
          ...ended(phase, 600),
          name: `prices-2977488${day}`,
          workloadUid: `uid-${day}`,
          createdAt: `2026-11-1${day}T12:00:00Z`,
        };
        await history.upsert(run);
        told.push(
          Boolean(
            buildResultNotification(
              run,
              [],
              await findPreviousScheduledRun(
                run,
                history,
                new InMemoryClusterStore(),
              ),
            ),
          ),
        );
      }
      expect(told).toEqual([false, true, false, true, false, true]);
    });
  });

  describe('about a run that found nothing', () => {
    const message = 'No prices: 2 pages. The limit is 2.5';
    const nothing = {
      ...RUN,
      status: {
        message,
        conditions: [
          {
            type: 'Succeeded' as const,
            status: 'True' as const,
            reason: 'NothingFound',
            message,
            lastTransitionTime: '2026-11-23T12:20:00Z',
          },
        ],
      },
    };
    const byPolicy = closed('Approved', 'policy');

    it('comes also if nobody had to decide, and has the reasons', () => {
      expect(resultOf(nothing, byPolicy)).toMatchObject({
        severity: 'high',
        title: expect.stringMatching(/^Nothing found: /),
        description: message,
      });
    });

    it('does not come from a schedule, which may find nothing every night', () => {
      expect(buildResultNotification(nothing, [byPolicy], {})).toBeUndefined();
    });
  });

  it('keeps the approval, with its comment and what it left out, when the run has ended', () => {
    const gate = closed('Approved', 'user:default/grace');
    const selection = JSON.stringify({
      excluded: ['a', 'b'],
      edited: { c: {} },
    });
    const resolution = {
      ...gate.resolution!,
      selection,
      comment: 'Kim gets a tent',
    };
    const status = { ...RUN.status, message: 'The run completed' };
    expect(
      resultOf({ ...RUN, status }, { ...gate, resolution })?.description,
    ).toBe(
      'The run completed. 2 actions were excluded. 1 action was edited. Approved by Name of user:default/grace: Kim gets a tent',
    );
  });

  it('does not call it approved or completed if every action was excluded', () => {
    const gate = closed('Approved', 'user:default/grace');
    const selection = JSON.stringify({ excluded: ['a', 'b'] });
    const emptied: WorkloadGate = {
      ...gate,
      policy: {
        verdict: 'review',
        engine: 'test',
        evaluatedAt: gate.openedAt,
        inputDigest: 'sha256:1',
        actionVerdicts: 'rr',
      },
      resolution: gate.resolution && { ...gate.resolution, selection },
    };
    for (const run of [RUN, { ...RUN, ended: false }])
      expect(resultOf(run, emptied)).toMatchObject({
        severity: 'high',
        title: expect.stringMatching(/^No action approved: /),
        description: expect.stringContaining(
          'All actions excluded by Name of user:default/grace',
        ),
      });
  });

  it('has no words of a step that did something else', () => {
    const message = 'did what nobody approved: http://evil.test';
    const differs = {
      type: 'ResultDiffers' as const,
      status: 'True' as const,
      reason: 'ResultDiffers',
      message,
      lastTransitionTime: '2026-11-23T12:20:00Z',
    };
    const status = { ...RUN.status, message, conditions: [differs] };
    const gate = closed('Approved', 'user:default/grace');
    expect(resultOf({ ...RUN, status }, gate)).toMatchObject({
      severity: 'high',
      title: expect.stringMatching(/^Check the outputs: /),
      description: expect.stringContaining('The outputs differ'),
    });
  });
});

describe('a gate of an outside run', () => {
  const gate = aGate({
    policy: POLICY,
    deadline: NO_DEADLINE,
    terms: { requester: undefined },
  });
  const workflowRef = { name: 'run', uid: 'uid' };
  const run: typeof RUN = {
    ...RUN,
    spec: {
      objective: 'Deploy',
      orchestration: { ...RUN.spec.orchestration, workflowRef },
    },
    status: { argoWorkflow: { ...workflowRef, namespace: 'demo' } },
    nodes: [
      {
        id: gate.nodeId,
        name: 'run.region(1:secret)[1].ask',
        displayName: 'ask',
        type: 'Suspend',
        phase: 'Waiting',
        children: [],
        suspend: {
          isGate: true,
          questions: [{ id: 'go', text: 'Go?', type: 'string' }],
        },
      },
    ],
  };

  it('is named without values or a deadline', () => {
    expect(ask({ run, gate })?.payload).toMatchObject({
      title: 'Answer requested: Deploy (region #2 / ask)',
      description: 'Waiting for a decision',
    });
    expect(getReminderTime(gate)).toBeUndefined();
  });

  it('notifies again after a retry, and for a new record', () => {
    const scopes = [{}, { attempt: 2 }, { workloadUid: 'new' }].map(
      change => ask({ run: { ...run, ...change }, gate })?.scope,
    );
    expect(new Set(scopes).size).toBe(3);
  });
});

it('asks again after a change, but not after every change of a file', () => {
  const revise = (
    number: number,
    fields: Partial<WorkloadGate> = {},
  ): WorkloadGate => ({
    ...GATE,
    revision: {
      number,
      at: GATE.openedAt,
      changes: ['The file cache of the step build changed.'],
      terms: GATE.terms,
      evidenceDigest: `evidence ${number}`,
      decisionDigest: `decision ${number}`,
      mac: '',
    },
    ...fields,
  });
  const { content, payload } =
    ask({ gate: revise(1), content: 'waiting' }) ?? {};
  expect(payload?.description).toContain('The file cache of the step build');
  const terms = { ...GATE.terms, approvers: ['group:default/release'] };
  expect(
    [{}, { terms }, { decisions: [aDecision(GATE)] }].map(fields =>
      Boolean(ask({ gate: revise(2, fields), content })),
    ),
  ).toEqual([false, true, true]);
});

describe('the result of a retry', () => {
  const argoWorkflow = { name: 'gone-1', namespace: 'demo', uid: 'uid' };
  const attempt = (number: number) => ({
    ...RUN,
    attempt: number,
    phase: 'Failed' as const,
    status: { argoWorkflow },
  });

  it('is news, although the attempt before had the same Workflow', () => {
    const [first, second] = [1, 2].map(
      number => buildResultNotification(attempt(number), [])?.scope,
    );
    expect(second).toBeDefined();
    expect(second).not.toBe(first);
  });

  it('isn’t an approval from an earlier attempt', () => {
    const gates = [
      aGate({ state: 'Approved' }),
      aGate({ nodeId: 'start_2', openedAt: '2026-11-23T13:00:00Z' }),
    ];
    const waiting = { ...attempt(2), ended: false };
    expect(buildResultNotification(waiting, gates)).toBeUndefined();
  });
});

it('says how the earlier attempts ended, without their comments', () => {
  const build = buildApproverNotification(RUN, GATE, { now: at('12:05') });
  const draft = build?.(buildDossier(GATE, undefined), [
    { attempt: 3 },
    { attempt: 2, state: 'Rejected', comment: 'Wrong month' },
    { attempt: 1, state: 'Completed' },
  ]);
  expect(draft?.payload(getName).description).toBe(
    'The outcome of attempt 3 is unknown · Attempt 2 was rejected · Attempt 1 completed · 30 minutes left',
  );
});
