import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

it('says what does not work, and how to repair it', async () => {
  const { container } = await renderPages('/setup', {
    setup: {
      sections: [
        { name: '', lines: [{ what: 'The policy answers', healthy: true }] },
        {
          name: 'production',
          lines: [
            {
              what: 'Argo is there',
              healthy: false,
              reason: 'Argo Workflows is not installed.',
              cure: ['kubectl apply -k install'],
            },
          ],
        },
      ],
    },
  });
  const portal = await screen.findByRole('region', { name: 'Backstage' });
  expect(portal).toHaveTextContent('All checks passed');
  const cluster = screen.getByRole('region', { name: 'production' });
  expect(cluster).toHaveTextContent('1 check failed');
  expect(cluster).toHaveTextContent('Argo Workflows is not installed.');
  await waitFor(() =>
    expect(cluster).toHaveTextContent('kubectl apply -k install'),
  );
  await expectNoA11yProblems(container);
});

it('says what is not checked, and never that everything works then', async () => {
  const { api } = await renderPages('/setup', {
    setup: {
      sections: [
        {
          name: 'production',
          lines: [
            { what: 'Argo is there', healthy: true },
            {
              what: 'The cluster has what runs need',
              healthy: false,
              unchecked: true,
              reason: 'Not checked: no account',
            },
          ],
        },
      ],
    },
  });
  const cluster = await screen.findByRole('region', { name: 'production' });
  expect(cluster).toHaveTextContent('1 check skipped');
  expect(cluster).not.toHaveTextContent(/checks? (passed|failed)/);

  await userEvent.click(screen.getByRole('button', { name: 'Check again' }));
  const listRequests = () =>
    api.asked.map(({ method, path }) => `${method} ${path}`);
  await waitFor(() =>
    expect(listRequests().filter(each => each === 'GET /setup')).toHaveLength(
      2,
    ),
  );
  expect(listRequests()).toContainEqual(
    expect.stringMatching(/^POST \/environments\/.*\/prepare$/),
  );
});
