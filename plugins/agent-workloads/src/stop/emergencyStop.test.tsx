import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ApiError,
  type EmergencyStop,
  type EmergencyStopList,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aPipeline, aWorkload, RITA } from '../../dev/examples';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';
import { toPipelineKey } from '../shared/hooks/useLinks';

const RUN = aWorkload(Date.now());
const RUN_PATH = `/${RUN.cluster}/${RUN.namespace}/${RUN.name}`;
const SCOPE = {
  cluster: RUN.cluster,
  namespace: RUN.namespace,
  pipeline: RUN.pipeline.name,
};

const aStop = (change: Partial<EmergencyStop> = {}): EmergencyStop => ({
  id: 's1',
  scope: {},
  reason: 'It refunds twice',
  by: RITA,
  at: new Date().toISOString(),
  state: 'Stopped',
  notStopped: [],
  canRelease: true,
  ...change,
});

const HELD = {
  '/emergency-stops/s1/approvals': {
    items: [
      {
        id: 'a1',
        workload: RUN,
        title: 'Refund 900 EUR',
        pipeline: 'refunds',
        approvedBy: ['policy'],
        approvedAt: RUN.createdAt,
      },
    ],
    counts: { notReceived: 5, received: 1 },
  },
  'POST /emergency-stops/s1/revocations': { revoked: 1, notHeld: [] },
};

function render(
  path: string,
  list: Partial<EmergencyStopList>,
  others: Record<string, object> = {},
) {
  const answers = new Map(
    Object.entries({
      '/emergency-stops': {
        items: [],
        problems: [],
        canStop: true,
        canStopAll: true,
        ...list,
      },
      ...others,
    }),
  );
  return renderPages(path, { answers });
}
const findButton = (name: string) => screen.findByRole('button', { name });
const findBanner = () =>
  screen.findByRole('region', { name: /^Emergency stop:/ });
const press = async (name: string) => userEvent.click(await findButton(name));

afterEach(() => jest.restoreAllMocks());

it('stops everything only with a reason, and says what it leaves running', async () => {
  const { api } = await render('', {}, { 'POST /emergency-stops': aStop() });
  await press('Emergency stop');
  expect(await findButton('Stop everything')).toBeDisabled();
  const dialog = screen.getByRole('dialog');
  expect(dialog).toHaveTextContent(
    'Runs that started outside Backstage aren’t ended either: the stop holds their approvals',
  );
  await expectNoA11yProblems(dialog);
  await userEvent.click(screen.getByLabelText(/Reason/));
  await userEvent.paste(' It refunds twice ');

  // A narrower scope without a choice must not fall back to everything.
  await userEvent.click(screen.getByLabelText('One namespace'));
  expect(await findButton('Stop namespace')).toBeDisabled();
  await userEvent.click(screen.getByLabelText('Everything'));
  await press('Stop everything');

  expect(await findBanner()).toHaveTextContent('all runs');
  expect(api.sent('/emergency-stops')).toEqual([
    { scope: {}, reason: 'It refunds twice' },
  ]);
});

it('names the stop in force before a second one, and says if the request only repeated it', async () => {
  await render('', { items: [aStop()] }, { 'POST /emergency-stops': aStop() });
  await press('Emergency stop');
  const dialog = await screen.findByRole('dialog');
  expect(dialog).toHaveTextContent(/already stopped.*It refunds twice/);
  await userEvent.click(screen.getByLabelText(/Reason/));
  await userEvent.paste('It refunds twice');
  await press('Stop everything');
  expect(await screen.findByText(/^Nothing changed/)).toBeVisible();
});

it('says before a release that another stop keeps the scope stopped', async () => {
  const other = aStop({ id: 's2', reason: 'A leaked key', canRelease: false });
  await render('', { items: [aStop({ scope: SCOPE }), other] }, HELD);
  await press('Release');
  await screen.findByLabelText('Revoke all 5 held approvals first');
  const dialog = screen.getByRole('dialog');
  expect(dialog).toHaveTextContent(/stays stopped.*A leaked key/);
  expect(dialog).not.toHaveTextContent(/work again|will reach/);
});

it('offers a team only what it may stop', async () => {
  const environments = jest.spyOn(RecordedPortal.prototype, 'listEnvironments');
  const pipelines = jest.spyOn(RecordedPortal.prototype, 'listPipelines');
  const withQuery = (query: object) =>
    expect.objectContaining({ query: expect.objectContaining(query) });
  await render('', { canStopAll: false });
  await press('Emergency stop');
  expect(await findButton('Stop namespace')).toBeDisabled();
  expect(screen.queryByLabelText('Everything')).toBeNull();
  await userEvent.click(screen.getByLabelText('One pipeline'));
  expect(environments).toHaveBeenCalledWith(withQuery({ mayStop: true }));
  for (const mayStop of ['namespace', 'pipeline'])
    expect(pipelines).toHaveBeenCalledWith(withQuery({ mayStop }));
});

it('preselects the pipeline in the menu of a run, and shows a refusal', async () => {
  const create = jest
    .spyOn(RecordedPortal.prototype, 'createEmergencyStop')
    .mockRejectedValue(new ApiError(403, 'You need the permission'));
  const controls = { ...RUN.controls, emergencyStopScope: 'pipeline' };
  const run = { [`/workloads${RUN_PATH}`]: { ...RUN, controls } };
  await render(RUN_PATH, { canStopAll: false }, run);
  await press('More actions');
  await userEvent.click(await screen.findByText('Emergency stop'));
  expect(screen.getAllByRole('radio')).toEqual([
    screen.getByLabelText('One pipeline'),
  ]);
  await userEvent.click(screen.getByLabelText(/Reason/));
  await userEvent.paste('Loop');
  await press('Stop pipeline');
  expect(await screen.findByText('You need the permission')).toBeVisible();
  expect(create).toHaveBeenCalledWith({ scope: SCOPE, reason: 'Loop' });
});

