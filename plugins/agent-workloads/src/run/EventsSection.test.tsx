import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { RunEvent } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const EVENTS = '/embedded/agent-workloads-demo/competitor-analysis/details';
const event = (change: Partial<RunEvent>): RunEvent => ({
  at: '2026-11-23T12:02:00Z',
  count: 1,
  severity: 'Normal',
  about: { kind: 'Pod', name: 'p', step: 'screenshot', nodeId: 'n' },
  message: 'The pod got the node node-3',
  ...change,
});
const MISSING = event({
  severity: 'Warning',
  count: 7,
  message: 'The image shop:2 does not exist',
  original: 'Failed: rpc error',
});

afterEach(() => jest.restoreAllMocks());

it('says why it can’t show them, and then shows warnings first, in plain words', async () => {
  jest
    .spyOn(RecordedPortal.prototype, 'listEvents')
    .mockRejectedValueOnce(new Error('The cluster does not answer'))
    .mockResolvedValue([event({}), MISSING]);
  await renderPages(EVENTS);
  expect(
    await screen.findByText('The cluster does not answer'),
  ).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
  const [warnings] = await screen.findAllByRole('list', {
    name: /^(Warnings|Other events)$/,
  });
  expect(warnings).toHaveTextContent(/screenshot.*does not exist.*\(7 times\)/);
  const original = within(warnings as HTMLElement).getByText(/rpc error/);
  expect(original).not.toBeVisible();
  await userEvent.click(screen.getByText('Original text'));
  expect(original).toBeVisible();
  await expectNoA11yProblems(screen.getByRole('tabpanel'));
});
