import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { aSchedule } from '../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const NOW = Date.parse('2026-12-01T12:00:00Z');

describe('SchedulesPage', () => {
  it('shows when each schedule launches, and its state', async () => {
    const timing = { schedule: '*/30 6-18 * * 1-5' };
    const { container } = await renderPages('/schedules', {
      schedules: [
        aSchedule(NOW, { timing: { schedule: '0 6 * * 1' } }),
        aSchedule(NOW, { name: 'often', timing }),
        aSchedule(NOW, { name: 'off', timing: { ...timing, suspend: true } }),
        aSchedule(NOW, { name: 'broken', problem: 'It was not found.' }),
      ],
    });
    const row = async (name: RegExp) => screen.findByRole('row', { name });
    expect(await row(/weekly-prices/)).toHaveTextContent(
      /Active.*Every Monday at 6:00/,
    );
    expect(await row(/often/)).toHaveTextContent(
      /Every 30 minutes, between 06:00.* Monday through Friday/,
    );
    expect(await row(/ off /)).toHaveTextContent('Suspended');
    expect(await row(/broken/)).toHaveTextContent(/Problem.*was not found/);
    await expectNoA11yProblems(container);
  });

  it('leads to the launch page with “Repeat” switched on if there are none', async () => {
    await renderPages('/schedules', { schedules: [] });
    await screen.findByText('No schedules yet');
    const [, launch] = screen.getAllByRole('link', { name: 'Launch workload' });
    expect(launch).toHaveAttribute(
      'href',
      '/agent-workloads/launch?repeat=true',
    );
  });

  it('asks the server for one page of many @exhaustive', async () => {
    const schedules = Array.from({ length: 1000 }, (_, i) =>
      aSchedule(NOW, { name: `prices-${i}` }),
    );
    await renderPages('/schedules?q=prices', { schedules });
    expect(await screen.findByText('1000 schedules')).toBeInTheDocument();
    await userEvent.click(screen.getByRole('button', { name: 'Next page' }));
    expect(await screen.findByText('prices-25')).toBeInTheDocument();
    expect(screen.queryByText('prices-24')).toBeNull();
  });
});
