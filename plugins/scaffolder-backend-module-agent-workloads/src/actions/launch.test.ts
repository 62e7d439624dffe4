import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mockCredentials } from '@backstage/backend-test-utils';
import { createMockActionContext } from '@backstage/plugin-scaffolder-node-test-utils';
import { http, HttpResponse } from 'msw';
import { parse } from 'yaml';
import { portal } from '../__testUtils__';
import { startMockServer } from '../__testUtils__/startMockServer';
import { createLaunchAction } from './launch';
import { examples } from './launch.examples';

const BASE = 'http://localhost:0/api/agent-workloads';
const INPUT = {
  cluster: 'embedded',
  namespace: 'demo',
  pipeline: 'visual-analysis-template',
  objective: 'Compare prices',
  targetUrls: ['https://shop.example/'],
};

const DAY = 86_400;

const server = startMockServer();

const action = createLaunchAction(portal);
type Context = Parameters<typeof action.handler>[0];

function contextOf(options: Partial<Context> = {}): Context & {
  output: jest.Mock;
} {
  return {
    ...createMockActionContext<Context['input']>({ input: INPUT }),
    task: { id: 'task-1' },
    getInitiatorCredentials: async () =>
      mockCredentials.user('user:default/rita'),
    ...options,
    output: jest.fn(),
  };
}

/** A fake backend that creates workloads and records the requests. */
function backend() {
  const requests: Array<{
    body: Record<string, unknown>;
    token: string | null;
    key: string | null;
  }> = [];
  server.use(
    http.post<never, Record<string, unknown>>(
      `${BASE}/workloads`,
      async ({ request }) => {
        const body = await request.json();
        const token = request.headers.get('authorization');
        const key = request.headers.get('idempotency-key');
        requests.push({ body, token, key });
        const { name = 'named-by-backend' } = body;
        if (new URL(request.url).searchParams.get('dryRun') === 'true') {
          return HttpResponse.json({
            name,
            manifest: '',
            terms: {},
            problems: [],
          });
        }
        return HttpResponse.json(
          { ...body, name, warnings: ['Nobody is asked'] },
          { status: 201 },
        );
      },
    ),
  );
  return requests;
}

const failing = (status: number, name: string, message: string) =>
  http.post(`${BASE}/workloads`, () =>
    HttpResponse.json(
      {
        error: { name, message },
        response: { statusCode: status },
      },
      { status },
    ),
  );

