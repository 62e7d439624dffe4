import type {
  AgentWorkload,
  AgentWorkloadStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { TEST_SEALS, aGate, aWorkload } from '../../../testUtils';
import {
  type AttemptRequestOutcome,
  evaluateRunAgain,
  evaluateStopRequest,
} from './runAgain';

const ENDED: AgentWorkloadStatus = {
  attempt: 1,
  phase: 'Failed',
  argoWorkflow: { name: 'competitors-1', namespace: 'demo', uid: 'u' },
};
const RUNNING: AgentWorkloadStatus = { ...ENDED, phase: 'Running' };
const REFUSED: AgentWorkloadStatus = {
  attempt: 1,
  phase: 'Pending',
  conditions: [
    {
      type: 'Accepted',
      status: 'False',
      reason: 'TemplateNotFound',
      message: '',
      lastTransitionTime: '2026-11-23T12:00:00Z',
    },
  ],
};
const waiting = (...gates: Parameters<typeof aGate>[0][]) => ({
  ...ENDED,
  phase: 'Suspended' as const,
  gates: gates.map(aGate),
});
const request = (attempt: number) =>
  TEST_SEALS.sealRunRequest({
    id: 'r',
    attempt,
    specDigest: 'd',
    by: 'user:default/ada',
    at: '2026-11-23T13:00:00Z',
  });

interface Case {
  when: string;
  workload: AgentWorkload;
  requests?: ReturnType<typeof request>[];
  seen?: number;
  want: string | RegExp;
}

const words = (answer: AttemptRequestOutcome) =>
  Object.values({
    ...answer,
    ...('endsCurrent' in answer && {
      endsCurrent: 'after the end of this one',
    }),
  }).join(' ');

describe('a person who runs a workload again', () => {
  it.each<Case>([
    {
      when: 'the last attempt has ended',
      workload: aWorkload({ status: ENDED }),
      want: 'record 2',
    },
    {
      when: 'the last attempt could not start',
      workload: aWorkload({ status: REFUSED }),
      want: 'record 2',
    },
    {
      when: 'it still runs',
      workload: aWorkload({ status: RUNNING }),
      want: /^refused Attempt 1 has not ended/,
    },
    {
      when: 'nobody can approve what its agent proposed',
      workload: aWorkload({ status: waiting({ problem: 'no JSON' }) }),
      want: 'record 2 after the end of this one',
    },
    {
      when: 'one of its gates can still be approved',
      workload: aWorkload({ status: waiting({ problem: 'no JSON' }, {}) }),
      want: /^refused Attempt 1 has not ended/,
    },
    {
      when: 'somebody else was first',
      workload: aWorkload({ status: ENDED }),
      requests: [request(2)],
      want: /^settled 2 .*user:default\/ada has already asked for attempt 2/,
    },
    {
      when: 'the attempt of somebody else has ended since',
      workload: aWorkload({ status: { ...ENDED, attempt: 2 } }),
      requests: [request(2)],
      want: /^settled 2/,
    },
    {
      when: 'somebody raised spec.attempt',
      workload: aWorkload({ spec: { attempt: 5 }, status: ENDED }),
      want: /^settled 5 .*spec.attempt/,
    },
    {
      when: 'spec.shutdown is set',
      workload: aWorkload({ spec: { shutdown: 'Stop' }, status: ENDED }),
      want: /^refused .*nothing starts. Remove spec.shutdown/,
    },
    {
      when: 'the workload is being deleted',
      workload: aWorkload({
        metadata: { deletionTimestamp: '2026-11-23T13:00:00Z' },
        status: ENDED,
      }),
      want: /^refused .*deleted/,
    },
    {
      when: 'the attempt is not there',
      workload: aWorkload({ status: ENDED }),
      seen: 7,
      want: 'refused There is no attempt 7',
    },
    {
      when: 'it has the most attempts',
      workload: aWorkload({ status: { ...ENDED, attempt: 1001 } }),
      seen: 1001,
      want: /^refused .*at most 1001/,
    },
  ])(
    'hears $want when $when',
    ({ workload, requests = [], seen = 1, want }) => {
      expect(words(evaluateRunAgain(workload, requests, seen))).toMatch(want);
    },
  );
});

describe('a person who stops an attempt', () => {
  it.each<
    Case & {
      strategy?: 'Stop' | 'Terminate';
      stop?: { strategy: 'Stop' | 'Terminate'; by?: string };
    }
  >([
    {
      when: 'it runs',
      workload: aWorkload({ status: RUNNING }),
      want: 'record 1',
    },
    {
      when: 'it has not started',
      workload: aWorkload(),
      want: 'record 1',
    },
    {
      when: 'it has ended',
      workload: aWorkload({ status: ENDED }),
      want: 'settled 1 Attempt 1 had already ended',
    },
    {
      when: 'the next one has begun',
      workload: aWorkload({ status: ENDED }),
      requests: [request(2)],
      want: /^settled 2 Attempt 1 had already ended. Attempt 2 has begun/,
    },
    {
      when: 'somebody else stopped it',
      workload: aWorkload({ status: RUNNING }),
      stop: { strategy: 'Stop', by: 'user:default/ada' },
      want: /^settled 1 .*user:default\/ada/,
    },
    {
      when: 'it is being stopped, but not terminated',
      workload: aWorkload({ status: RUNNING }),
      strategy: 'Terminate',
      stop: { strategy: 'Stop' },
      want: 'record 1',
    },
  ])(
    'hears $want when $when',
    ({
      workload,
      requests = [],
      seen: expectedAttempt = 1,
      strategy = 'Stop',
      stop,
      want,
    }) => {
      const answer = evaluateStopRequest(workload, requests, {
        expectedAttempt,
        strategy,
        stop,
      });
      expect(words(answer)).toMatch(want);
    },
  );
});
