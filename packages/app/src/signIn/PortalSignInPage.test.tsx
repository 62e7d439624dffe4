import {
  mockApis,
  renderInTestApp,
  TestApiProvider,
} from '@backstage/frontend-test-utils';
import { configApiRef } from '@backstage/core-plugin-api';
import { screen } from '@testing-library/react';
import { oidcAuthApiRef } from './oidcAuth';
import { PortalSignInPage } from './PortalSignInPage';
import { SwitchUserItem } from './SwitchUserItem';

const show = (environment: string) =>
  renderInTestApp(
    <TestApiProvider
      apis={[
        [
          configApiRef,
          mockApis.config({
            data: { app: { title: 'Portal' }, auth: { environment } },
          }),
        ],
        [oidcAuthApiRef, { getBackstageIdentity: async () => undefined }],
      ]}
    >
      <PortalSignInPage onSignInSuccess={() => {}} />
      <SwitchUserItem />
    </TestApiProvider>,
  );

it('offers example users in development only', async () => {
  const { unmount } = show('development');
  expect(await screen.findByText(/For development only/)).toBeInTheDocument();
  expect(screen.getByLabelText('Switch user')).toBeInTheDocument();
  unmount();

  show('production');
  expect(
    await screen.findByRole('button', { name: 'Sign In' }),
  ).toBeInTheDocument();
  expect(screen.queryByText(/For development only/)).not.toBeInTheDocument();
  expect(screen.queryByLabelText('Switch user')).not.toBeInTheDocument();
});
