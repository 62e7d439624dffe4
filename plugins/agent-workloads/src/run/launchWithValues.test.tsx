import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type {
  PipelineView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aPipeline } from '../../dev/examples';
import { anOutsideRun, OUTSIDE_RUN } from '../../dev/outsideRun';
import { renderPages } from '../__testUtils__';

const LAUNCH = { name: 'Launch with these values' };
const COMMAND = 'argo retry terraform-x7k2p -n infra';

function openFailedRun(
  workload: Partial<WorkloadDetail> = {},
  pipeline: Partial<PipelineView> = {},
) {
  const outsideRun = anOutsideRun({
    gate: { state: 'Approved' },
    suspend: { isGate: false },
  });
  const failed = { phase: 'Failed', state: 'Failed' } as const;
  Object.assign(outsideRun.workload, failed, {
    argoPhase: 'Failed',
    spec: {
      objective: 'terraform-x7k2p',
      owner: 'group:default/others',
      approval: { mode: 'Manual', onTimeout: 'Hold' },
      orchestration: {},
    },
    ...workload,
  });
  Object.assign(outsideRun.attempt, failed, {
    copy: {
      parameters: { stack: 'orders' },
      omitted: [{ name: 'env', reason: 'Expression' }],
      omittedSettings: ['serviceAccountName'],
    },
  });
  const template = aPipeline({
    namespace: 'infra',
    name: 'terraform',
    title: 'Terraform',
    connected: true,
    parameters: [
      { name: 'stack', default: 'web', required: false },
      { name: 'env', default: 'production', required: false },
    ],
    ...pipeline,
  });
  return renderPages(`${OUTSIDE_RUN}/overview`, {
    outsideRun,
    pipelines: [template],
  });
}

it('launches with only the values of an outside run, and takes a default only on request', async () => {
  const { api, container } = await openFailedRun();
  const launch = jest.spyOn(api, 'launch');
  await waitFor(() => expect(container).toHaveTextContent(COMMAND));
  await userEvent.click(await screen.findByRole('link', LAUNCH));
  await screen.findByText(/^env: set by an Argo expression/);
  expect(container).toHaveTextContent('also set serviceAccountName');
  const env = screen.getByRole('textbox', { name: /^Env/ });
  expect(env).toHaveValue('');
  await userEvent.click(screen.getByRole('button', { name: 'Launch' }));
  expect(env).toBeInvalid();

  await userEvent.click(screen.getByLabelText(/Use the template’s defaults/));
  expect(env).toHaveValue('production');
  await userEvent.click(screen.getByRole('button', { name: 'Launch' }));
  await waitFor(() => expect(launch).toHaveBeenCalledTimes(1));
  expect(launch.mock.calls[0]?.[0]).toEqual({
    cluster: 'embedded',
    namespace: 'infra',
    pipeline: { name: 'terraform', kind: 'WorkflowTemplate' },
    objective: 'Terraform',
    parameters: { stack: 'orders' },
  });
});

it("adds the controller's instance ID to argo retry", async () => {
  const external = { workflowName: 'terraform-x7k2p', instanceID: 'Batch_1' };
  const { container } = await openFailedRun({ external });
  await waitFor(() =>
    expect(container).toHaveTextContent(`${COMMAND} --instanceid Batch_1`),
  );
});

it('explains why a run can be neither launched nor retried', async () => {
  const { container } = await openFailedRun(
    { external: { workflowName: 'terraform-x7k2p', workflowDeleted: true } },
    { problems: ['Only the launchers may launch terraform'] },
  );
  await screen.findByText(/Only the launchers may launch terraform/);
  expect(container).toHaveTextContent('The Workflow has been deleted');
  expect(container).not.toHaveTextContent('argo retry');
  expect(screen.queryByRole('link', LAUNCH)).toBeNull();
});

it.each<[string, Partial<WorkloadDetail>]>([
  ['a name that a shell would run', { external: { workflowName: '$(id)' } }],
  [
    'a rejected gate',
    {
      gateHistory: anOutsideRun({ gate: { state: 'Rejected' } }).workload
        .gateHistory,
    },
  ],
])('suggests no argo retry for %s', async (_, workload) => {
  const { container } = await openFailedRun(workload);
  await screen.findByRole('link', LAUNCH);
  expect(container).not.toHaveTextContent('argo retry');
});
