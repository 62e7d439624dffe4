import { http, HttpResponse, type HttpHandler } from 'msw';
import { aContext, BASE, portal } from '../__testUtils__';
import { startMockServer } from '../__testUtils__/startMockServer';
import { createTestEnvironmentAction } from './testEnvironment';

const server = startMockServer();
const action = createTestEnvironmentAction(portal);

async function runWith(status: number, body: object, ...first: HttpHandler[]) {
  server.use(
    ...first,
    http.get(
      `${BASE}/environments`,
      () => new HttpResponse(null, { status: 403 }),
    ),
    http.all(`${BASE}/environments/embedded/team-a/trial`, () =>
      HttpResponse.json(body, { status }),
    ),
  );
  const { context, outputs } = aContext<Parameters<typeof action.handler>[0]>({
    input: { cluster: 'embedded', namespace: 'team-a' },
  });
  await action.handler(context);
  return outputs;
}

describe('agent-workload:environment:test', () => {
  it('reports failures first and as plain text, without failing the task', async () => {
    const checks = [
      { what: 'Argo starts', healthy: true },
      { what: 'No isolation', healthy: true, note: true, reason: 'Local' },
      { what: 'S3', healthy: false, reason: 'It said\n# ![x](y)' },
    ];
    const { passed, report } = await runWith(200, {
      state: 'Failed',
      checks,
      network: [],
    });
    expect(passed).toBe(false);
    expect(String(report).split('\n')).toEqual([
      expect.stringContaining('The trial run failed'),
      '',
      expect.stringMatching(/^- \*\*Failed: S3.\*\* It said # \\?!\\\[x/),
      '- **Note: No isolation.** Local',
      '- Passed: Argo starts',
    ]);
  });

  it('waits until the backend has listed a new environment', async () => {
    const error = { name: 'ServiceUnavailableError', message: 'Not yet' };
    const first = http.post(
      `${BASE}/environments/*`,
      () =>
        HttpResponse.json(
          { error, response: { statusCode: 503 } },
          { status: 503 },
        ),
      { once: true },
    );
    const trial = { state: 'Succeeded', checks: [], network: [] };
    expect((await runWith(200, trial, first)).passed).toBe(true);
  });

  it.each([
    [
      409,
      {
        error: { name: 'ConflictError', message: 'Stopped' },
        response: { statusCode: 409 },
      },
    ],
    [
      200,
      {
        state: 'Failed',
        checks: [{ what: 'Ends', reason: 'An emergency stop ended it' }],
        network: [],
      },
    ],
  ])(
    'lets an update pass untested under an emergency stop: %d',
    async (status, body) => {
      await runWith(status, body);
      const { context, log } = aContext<Parameters<typeof action.handler>[0]>({
        input: { cluster: 'embedded', namespace: 'team-a', mustPass: true },
      });
      await action.handler(context);
      expect(log).toContainEqual(expect.stringMatching(/^Updated, not tested/));
    },
  );

  it('says why a trial was refused', async () => {
    const error = {
      name: 'ConflictError',
      message: 'An emergency stop is in force',
    };
    expect(
      await runWith(409, { error, response: { statusCode: 409 } }),
    ).toEqual({
      passed: false,
      // Unknown permissions hide no link.
      mayLaunch: true,
      mayAddPipeline: true,
      environmentOwner: 'your platform team',
      report: expect.stringMatching(/wasn't tested.*emergency stop/),
    });
  });
});
