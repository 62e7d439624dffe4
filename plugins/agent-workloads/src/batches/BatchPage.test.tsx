import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type {
  Batch,
  BatchTarget,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RITA } from '../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const target = (
  name: string,
  state: BatchTarget['state'],
  more: Partial<BatchTarget> = {},
): BatchTarget => ({ entityRef: name, workload: name, state, ...more });
const aBatch = (targets: BatchTarget[], more: Partial<Batch> = {}): Batch => ({
  id: 'b1',
  objective: 'Upgrade Node.js',
  createdBy: RITA,
  createdAt: new Date().toISOString(),
  targetCount: targets.length,
  canControl: true,
  launch: {
    cluster: 'embedded',
    namespace: 'changes',
    pipeline: { name: 'change' },
    objective: 'Upgrade Node.js\nUse version 24.',
    parameters: { command: 'npx upgrade', check: 'npm test' },
  },
  targets,
  ...more,
});
const MIXED = [
  target('done', 'Done', { url: 'https://git.example.com/a/b/pull/7' }),
  target('theirs', 'Waiting', { waitingFor: ['group:default/risk'] }),
  target('broken', 'Failed', { message: 'The token has expired.' }),
  target('mine', 'Waiting', { canDecide: true }),
  target('later', 'NotLaunched', { workload: undefined }),
];

async function renderBatch(batch: Batch) {
  const answers = new Map([['/batches/b1', batch]]);
  const rendered = await renderPages('/batches/b1', { answers });
  await screen.findByRole('heading', { name: 'Upgrade Node.js' });
  return { ...rendered, answers };
}
const getRows = () =>
  screen.getAllByRole('listitem').map(row => row.textContent);
const press = (name: string) =>
  userEvent.click(screen.getByRole('button', { name }));

describe('BatchPage', () => {
  it('shows the change and each target, and filters by state', async () => {
    const { container } = await renderBatch(aBatch(MIXED));
    expect(screen.getByText(/Use version 24/)).toBeVisible();
    expect(screen.getByText('npx upgrade')).toBeVisible();
    expect(getRows()).toEqual([
      'mineWaiting for you',
      'brokenThe token has expired.Failed',
      'theirsWaiting for group:default/riskNeeds approval',
      expect.stringMatching(/^doneView pull request.*Done$/),
      'laterNot launched',
    ]);
    expect(screen.getByRole('link', { name: 'mine' })).toHaveAttribute(
      'href',
      '/agent-workloads/embedded/changes/mine/gate',
    );
    expect(screen.getByRole('link', { name: /^Edit/ })).toHaveAttribute(
      'href',
      expect.stringMatching(/%2Fchange&batch=b1$/),
    );
    await expectNoA11yProblems(container);
    await press('Failed 1');
    expect(getRows()).toEqual([expect.stringMatching(/^broken/)]);
  });

  it.each([
    ['Launch the rest', 'launch'],
    ['Retry failed', 'retry'],
  ])('shows the result of %s', async (label, action) => {
    const { answers } = await renderBatch(aBatch(MIXED));
    answers.set(`POST /batches/b1/${action}`, aBatch([target('a', 'Queued')]));
    await press(label);
    await screen.findByRole('button', { name: 'Queued 1' });
    expect(screen.queryByRole('button', { name: label })).toBeNull();
  });

  it('asks before it stops', async () => {
    const { api, answers } = await renderBatch(aBatch(MIXED));
    answers.set('POST /batches/b1/stop', aBatch([target('a', 'Stopped')]));
    await press('Stop the rest');
    const dialog = within(screen.getByRole('dialog', { name: 'Stop 2 runs?' }));
    expect(api.sent('/stop')).toEqual([]);
    await userEvent.click(
      dialog.getByRole('button', { name: 'Stop the rest' }),
    );
    await screen.findByRole('button', { name: 'Stopped 1' });
    expect(api.sent('/stop')).toHaveLength(1);
  });

  it('updates by itself', async () => {
    const { answers, signals } = await renderBatch(
      aBatch([target('a', 'Running')]),
    );
    answers.set('/batches/b1', aBatch([target('a', 'NothingToChange')]));
    signals.send({ uid: 'a' });
    await waitFor(() => expect(getRows()).toEqual(['aNothing to change']));
  });

  it('tells others that they see only a part, and offers them no actions', async () => {
    await renderBatch(aBatch(MIXED, { canControl: false, targetCount: 9 }));
    expect(screen.getByText(/^Showing 5 of 9/)).toBeVisible();
    expect(screen.queryByText(/the rest|Retry failed|^Edit/)).toBeNull();
  });

  it('can be found again from the list of workloads', async () => {
    const answers = new Map([['/batches', { items: [aBatch(MIXED)] }]]);
    await renderPages('', { answers });
    await userEvent.click(await screen.findByRole('tab', { name: 'Batches' }));
    expect(
      await screen.findByRole('link', { name: 'Upgrade Node.js' }),
    ).toHaveAttribute('href', '/agent-workloads/batches/b1');
  });
});
