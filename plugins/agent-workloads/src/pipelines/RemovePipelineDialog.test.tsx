import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  AgentWorkloadsClient,
  type PipelineRemoval,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expectNoA11yProblems } from '../__testUtils__';
import { renderPages } from '../__testUtils__/renderPages';
import { RemovePipelineDialog } from './RemovePipelineDialog';

const REF = { cluster: 'embedded', namespace: 'demo', name: 'refunds' };
const PIPELINE: PipelineView = {
  ...REF,
  kind: 'WorkflowTemplate',
  title: 'Refunds',
  parameters: [],
  gates: [],
  problems: [],
};

async function renderDialog(plan: Partial<PipelineRemoval> = {}) {
  const onRemoved = jest.fn();
  const deletePipeline = jest
    .spyOn(AgentWorkloadsClient.prototype, 'deletePipeline')
    .mockResolvedValue({
      state: 'Planned',
      uid: 'seen',
      problems: [],
      schedules: {
        items: [{ name: 'nightly', objective: 'Check prices' }],
        hasMore: false,
      },
      runs: { items: [], hasMore: false },
      ...plan,
    });
  await renderPages('', {
    pages: (
      <RemovePipelineDialog
        pipeline={PIPELINE}
        onClose={() => {}}
        onRemoved={onRemoved}
      />
    ),
  });
  await screen.findByRole('link', { name: 'Check prices' });
  return {
    onRemoved,
    deletePipeline,
    button: screen.getByRole('button', { name: 'Remove pipeline' }),
  };
}

afterEach(() => jest.restoreAllMocks());

it('removes the pipeline that it has shown', async () => {
  const { onRemoved, deletePipeline, button } = await renderDialog();
  await userEvent.click(button);
  await waitFor(() => expect(onRemoved).toHaveBeenCalled());
  expect(deletePipeline.mock.calls).toMatchObject([
    [REF, { dryRun: true }],
    [REF, { uid: 'seen' }],
  ]);
});

it('links to the runs that prevent the removal', async () => {
  const { button } = await renderDialog({
    problems: ['It has unfinished runs.'],
    runs: {
      items: [{ name: 'busy', objective: 'Pay refunds' }],
      hasMore: true,
    },
  });
  expect(button).toBeDisabled();
  expect(screen.getByRole('link', { name: 'Pay refunds' })).toBeVisible();
  await expectNoA11yProblems(screen.getByRole('dialog'));
});
