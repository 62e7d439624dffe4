import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type {
  RetryPreview,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anAttempt } from '../../dev/examples';
import { anOutsideRun, OUTSIDE_RUN } from '../../dev/outsideRun';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const EMPTY = { attempt: 1, failedSteps: [], laterSteps: [], exitHandlers: [] };

afterEach(() => jest.restoreAllMocks());

async function renderFailedRun(
  change: Partial<WorkloadDetail> = {},
  nodeIds = ['plan'],
) {
  const outsideRun = anOutsideRun({ gate: { state: 'Approved' } });
  const failed = { phase: 'Failed', state: 'Failed', external: undefined };
  const orchestration = { workflowTemplateRef: { name: 'terraform' } };
  const spec = { objective: 'Apply', orchestration };
  const controls = { specDigest: '', specChanges: {}, refusals: {} };
  Object.assign(outsideRun.workload, failed, { spec, controls }, change);
  Object.assign(outsideRun.attempt, {
    failures: [{ effect: 'EndedRun', nodeIds }],
  });
  const page = await renderPages(`${OUTSIDE_RUN}/overview`, { outsideRun });
  await screen.findByRole('button', { name: 'More actions' });
  return { ...page, run: outsideRun.workload };
}

async function openDialog(preview: Partial<RetryPreview>) {
  jest
    .spyOn(RecordedPortal.prototype, 'previewRetry')
    .mockResolvedValue({ ...EMPTY, ...preview });
  await renderFailedRun();
  await userEvent.click(await screen.findByRole('button', { name: 'Retry' }));
  return screen.findByRole('dialog');
}

it('says what will run and who must approve, and retries the attempt that it showed', async () => {
  const retryRun = jest
    .spyOn(RecordedPortal.prototype, 'retryRun')
    .mockResolvedValue({ changed: true, message: '' });
  const dialog = await openDialog({
    failedSteps: ['apply'],
    laterSteps: ['announce'],
    exitHandlers: ['unlock-state'],
    isIncomplete: true,
    warnings: ['Another run of the schedule nightly is active'],
    approval: {
      terms: anOutsideRun().dossier.gate.terms,
      problems: ['You are the only approver'],
    },
  });
  await within(dialog).findByText('You are the only approver');
  for (const text of [
    'Runs againapplyMay followannounce',
    'may have done part of its work',
    'Steps that aren’t listed here may run',
    'Another run of the schedule nightly is active.',
    'has already run (unlock-state)',
    'needs 1 approval from group:default/approvers',
  ])
    expect(dialog).toHaveTextContent(text);
  await expectNoA11yProblems(dialog);

  await userEvent.click(within(dialog).getByRole('button', { name: 'Retry' }));
  await waitFor(() => expect(dialog).not.toBeInTheDocument());
  expect(retryRun).toHaveBeenCalledWith(
    expect.objectContaining({ name: 'terraform-x7k2p' }),
    { attempt: 1 },
  );
});

it('warns that logs are cut, and offers those of all failed steps', async () => {
  const nodes = ['lint', 'test'].map(id => ({
    id,
    name: `run.${id}`,
    displayName: id,
    type: 'Pod',
    phase: 'Failed' as const,
    children: [],
  }));
  jest.spyOn(RecordedPortal.prototype, 'getAttempt').mockResolvedValue(
    anAttempt(Date.now(), {
      nodes,
      failures: [{ effect: 'EndedRun', nodeIds: ['test'] }],
    }),
  );
  const dialog = within(await openDialog({}));
  await dialog.findByText('lint');
  expect(dialog.getByText(/last 200 lines/)).toHaveTextContent(
    /last 200 lines .*Download the log of testDownload the log of lint$/,
  );
});

it('no longer offers Run again once somebody else has started an attempt', async () => {
  const { api, signals, run } = await renderFailedRun();
  await userEvent.click(
    await screen.findByRole('button', { name: 'Run again' }),
  );
  const dialog = within(await screen.findByRole('dialog'));
  await dialog.findByRole('button', { name: 'Run again' });
  jest.spyOn(api, 'getWorkload').mockResolvedValue({ ...run, attempt: 2 });
  act(() => signals.send({ uid: run.uid }));
  expect(await dialog.findByText(/^Attempt 2 has started since/)).toBeVisible();
  expect(dialog.queryByRole('button', { name: 'Run again' })).toBeNull();
});

it('leads from a refusal to Run again', async () => {
  const dialog = within(await openDialog({ refusal: 'The template is gone' }));
  await dialog.findByText('The template is gone');
  expect(dialog.queryByRole('button', { name: 'Retry' })).toBeNull();
  await userEvent.click(dialog.getByRole('button', { name: 'Run again' }));
  expect(
    await screen.findByRole('dialog', { name: /^Run again/ }),
  ).toHaveTextContent('from the beginning');
});

it.each([
  ['in an environment', { connection: undefined }],
  [
    'that started elsewhere',
    {
      external: { workflowName: 'nightly' },
      controls: anOutsideRun().workload.controls,
    },
  ],
])('has no Retry for a run %s', async (_, change) => {
  await renderFailedRun(change);
  await userEvent.click(screen.getByRole('button', { name: 'More actions' }));
  await screen.findByRole('menu');
  expect(screen.queryByText('Retry')).toBeNull();
});

it('doesn’t suggest Retry for a run that has no failed step', async () => {
  await renderFailedRun({}, []);
  await screen.findAllByRole('button', { name: /^plan/ });
  expect(screen.getByRole('button', { name: 'Run again' })).toBeVisible();
  expect(screen.queryByRole('button', { name: 'Retry' })).toBeNull();
});

const NEWER: Partial<RetryPreview> = {
  newerRuns: [
    {
      state: 'Started',
      runState: 'Completed',
      createdAt: '2026-11-23T12:00:00Z',
      name: 'deploy-x',
      workflowName: 'deploy-x7k2p',
      differences: [{ name: 'version', value: '2.0', ownValue: '1.0' }],
    },
  ],
  newerRunsIncomplete: true,
  newerRunsGap: 'OutsideRuns',
};
const NEWER_TEXT =
  /deploy-x7k2p has completed.*version: 2.0 \(here: 1.0\).*outside Backstage may be missing/;

it('names newer runs, and says which it may not know', async () => {
  const dialog = await openDialog(NEWER);
  await waitFor(() => expect(dialog).toHaveTextContent(NEWER_TEXT));
});

it('names them before Run again too, and says if nobody could approve', async () => {
  jest.spyOn(RecordedPortal.prototype, 'previewRunAgain').mockResolvedValue({
    ...NEWER,
    approverProblems: [
      'The only possible approver chose what the workload runs',
    ],
  });
  const retry = within(await openDialog({ refusal: 'The template is gone' }));
  await userEvent.click(
    await retry.findByRole('button', { name: 'Run again' }),
  );
  const dialog = await screen.findByRole('dialog', { name: /^Run again/ });
  await waitFor(() => expect(dialog).toHaveTextContent(NEWER_TEXT));
  expect(dialog).toHaveTextContent(
    /may never get its approvals.*only possible/,
  );
});
