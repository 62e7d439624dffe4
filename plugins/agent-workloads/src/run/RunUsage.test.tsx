import { screen } from '@testing-library/react';
import { renderInTestApp } from '@backstage/test-utils';
import type { ModelUsage } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aWorkload } from '../../dev/examples';
import { renderPages } from '../__testUtils__';
import { RunUsage } from './RunUsage';

const USAGE = {
  calls: 3,
  inputTokens: 1200,
  outputTokens: 80,
  isLowerBound: false,
};
const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const LOWER = { isLowerBound: true, problem: 'A step was killed.' };

it.each<[Partial<ModelUsage>, string]>([
  [{ costUsd: 1.2 }, 'Cost: $1.20 · Tokens: 1,200 in, 80 out'],
  [{ costUsd: 0.000042 }, 'Cost: $0.000042 · Tokens: 1,200 in, 80 out'],
  [{ costUsd: 0 }, 'Tokens: 1,200 in, 80 out'],
  [{}, 'Cost: unknown · Tokens: 1,200 in, 80 out'],
  [
    { ...LOWER, costUsd: 2 },
    'Cost: at least $2.00 · Tokens: at least 1,200 in, 80 out · A step was killed.',
  ],
  [
    { ...LOWER, costUsd: 0, inputTokens: 0, outputTokens: 0 },
    'Cost: unknown · A step was killed.',
  ],
])('shows %j as "%s"', async (change, text) => {
  await renderInTestApp(<RunUsage usage={{ ...USAGE, ...change }} />);
  expect(screen.getByText(text)).toBeVisible();
});

it('shows the usage of a run, and warns of its incomplete proposal without actions', async () => {
  const usage = { ...USAGE, costUsd: 2, limitReached: true };
  await renderPages(GATE, {
    workloads: [aWorkload(Date.now(), { usage })],
    proposal: {
      actions: [],
      questions: [],
      incomplete: '3 pages are missing.',
    },
  });
  expect(
    (await screen.findByText('3 pages are missing.')).parentElement,
  ).toHaveTextContent('This proposal is incomplete');
  expect(screen.getByText(/^Cost: \$2.00 .* Budget reached$/)).toBeVisible();
});

it('links a run that waits for its budget to the request for more', async () => {
  const url = `${window.location.origin}/agent-workloads/a/b/c/gate`;
  const message = `Waiting for budget. Its owner was asked for more: ${url}`;
  const run = aWorkload(Date.now(), {
    phase: 'Pending',
    state: 'Pending',
    message,
    gates: [],
    gateHistory: [],
  });
  await renderPages(GATE, { workloads: [run] });
  const link = await screen.findByText('View the request');
  expect(link).toHaveAttribute('href', url);
  expect(link.parentElement).toHaveTextContent('Waiting for budget.');
});
