import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { aPipeline } from '../../dev/examples';
import { renderPages } from '../__testUtils__';

const pipelines = [
  aPipeline({ name: 'report', title: 'Report' }),
  aPipeline({ name: 'backup', title: 'Backup', kubernetesId: 'billing' }),
  aPipeline({ name: 'deploy', title: 'Staging', kubernetesId: 'orders' }),
  aPipeline({
    name: 'deploy',
    title: 'Production',
    namespace: 'production',
    kubernetesId: 'orders',
  }),
];

async function open(query: string): Promise<HTMLElement> {
  sessionStorage.clear();
  await renderPages(`/launch?${query}`, { pipelines });
  return screen.findByRole('textbox', { name: /^Pipeline/ });
}

async function listOptions(): Promise<unknown[]> {
  await userEvent.click(screen.getByRole('textbox', { name: /^Pipeline/ }));
  const options = await screen.findAllByRole('option');
  return options.map(option => option.querySelector('strong')?.textContent);
}

it.each([
  ['pipeline=report', 'Report'],
  ['kubernetesId=billing', 'Backup'],
  ['kubernetesId=orders&namespace=production', 'Production'],
  ['kubernetesId=billing&pipeline=report', 'Report'],
])('chooses the pipeline for %s', async (query, title) => {
  expect(await open(query)).toHaveDisplayValue(new RegExp(`^${title} `));
});

it("offers the pipelines with a component's label first", async () => {
  expect(await open('kubernetesId=orders')).toHaveValue('');
  expect(await listOptions()).toEqual([
    'Staging',
    'Production',
    'Report',
    'Backup',
  ]);
});

it('asks which pipeline a name means, and keeps the values of the link', async () => {
  expect(await open('pipeline=deploy&objective=Ship')).toHaveValue('');
  expect(
    screen.getByText(/Several pipelines are named “deploy”/),
  ).toBeVisible();
  expect((await listOptions()).slice(0, 2)).toEqual(['Staging', 'Production']);
  await userEvent.click(screen.getByRole('option', { name: /Staging/ }));
  expect(screen.queryByText(/Several pipelines/)).toBeNull();
  expect(screen.getByRole('textbox', { name: /^Objective/ })).toHaveValue(
    'Ship',
  );
});

it('says that no pipeline has the name', async () => {
  await open('pipeline=restore');
  expect(screen.getByText(/There is no pipeline “restore”/)).toBeVisible();
});