describe('agent-workload:launch', () => {
  it('takes every field that the API takes', () => {
    const path = '../../../agent-workloads-backend/src/schema/openapi.yaml';
    const { schemas } = parse(
      readFileSync(join(__dirname, path), 'utf8'),
    ).components;
    const { pipelineKind, ...input } = action.schema?.input?.properties ?? {};
    const { fallbackGateSeconds, ...properties } =
      schemas.LaunchRequest.properties;
    expect(Object.keys(input).sort()).toEqual(Object.keys(properties).sort());
    expect(input.approval).toMatchObject({
      properties: Object.fromEntries(
        Object.entries<{ enum?: string[] }>(
          schemas.ApprovalRules.properties,
        ).map(([name, { enum: values }]) => [
          name,
          values ? { enum: values } : {},
        ]),
      ),
    });
  });

  it('passes text as it is, other values as JSON, and null not at all', async () => {
    const requests = backend();
    const parameters = { a: '', b: '"x"', c: 0, d: [{ e: 1 }], f: {}, g: null };
    await action.handler(contextOf({ input: { ...INPUT, parameters } }));
    expect(requests[0]?.body.parameters).toEqual({
      a: '',
      b: '"x"',
      c: '0',
      d: '[{"e":1}]',
      f: '{}',
    });
  });

  it('launches on behalf of whoever started the task', async () => {
    const requests = backend();
    const context = contextOf({ input: { ...INPUT, name: 'my-run' } });
    await action.handler(context);
    expect(requests).toEqual([
      {
        token: `Bearer ${mockCredentials.service.token({
          onBehalfOf: mockCredentials.user('user:default/rita'),
          targetPluginId: 'agent-workloads',
        })}`,
        key: expect.stringMatching(/^[0-9a-f]{64}$/),
        body: {
          ...INPUT,
          name: 'my-run',
          pipeline: { name: 'visual-analysis-template' },
          fallbackGateSeconds: 3 * DAY,
        },
      },
    ]);
    expect(context.output.mock.calls).toEqual([
      ['cluster', 'embedded'],
      ['namespace', 'demo'],
      ['name', 'my-run'],
      ['url', '/agent-workloads/embedded/demo/my-run'],
    ]);
  });

  it('keeps the time for a decision that the template names', async () => {
    const requests = backend();
    const timeouts = { suspendGate: 60 };
    await action.handler(contextOf({ input: { ...INPUT, timeouts } }));
    expect(requests[0]?.body).toMatchObject({ timeouts });
  });

  it('sends the same key for every try of a step, and another for another launch', async () => {
    const requests = backend();
    await action.handler(contextOf());
    await action.handler(contextOf());
    await action.handler(contextOf({ task: { id: 'task-2' } }));
    await action.handler(contextOf({ step: { id: 'second', name: '' } }));
    const next = { ...INPUT, objective: 'The next one of `each`' };
    await action.handler(contextOf({ input: next }));
    const [first, retried, ...others] = requests.map(({ key }) => key);
    expect(retried).toBe(first);
    expect(new Set([first, ...others]).size).toBe(4);
  });

  it('repeats the timeout that a task from 0.4.0 has sent', async () => {
    const requests = backend();
    const checkpoint = jest
      .fn()
      .mockImplementation(({ key, fn }) =>
        key.startsWith('timeouts.') ? { timeouts: { suspendGate: DAY } } : fn(),
      );
    await action.handler(contextOf({ checkpoint }));
    expect(requests[0]?.body.timeouts).toEqual({ suspendGate: DAY });
  });

  it('passes the checkpoint once: a task that goes on launches nothing again', async () => {
    const requests = backend();
    const context = contextOf({
      checkpoint: jest.fn().mockResolvedValue({
        cluster: 'embedded',
        namespace: 'demo',
        name: 'from-before',
      }),
    });
    await action.handler(context);
    expect(requests).toEqual([]);
    expect(context.output).toHaveBeenCalledWith('name', 'from-before');
  });

  it.each([
    [400, 'InputError', 'spec.targetUrls[0]: The URL contains a backslash'],
    [403, 'NotAllowedError', 'You may not launch workloads'],
  ])('says what the backend said with %i', async (status, name, message) => {
    server.use(failing(status, name, message));
    await expect(action.handler(contextOf())).rejects.toThrow(message);
  });

  it('asks the backend in a dry run, too, and creates nothing', async () => {
    const requests = backend();
    const context = contextOf({ isDryRun: true });
    await action.handler(context);
    expect(requests).toHaveLength(1);
    expect(context.output).toHaveBeenCalledWith(
      'url',
      '/agent-workloads/embedded/demo/named-by-backend',
    );
  });

  it('fails a dry run with every problem', async () => {
    server.use(
      http.post(`${BASE}/workloads`, () =>
        HttpResponse.json({
          manifest: '',
          terms: {},
          problems: [
            { field: 'spec.jobId', message: 'The job id is empty' },
            { message: 'The name is taken' },
          ],
        }),
      ),
    );
    await expect(action.handler(contextOf({ isDryRun: true }))).rejects.toThrow(
      "The run can't be launched. spec.jobId: The job id is empty. The name is taken",
    );
  });
});

describe('examples', () => {
  it.each(examples)('works: $description', async ({ example }) => {
    const requests = backend();
    const [step] = parse(example).steps;
    expect(step.action).toBe(action.id);
    const context = contextOf({ input: step.input });
    await action.handler(context);
    expect(requests[0]?.body).toMatchObject({
      ...(step.input.objective && { objective: step.input.objective }),
      pipeline: { name: step.input.pipeline },
    });
    expect(context.output).toHaveBeenCalledTimes(4);
  });
});

it('logs the warnings of a launch', async () => {
  backend();
  const ctx = contextOf();
  const warn = jest.spyOn(ctx.logger, 'warn');
  await action.handler(ctx);
  expect(warn).toHaveBeenCalledWith('Nobody is asked');
});
