import {
  afterAll,
  beforeAll,
  beforeEach,
  describe,
  expect,
  it,
  vi,
} from 'vitest';
import { Person } from '../Person';
import { checkTypes } from './checkTypes';
import { installHost, type Host } from './installHost';
import { RunningHost } from './RunningHost';
import { Workspace } from './Workspace';

const HOSTS: Host[] = [
  { name: 'Backstage 1.53, pinned', release: '1.53.0', plugins: 'pinned' },
  {
    name: 'Backstage 1.54, after yarn add',
    release: '1.54.9',
    plugins: 'added',
  },
  { name: 'RHDH 2.1', release: '1.54.9', plugins: 'exported' },
];
const WAIT = { timeout: 60_000, interval: 500 };

let workspace: Workspace;
beforeAll(async () => {
  workspace = await Workspace.create();
});
afterAll(() => workspace.remove());

describe.each(HOSTS)('$name', host => {
  let portal: RunningHost;
  let rita: Person;
  let adam: Person;
  const read = async (path: string) => (await rita.ask(path)).text();

  beforeAll(async () => {
    portal = new RunningHost(await installHost(workspace, host), host);
    await portal.start(workspace);
    await vi.waitFor(async () => {
      rita = await Person.signIn(portal.url, 'rita');
      expect(
        await read('/catalog/entities/by-name/user/default/adam'),
      ).toContain('group:default/approvers');
      adam = await Person.signIn(portal.url, 'adam');
      expect(await read('/agent-workloads/pipelines'), portal.log).toContain(
        'approvals',
      );
    }, WAIT);
  });
  beforeEach(({ onTestFailed }) => {
    onTestFailed(() =>
      console.log(
        portal.log.replace(/^.*incomingRequest.*\n/gm, '').slice(-5000),
      ),
    );
  });
  afterAll(() => portal?.stop());

  if (host.plugins === 'pinned')
    it('has every API that the source uses', async () => {
      expect(await checkTypes(workspace, portal.folder)).toBe('');
    });

  it('answers 404 for a missing workload', async () => {
    await expect(
      rita.client.getWorkload({
        cluster: 'embedded',
        namespace: 'agent-workloads-approvals',
        name: 'missing',
      }),
    ).rejects.toMatchObject({ name: 'NotFoundError' });
  });

  it('describes the parameters of its permission rules', async () => {
    const { rules } = JSON.parse(
      await read('/agent-workloads/.well-known/backstage/permissions/metadata'),
    );
    expect(rules).not.toEqual([]);
    for (const rule of rules)
      expect(rule).toHaveProperty('paramsSchema.properties');
  });

  it('lists the environment in the catalog', async () => {
    await expect
      .poll(() => read('/catalog/entities?filter=kind=resource'))
      .toContain('agent-pipeline-environment');
  });

  it('pauses a template for approval, and continues it on Retry', async () => {
    await rita.untilTemplate('ask');
    const created = await rita.ask('/scaffolder/v2/tasks', {
      templateRef: 'template:default/ask',
      values: {},
    });
    const task = `/scaffolder/v2/tasks/${(await created.json()).id}`;
    const readStatus = async () => JSON.parse(await read(task)).status;
    await expect.poll(readStatus).toBe('failed');
    // These releases ignore the config's taskRecovery.
    expect(await read(`${task}/events`)).toMatch(/Retry runs .* again/);
    const name = await adam.untilAsked('approvals');
    const ref = {
      cluster: 'embedded',
      namespace: 'agent-workloads-approvals',
      name,
    };
    await adam.decide(ref, { decision: 'approve' });
    await rita.until(ref, ({ phase }) => phase === 'Completed');
    await rita.ask(`${task}/retry`, {});
    await expect.poll(readStatus).toBe('completed');
  });

  it('announces a request, keeps it out of search, and runs its template after an approval in the browser', async () => {
    await rita.untilTemplate('greet');
    const title = 'Greet the newcomers';
    const parameters = { templateRef: 'template:default/greet', values: {} };
    const { id, url } = await rita.client.requestApproval(
      {
        title,
        actions: [
          {
            id: 'greet',
            title,
            use: 'scaffolder:execute-template',
            parameters,
          },
        ],
      },
      { idempotencyKey: 'greet-newcomers' },
    );
    await expect.poll(() => read('/notifications')).toContain(title);
    // The index that has this later run would also have the request.
    await portal.submit(workspace, 'inventory');
    await expect
      .poll(() => read('/search/query?term=inventory'))
      .toContain('team-approvers');
    expect(await read('/search/query?term=newcomers')).not.toContain(title);
    const page = await portal.openPage(url);
    await page.getByRole('button', { name: /^Approve/ }).click();
    await expect
      .poll(() => rita.client.getApproval(id))
      .toMatchObject({
        state: 'Approved',
        actions: [{ result: { state: 'done' } }],
      });
  });

  it('logs no missing module or function', () => {
    expect(
      portal.log.match(/.*(Cannot find module|is not a function|Browser: ).*/g),
    ).toBeNull();
  });
});
