import { screen } from '@testing-library/react';
import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aWorkload } from '../../../dev/examples';
import { renderPages } from '../../__testUtils__';
import { RecordedPortal } from '../../../dev/RecordedPortal';

afterEach(() => jest.restoreAllMocks());

const PLACE = '/embedded/agent-workloads-demo';

it.each([
  ['competitor-analysis-1', {}],
  ['prices-x7k2p', { external: { workflowName: 'prices-x7k2p' } }],
  [
    'prices-x7k2p',
    { external: { workflowName: 'prices-x7k2p' }, archived: true },
  ],
])(
  'opens the run of the Workflow %s on the same tab (%j)',
  async (name, change) => {
    await renderPages(`${PLACE}/${name}/details`, {
      workloads: [aWorkload(Date.now(), change)],
    });
    const tab = await screen.findByRole('tab', {
      name: 'Details',
      selected: true,
    });
    expect(tab).toHaveAttribute(
      'href',
      expect.stringContaining(`${PLACE}/competitor-analysis/details`),
    );
  },
);

it('opens no run that only has a similar name, and says whom to ask', async () => {
  jest
    .spyOn(RecordedPortal.prototype, 'getWorkload')
    .mockRejectedValue(new ApiError(404, 'Ask group:default/platform'));
  await renderPages(`${PLACE}/competitor-1`);
  expect(await screen.findByText('Ask')).toHaveTextContent(/^Ask \S*platform$/);
});