it('offers no emergency stop or copy in the menu of a read-only run', async () => {
  const run = { ...RUN, connection: { readOnly: true } };
  await render(RUN_PATH, {}, { [`/workloads${RUN_PATH}`]: run });
  await press('More actions');
  const menu = await screen.findByRole('menu');
  expect(menu).toHaveTextContent('Delete');
  expect(menu).not.toHaveTextContent(/Emergency stop|Edit and run again/);
});

it('tells others what is still running, without offering to stop or release', async () => {
  const stop = aStop({
    state: 'Draining',
    remainingPods: 2,
    canRelease: false,
    releaseRefusal: 'Only group:default/platform can release this stop',
    notStopped: [{ message: 'A template is running.', taskId: 't1' }],
  });
  await render('', {
    items: [stop],
    canStop: false,
    problems: ['Cluster "eu" has a damaged state.'],
  });
  const banner = await findBanner();
  expect(banner).toHaveTextContent(/rita stopped it .*: It refunds twice/);
  expect(banner).toHaveTextContent('Draining: 2 pods remaining.');
  expect(banner).toHaveTextContent(/Only \S*platform can release this stop/);
  expect(
    within(banner).getByRole('link', { name: 'Open the task' }),
  ).toHaveAttribute('href', '/create/tasks/t1');
  expect(screen.getByText('Cluster "eu" has a damaged state.')).toBeVisible();
  expect(screen.queryByText('Release')).toBeNull();
  expect(screen.queryByText('Emergency stop')).toBeNull();
  await expectNoA11yProblems(banner);
});

it.each([
  [['deploy', 'nightly'], 'covers the runs of deploy, nightly that may call'],
  [['a', 'b', 'c', 'd'], 'covers runs of 4 other pipelines'],
])('names the callers %j of a stopped pipeline', async (callers, text) => {
  await render('', { items: [aStop({ callers })] });
  expect(await findBanner()).toHaveTextContent(text);
});

it('revokes a received approval only when it is selected', async () => {
  const { api } = await render('/emergency-stops', { items: [aStop()] }, HELD);
  expect(await findButton('Revoke all (5)')).toBeEnabled();
  expect(await findButton('Revoke selected (0)')).toBeDisabled();
  const section = screen.getByRole('region', { name: /^Already received/ });
  await expectNoA11yProblems(section);
  await userEvent.click(
    within(section).getByLabelText('Select Refund 900 EUR'),
  );
  await press('Revoke selected (1)');
  await press('Revoke');
  expect(api.sent('/revocations')).toEqual([{ ids: ['a1'] }]);
});

it('revokes held approvals before a release, and then offers to run the ended runs again', async () => {
  const released = aStop({
    state: 'Released',
    releasedBy: RITA,
    releasedAt: new Date().toISOString(),
  });
  const items = [aStop()];
  const { api } = await render(
    '',
    { items },
    {
      ...HELD,
      'POST /emergency-stops/s1/release': released,
      '/emergency-stops/s1/workloads': {
        items: [
          RUN,
          { ...RUN, uid: 'request', name: 'approval-0123456789abcdef' },
        ],
        total: 2,
      },
    },
  );
  await press('Release');
  await userEvent.click(
    await screen.findByLabelText('Revoke all 5 held approvals first'),
  );
  expect(api.sent('/release')).toEqual([]);
  // The page that opens after the release loads the stops again.
  items[0] = released;
  await press('Revoke and release');
  expect(api.sent('/revocations')).toEqual([{ allNotReceived: true }]);

  const runAgain = jest.spyOn(api, 'runAgain');
  await press('Run again (1)');
  await press('Run again');
  await waitFor(() => expect(runAgain).toHaveBeenCalledTimes(1));
  expect(runAgain.mock.calls[0]?.[0].name).toBe(RUN.name);
});

it('lets an approver only reject under a stop', async () => {
  await render(`${RUN_PATH}/gate`, { items: [aStop({ scope: SCOPE })] });
  await findBanner();
  expect(await findButton('Approve 2 actions')).toBeDisabled();
  expect(await findButton('Send back')).toBeDisabled();
  expect(await findButton('Reject')).toBeEnabled();
  expect(screen.getByText(/can’t approve or send back/)).toBeVisible();
});

it('ignores released stops and those of other scopes on a run', async () => {
  const items = [
    aStop({ state: 'Released' }),
    ...['cluster', 'namespace', 'pipeline'].map(field =>
      aStop({ id: field, scope: { ...SCOPE, [field]: 'other' } }),
    ),
  ];
  await render(`${RUN_PATH}/gate`, { items, problems: ['Loaded'] });
  await screen.findByText('Loaded');
  expect(await findButton('Send back')).toBeEnabled();
  expect(screen.queryByText(/^Emergency stop:/)).toBeNull();
});

it('says on the launch page why a pipeline can’t launch', async () => {
  const pipeline = aPipeline();
  const { cluster, namespace, name } = pipeline;
  const scope = { cluster, namespace, pipeline: name };
  await render(`/launch?pipeline=${toPipelineKey(pipeline)}`, {
    items: [aStop({ scope })],
  });
  expect(await findBanner()).toHaveTextContent('Nothing can launch');
});

it('keeps the list working if the stops can’t be loaded', async () => {
  jest
    .spyOn(RecordedPortal.prototype, 'listEmergencyStops')
    .mockRejectedValue(new ApiError(500, 'Broken'));
  await renderPages();
  expect(
    await screen.findByText('Emergency stop status unavailable'),
  ).toBeVisible();
  expect(await screen.findByRole('table')).toHaveTextContent(RUN.name);
});
