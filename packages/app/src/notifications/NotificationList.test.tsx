import {
  renderInTestApp,
  TestApiProvider,
} from '@backstage/frontend-test-utils';
import { notificationsApiRef } from '@backstage/plugin-notifications';
import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotificationList } from './NotificationList';

it('marks all notifications as read, also those on later pages', async () => {
  const unread = new Set(Array.from({ length: 501 }, (_, id) => `${id}`));
  const toNotification = (id: string) => ({
    id,
    user: null,
    origin: 'test',
    created: new Date(0),
    payload: { title: id },
  });
  const api: Partial<typeof notificationsApiRef.T> = {
    getNotifications: async ({ limit } = {}) => ({
      totalCount: unread.size,
      notifications: [...unread].slice(0, limit).map(toNotification),
    }),
    updateNotifications: async ({ ids }) => {
      ids.forEach(id => unread.delete(id));
      return [];
    },
  };
  renderInTestApp(
    <TestApiProvider apis={[[notificationsApiRef, api]]}>
      <NotificationList />
    </TestApiProvider>,
  );
  await userEvent.click(await screen.findByText('Mark all as read'));
  expect(await screen.findByText('You’re all caught up.')).toBeInTheDocument();
});
