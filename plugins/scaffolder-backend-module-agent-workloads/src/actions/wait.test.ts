import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { http, HttpResponse } from 'msw';
import { parse } from 'yaml';
import {
  aContext,
  BASE,
  portal,
  QUICK,
  TOKEN_OF_PETRA,
} from '../__testUtils__';
import { startMockServer } from '../__testUtils__/startMockServer';
import { createWaitAction } from './wait';
import { examples } from './wait.examples';

const server = startMockServer();
const services = { ...portal, catalog: catalogServiceMock() };
const action = createWaitAction({ ...services, backoff: QUICK });
type Context = Parameters<typeof action.handler>[0];
type Input = Context['input'];
const INPUT: Input = { cluster: 'embedded', namespace: 'demo', name: 'run-1' };

type Look =
  | {
      phase: string;
      state?: string;
      standing?: string;
      message?: string;
      gates?: object[];
      gateHistory?: object[];
      nextAttempt?: number;
    }
  | number;

/** A fake backend with another state of the workload for each request. A number is the HTTP status of an error. */
function backend(...looks: Look[]) {
  const seen: Array<string | null> = [];
  server.use(
    http.get(`${BASE}/workloads/embedded/:ns/:name`, ({ request, params }) => {
      const look = looks[Math.min(seen.length, looks.length - 1)] ?? 404;
      seen.push(request.headers.get('authorization'));
      if (typeof look === 'number') {
        const names: Record<number, string> = {
          401: 'AuthenticationError',
          404: 'NotFoundError',
          503: 'ServiceUnavailableError',
        };
        return HttpResponse.json(
          {
            error: { name: names[look], message: `It is ${look}` },
            response: { statusCode: look },
          },
          { status: look },
        );
      }
      return HttpResponse.json({
        cluster: 'embedded',
        namespace: params.ns,
        name: params.name,
        gates: [],
        gateHistory: [],
        state: look.phase,
        ...look,
      });
    }),
  );
  return seen;
}

async function run(
  input: Partial<Input> = {},
  options: { isDryRun?: boolean } = {},
) {
  const made = aContext<Context>({ input: { ...INPUT, ...input }, ...options });
  const error = await action.handler(made.context).then(
    () => undefined,
    (reason: Error) => reason,
  );
  return { ...made, error };
}

const GATE = { name: 'suspend-gate', deadline: '2026-11-23T13:00:00Z' };

/** A test that waited for it would take too long. */
const ENDLESS = { initialMs: 300_000, maxMs: 300_000 };

