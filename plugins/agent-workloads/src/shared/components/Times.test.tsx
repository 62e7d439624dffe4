import { renderInTestApp } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import { RelativeTime } from './Times';

it('shows a start as now while the clock of the server is ahead', async () => {
  const at = new Date(Date.now() + 9_000).toISOString();
  await renderInTestApp(
    <>
      <RelativeTime at={at} /> <RelativeTime at={at} isNext />
    </>,
  );
  expect(screen.getByText('now')).toBeInTheDocument();
  expect(screen.getByText(/^in \d seconds$/)).toBeInTheDocument();
});
