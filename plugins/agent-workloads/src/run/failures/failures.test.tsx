import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anAttempt } from '../../../dev/examples';
import { RecordedPortal } from '../../../dev/RecordedPortal';
import { renderPages } from '../../__testUtils__';
import { findCurrentStep } from '../steps/findCurrentStep';

const RUN = '/embedded/agent-workloads-demo/competitor-analysis/overview';

const aStep = (id: string, change: Partial<NodeView> = {}): NodeView => ({
  id,
  name: `run.${id}`,
  displayName: id,
  type: 'Pod',
  phase: 'Failed',
  children: [],
  ...change,
});

function mockAttempt(view: Partial<AttemptView>) {
  jest
    .spyOn(RecordedPortal.prototype, 'getAttempt')
    .mockResolvedValue(
      anAttempt(Date.now(), { state: 'Failed', phase: 'Failed', ...view }),
    );
  jest
    .spyOn(RecordedPortal.prototype, 'readLog')
    .mockImplementation(async function* read({ nodeId, container }) {
      yield `log of ${nodeId} in ${container}\n`;
    });
}

const getFirstLog = () => screen.getAllByRole('log')[0];

it('opens the step that the backend blames, and keeps another choice across tabs', async () => {
  mockAttempt({
    nodes: ['lint', 'eu', 'us'].map(id => aStep(id)),
    failures: [
      { effect: 'EndedRun', nodeIds: ['us'] },
      { effect: 'EndedRun', nodeIds: ['eu'] },
      { effect: 'Tolerated', nodeIds: ['lint'] },
    ],
  });
  await renderPages(RUN);
  await screen.findByRole('region', { name: 'us failed' });
  await waitFor(() => expect(getFirstLog()).toHaveTextContent('log of us'));
  expect(screen.getByText(/^1 step failed without ending/)).toHaveTextContent(
    /: lint$/,
  );

  await userEvent.selectOptions(screen.getByLabelText('2 failed steps'), 'eu');
  const logs = screen.getByRole('tab', { name: 'Logs' });
  expect(logs.getAttribute('href')).toMatch(/\?node=eu&attempt=1$/);
  await userEvent.click(logs);
  await screen.findByRole('region', { name: 'Log of eu' });
  await userEvent.click(screen.getByRole('tab', { name: 'Overview' }));
  await screen.findByRole('region', { name: 'eu failed' });
});

it('shows the failed container of a container set', async () => {
  const container = (name: string, phase: NodeView['phase']) =>
    aStep(name, { name: `run.set.${name}`, type: 'Container', phase });
  mockAttempt({
    nodes: [
      aStep('set'),
      container('a', 'Succeeded'),
      container('b', 'Failed'),
    ],
    failures: [{ effect: 'EndedRun', nodeIds: ['set'] }],
  });
  await renderPages(RUN);
  await waitFor(() =>
    expect(getFirstLog()).toHaveTextContent('log of set in b'),
  );
});

it('counts and names the failed items of a run that completed', async () => {
  const nodeIds = ['index(6:a)', 'index(30:b)'];
  mockAttempt({
    state: 'Completed',
    phase: 'Completed',
    nodes: nodeIds.map(id => aStep(id)),
    failures: [
      { effect: 'Tolerated', nodeIds, loop: { name: 'index', total: 60 } },
    ],
  });
  await renderPages(RUN);
  const line = await screen.findByText(/^In index, 2 of 60 failed/);
  await waitFor(() =>
    expect(getFirstLog()).toHaveTextContent('log of index(6:a)'),
  );
  await userEvent.click(within(line).getByRole('link', { name: nodeIds[1] }));
  await waitFor(() =>
    expect(getFirstLog()).toHaveTextContent('log of index(30:b)'),
  );
});

it('follows a run past a tolerated failure, and stays while no step is active', () => {
  const lint = aStep('lint', { finishedAt: '2027-01-01T10:00:00Z' });
  const find = (build: Partial<NodeView>) =>
    findCurrentStep(
      {
        nodes: [
          lint,
          aStep('build', build),
          aStep('deploy', { phase: 'NotStarted' }),
        ],
      },
      new Map(),
    )?.id;
  expect(find({ phase: 'Running' })).toBe('build');
  expect(find({ phase: 'Succeeded', finishedAt: '2027-01-01T10:01:00Z' })).toBe(
    'build',
  );
});
