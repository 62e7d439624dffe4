import { mockCredentials } from '@backstage/backend-test-utils';
import { ResponseError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { aBackstage } from './__testUtils__/aBackstage';

const adam = mockCredentials.user('user:default/adam');

it.each([
  [403, 'No permission', 'refused'],
  [500, 'Backend request failed, 403 Forbidden {}', 'refused'],
  [400, 'Invalid input', 'failed'],
  [500, 'Backend request failed, 400 Bad Request {}', 'failed'],
  [400, 'Invalid output from action "shop:refund"', 'unknown'],
  [500, 'It broke halfway', 'unknown'],
  [504, 'Gateway timeout', 'unknown'],
])('an answer with %i and %j is %s', async (status, message, kind) => {
  const { registry, actions } = aBackstage();
  const body = {
    error: { name: 'Error', message },
    response: { statusCode: status },
  };
  actions.invoke.mockRejectedValue(
    await ResponseError.fromResponse(Response.json(body, { status })),
  );
  expect(await registry.invoke('shop:refund', {}, adam)).toEqual({
    kind,
    message,
  });
});

describe('a person may run a template', () => {
  const tag = (name: string, rule = 'HAS_TAG') => ({
    resourceType: 'scaffolder-template',
    rule,
    params: { tag: name },
  });
  it.each<[string, object, boolean]>([
    ['if the policy hides none of its steps', { not: tag('other') }, true],
    ['not if it hides one', { not: tag('secret') }, false],
    [
      'if one of several conditions holds',
      { anyOf: [tag('x', 'OWN'), { not: tag('x') }] },
      true,
    ],
    ['not if an unknown rule decides', { not: tag('x', 'OWN') }, false],
  ])('%s', async (_, conditions, may) => {
    const { registry, decisions } = aBackstage();
    decisions.steps = {
      result: AuthorizeResult.CONDITIONAL,
      conditions,
    } as never;
    expect(
      await registry.templates.mayRun('template:default/database', adam),
    ).toBe(may);
  });

  it('not without the permission to create tasks', async () => {
    const { registry, decisions } = aBackstage();
    decisions.create = { result: AuthorizeResult.DENY };
    expect(
      await registry.templates.mayRun('template:default/database', adam),
    ).toBe(false);
  });
});

it('takes a task for lost only if the scaffolder itself says so', async () => {
  const { registry, scaffolder } = aBackstage();
  const answer = async (response: Response) =>
    scaffolder.getTask.mockRejectedValue(
      await ResponseError.fromResponse(response),
    );
  await answer(new Response('', { status: 404 }));
  await expect(registry.templates.getTaskResult('task')).rejects.toThrow('404');
  const body = {
    error: { name: 'NotFoundError', message: 'No task' },
    response: { statusCode: 404 },
  };
  await answer(Response.json(body, { status: 404 }));
  expect(await registry.templates.getTaskResult('task')).toMatchObject({
    state: 'perhapsDone',
  });
});

describe('the task of a template', () => {
  const MINUTE = 60_000;
  const beat = (lastHeartbeatAt: string, status = 'processing') => ({
    status,
    lastHeartbeatAt,
  });

  it.each<[string, Array<object | Error>, string | undefined]>([
    [
      'has an unknown outcome without heartbeats',
      [beat('a'), beat('a'), beat('a')],
      'perhapsDone',
    ],
    ['runs while it sends them', [beat('a'), beat('b'), beat('c')], undefined],
    [
      'runs while it is queued',
      [beat('a', 'open'), beat('a', 'open'), beat('a', 'open')],
      undefined,
    ],
    [
      'gets time to be recovered after an outage',
      [beat('a'), new Error('down'), beat('a')],
      undefined,
    ],
  ])('%s', async (_, answers, state) => {
    const { registry, scaffolder, clock } = aBackstage();
    const states = [];
    for (const answer of answers) {
      scaffolder.getTask.mockImplementation(async () => {
        if (answer instanceof Error) throw answer;
        return answer;
      });
      const end = await registry.templates
        .getTaskResult('task')
        .catch(() => undefined);
      states.push(end?.state);
      await clock.advance(2 * MINUTE);
    }
    expect(states).toEqual([undefined, undefined, state]);
  });

  it.each([
    [
      { message: 'This task was marked as stale as it exceeded its timeout' },
      'debug:log',
      'perhapsDone',
    ],
    [
      { error: { message: 'Waiting for approval' } },
      'agent-workload:approval',
      'perhapsDone',
    ],
    [{ error: { message: 'No such file' } }, 'debug:log', 'failed'],
  ])('that failed with %j in %s is %s', async (body, action, state) => {
    const { registry, scaffolder } = aBackstage();
    scaffolder.getTask.mockResolvedValue({
      status: 'failed',
      spec: { steps: [{ action }] },
    });
    scaffolder.getLogs.mockResolvedValue([{ type: 'completion', body }]);
    expect(await registry.templates.getTaskResult('task')).toMatchObject({
      state,
    });
  });
});