describe('agent-workload:wait', () => {
  it('looks until people have to decide, and tells each change once', async () => {
    const seen = backend(
      { phase: 'Pending' },
      { phase: 'Running' },
      { phase: 'Running' },
      503,
      {
        phase: 'Suspended',
        message: 'Waits for two people',
        gates: [{ ...GATE, nodeId: 'x' }],
      },
    );
    const { error, log, outputs } = await run();
    expect(error).toBeUndefined();
    expect(new Set(seen)).toEqual(new Set([TOKEN_OF_PETRA]));
    expect(log).toEqual([
      'run-1 is Pending',
      'run-1 is Running',
      'It is 503 (still waiting)',
      'run-1 is Suspended, waiting at suspend-gate, Waits for two people',
    ]);
    expect(outputs).toEqual({
      phase: 'Suspended',
      state: 'Suspended',
      shown: 'Suspended',
      gates: [GATE],
      message: 'Waits for two people',
      url: '/agent-workloads/embedded/demo/run-1',
    });
  });

  it.each<[string, Partial<Input>, Look[], string]>([
    [
      'the end, past the gate',
      { until: ['Completed'] },
      [{ phase: 'Suspended' }, { phase: 'Completed' }],
      'Completed',
    ],
    [
      'a gate that was never waited at',
      { until: ['Suspended'] },
      [{ phase: 'Running' }, { phase: 'Completed' }],
      'Completed',
    ],
    [
      'the attempt after one that was sent back',
      { until: ['Completed'] },
      [{ phase: 'Failed', nextAttempt: 2 }, { phase: 'Completed' }],
      'Completed',
    ],
    [
      'a run that was sent back and then stopped',
      { until: ['Completed'], failOn: [] },
      [
        {
          phase: 'Failed',
          gateHistory: [{ decisions: [{ decision: 'sendBack' }] }],
        },
      ],
      'Failed',
    ],
    [
      'a failure that is asked for',
      { until: ['Failed', 'Completed'] },
      [{ phase: 'Failed' }],
      'Failed',
    ],
    [
      'a failure that fails nothing',
      { failOn: [] },
      [{ phase: 'Failed' }],
      'Failed',
    ],
  ])('ends with %s', async (_, input, looks, phase) => {
    backend(...looks);
    const { error, outputs } = await run(input);
    expect(error).toBeUndefined();
    expect(outputs.phase).toBe(phase);
  });

  it.each<[string, Partial<Input>, Look, string]>([
    [
      'a workload that failed',
      { until: ['Completed'] },
      {
        phase: 'Failed',
        message: 'Nobody of user:default/petra came at 2026-12-22T20:11:36Z',
      },
      'demo/run-1 is Failed: Nobody of petra came at 22 Dec, 20:11 UTC; see /agent-workloads/embedded/demo/run-1',
    ],
    [
      'a workload that people rejected, and does not call it failed',
      {},
      { phase: 'Failed', state: 'Rejected', message: 'A shop is missing' },
      'demo/run-1 is Rejected: A shop is missing; see',
    ],
    [
      'a workload that was stopped before it started',
      {},
      { phase: 'Pending', standing: 'Stopped' },
      'demo/run-1 is Stopped; see',
    ],
    [
      'a phase that is not wanted',
      { failOn: ['Suspended'] },
      { phase: 'Suspended' },
      'demo/run-1 is Suspended; see',
    ],
    ['a workload that is not there', {}, 404, 'It is 404'],
    ['a sign-in that has run out', {}, 401, 'have expired'],
  ])('fails with %s', async (_, input, look, message) => {
    backend(look);
    const { error, outputs } = await run(input);
    expect(error?.message).toContain(message);
    expect(error?.stack).toBe(`${error?.name}: ${error?.message}`);
    expect(outputs.url).toBe('/agent-workloads/embedded/demo/run-1');
  });

  it('tells apart a rejected run and a failed one, which are one phase', async () => {
    backend({ phase: 'Failed', state: 'Rejected' });
    const { outputs } = await run({ until: ['Failed'] });
    expect(outputs).toMatchObject({ phase: 'Failed', state: 'Rejected' });
  });

  it('says that a completed run found nothing', async () => {
    const message = 'No complaint is open';
    backend({ phase: 'Completed', standing: 'NothingFound', message });
    const { log, outputs } = await run();
    expect(log).toEqual([`run-1 is NothingFound, ${message}`]);
    expect(outputs).toMatchObject({
      state: 'Completed',
      shown: 'NothingFound',
    });
  });

  it('gives up after its time, and says how far it was', async () => {
    backend({ phase: 'Running' });
    const { error } = await run({ timeout: 1, until: ['Suspended'] });
    expect(error?.message).toBe(
      'After 1 seconds demo/run-1 is not Suspended: run-1 is Running. It goes on; see /agent-workloads/embedded/demo/run-1',
    );
    backend(503);
    const silent = await run({ timeout: 1 });
    expect(silent.error?.message).toContain('nothing was heard of it');
  });

  it('ends in a pause when the task is cancelled', async () => {
    backend({ phase: 'Running' });
    const controller = new AbortController();
    const slow = createWaitAction({ ...services, backoff: ENDLESS });
    const { context } = aContext<Context>({
      input: INPUT,
      signal: controller.signal,
    });
    setTimeout(() => controller.abort(), 100);
    await expect(slow.handler(context)).rejects.toThrow(
      'The task was cancelled. The run continues. Follow it on its page.',
    );
  });

  it('looks at nothing in a dry run, for the workload was not launched', async () => {
    const seen = backend();
    const { error, outputs } = await run(
      { until: ['Suspended'] },
      { isDryRun: true },
    );
    expect(error).toBeUndefined();
    expect(seen).toEqual([]);
    expect(outputs).toMatchObject({ phase: 'Suspended', gates: [] });
  });
});

describe('examples', () => {
  it.each(examples)('works: $description', async ({ example }) => {
    backend({ phase: 'Completed' });
    const [step] = parse(example).steps;
    expect(step.action).toBe(action.id);
    const { error, outputs } = await run(step.input);
    expect(error).toBeUndefined();
    expect(outputs.phase).toBe('Completed');
  });
});
