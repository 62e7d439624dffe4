import { act, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import { TestApiProvider } from '@backstage/test-utils';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ReactNode } from 'react';
import { Route, Routes } from 'react-router-dom';
import { aGate, aWorkload, RITA } from '../../../dev/examples';
import { renderPages } from '../../__testUtils__';
import { RETRY_KEY } from '../../tasks/retryKey';
import { RetryPage } from '../../tasks/RetryPage';
import { RetryNotice } from './RetryNotice';

const NOW = Date.now();
const ADAM = 'user:default/adam';
const APPROVAL = { action: 'agent-workload:approval' };
const CREATE = { action: 'debug:log' };
const CLEANUP = { action: 'debug:log', if: '${{ failure() }}' };

const aTask = (steps: object[] = [APPROVAL, CREATE], ref = RITA) => ({
  status: 'failed',
  spec: { steps, user: { ref } },
});

const aRequest = (
  state: 'Approved' | 'Rejected',
  requester = RITA,
): WorkloadDetail =>
  aWorkload(NOW, {
    phase: state === 'Approved' ? 'Completed' : 'Failed',
    requester,
    gateHistory: [aGate(NOW, { state })],
    spec: { orchestration: { parameters: { portal_task: 't1' } } },
  });

/** Renders as Rita, and waits until the task is read. */
async function render(page: ReactNode, task: object, path = '/t1') {
  const scaffolder = {
    getTask: jest.fn().mockResolvedValue(task),
    retry: jest.fn(),
  };
  const pages = (
    <TestApiProvider apis={[[scaffolderApiRef, scaffolder]]}>
      <Routes>
        <Route path=":task" element={<main>{page}</main>} />
      </Routes>
    </TestApiProvider>
  );
  await renderPages(path, { pages });
  return scaffolder;
}

const findRetry = () => screen.findByRole('button', { name: 'Retry' });
const untilLeft = () =>
  waitFor(() => expect(screen.queryByRole('main')).toBeNull());

describe('an approved gate', () => {
  const approved = <RetryNotice workload={aRequest('Approved')} />;

  it('retries the task of its requester, and opens it', async () => {
    const { retry } = await render(approved, aTask());
    const button = await findRetry();
    expect(screen.queryByText(/also repeats/)).toBeNull();
    await userEvent.click(button);
    await untilLeft();
    expect(retry.mock.calls).toEqual([['t1']]);
  });

  it.each(['processing', 'completed'])(
    'only opens a task that is %s by the time of the click',
    async status => {
      const { getTask, retry } = await render(approved, aTask());
      const button = await findRetry();
      getTask.mockResolvedValue({ ...aTask(), status });
      await userEvent.click(button);
      await untilLeft();
      expect(retry).not.toHaveBeenCalled();
    },
  );

  it.each([
    ['before the approval', [CREATE, APPROVAL]],
    ['before one that can fail', [APPROVAL, CREATE, CREATE]],
  ])('warns of repeating a step %s', async (_, steps) => {
    await render(approved, aTask(steps));
    expect(await screen.findByText(/also repeats/)).toBeVisible();
  });

  it('opens a task that has resumed although the response was lost', async () => {
    const { getTask, retry } = await render(approved, aTask());
    retry.mockImplementation(async () => {
      getTask.mockResolvedValue({ ...aTask(), status: 'processing' });
      throw new Error('Request failed with 504 Gateway Timeout');
    });
    await userEvent.click(await findRetry());
    await untilLeft();
    expect(retry).toHaveBeenCalledTimes(1);
  });

  it('says that the outcome is unknown if the task then still looks paused', async () => {
    const { retry } = await render(approved, aTask());
    retry.mockRejectedValue(new TypeError('Failed to fetch'));
    await userEvent.click(await findRetry());
    expect(await screen.findByText('The outcome is unknown')).toBeVisible();
  });

  it('says why a Retry was refused', async () => {
    const { retry } = await render(approved, aTask());
    retry.mockRejectedValue(new Error('Not allowed'));
    await userEvent.click(await findRetry());
    expect(await screen.findByText('Not allowed')).toBeVisible();
  });

  it.each([
    ["another user's task", RITA, ADAM],
    ["the user's task in another user's request", ADAM, RITA],
  ])('offers no Retry for %s', async (_, requester, starter) => {
    await render(
      <RetryNotice workload={aRequest('Approved', requester)} />,
      aTask(undefined, starter),
    );
    await screen.findByText(/The template resumes when/);
    // The user's identity loads after the task.
    await act(() => new Promise(resolve => setTimeout(resolve)));
    expect(screen.queryByRole('button')).toBeNull();
  });
});

it('offers Retry at a rejected gate for the steps that handle a failure', async () => {
  await render(
    <RetryNotice workload={aRequest('Rejected')} />,
    aTask([APPROVAL, CLEANUP]),
  );
  await findRetry();
  expect(screen.getByRole('alert')).toHaveTextContent(
    /^The template has cleanup steps/,
  );
});

describe('a Retry link', () => {
  it('asks first without the key of this window', async () => {
    const { retry } = await render(<RetryPage />, aTask(), '/t1?key=other');
    const button = await findRetry();
    expect(retry).not.toHaveBeenCalled();
    await userEvent.click(button);
    await untilLeft();
    expect(retry).toHaveBeenCalledTimes(1);
  });

  it('retries at once with that key', async () => {
    const { retry } = await render(
      <RetryPage />,
      aTask(),
      `/t1?key=${RETRY_KEY}`,
    );
    await untilLeft();
    expect(retry).toHaveBeenCalledTimes(1);
  });
});
