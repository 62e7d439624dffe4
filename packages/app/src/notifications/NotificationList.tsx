import { useEffect, useState } from 'react';
import {
  Content,
  Progress,
  ResponseErrorPanel,
} from '@backstage/core-components';
import { errorApiRef, useApi } from '@backstage/core-plugin-api';
import {
  notificationsApiRef,
  useNotificationsApi,
} from '@backstage/plugin-notifications';
import { useSignal } from '@backstage/plugin-signals-react';
import Box from '@material-ui/core/Box';
import Button from '@material-ui/core/Button';
import List from '@material-ui/core/List';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import Typography from '@material-ui/core/Typography';
import { NotificationItem } from './NotificationItem';

const PAGE_SIZE = 20;
/** Keeps each request below the backend's size limit. */
const BATCH_SIZE = 500;
/** Backstage's colour for the pointer is nearly white in both themes, and stays after a tap. */
const PLAIN = { background: 'none' };

/** The user's notifications in one column, the newest first. */
export const NotificationList = () => {
  const api = useApi(notificationsApiRef);
  const errors = useApi(errorApiRef);
  const [{ isAll, offset }, setPlace] = useState({ isAll: false, offset: 0 });
  const { lastSignal } = useSignal('notifications');
  const { value, error, retry } = useNotificationsApi(
    inbox =>
      inbox.getNotifications({
        limit: PAGE_SIZE,
        offset,
        read: isAll ? undefined : false,
      }),
    [isAll, offset, lastSignal],
  );
  const isPastEnd = offset > 0 && value?.notifications.length === 0;
  useEffect(() => {
    if (isPastEnd) setPlace({ isAll, offset: 0 });
  }, [isPastEnd, isAll]);
  const markRead = (id: string) =>
    api
      .updateNotifications({ ids: [id], read: true })
      .then(retry, failure => errors.post(failure));
  const markAllRead = async () => {
    const { notifications } = await api.getNotifications({ read: false });
    const ids = notifications.map(({ id }) => id);
    while (ids.length > 0)
      await api.updateNotifications({
        ids: ids.splice(0, BATCH_SIZE),
        read: true,
      });
  };
  const turn = (by: number) => {
    setPlace({ isAll, offset: offset + by });
    window.scrollTo(0, 0);
  };
  return (
    <Content>
      <Tabs
        aria-label="Filter notifications"
        indicatorColor="primary"
        value={isAll ? 'all' : 'unread'}
        onChange={(_, tab) => setPlace({ isAll: tab === 'all', offset: 0 })}
      >
        <Tab label="Unread" value="unread" style={PLAIN} />
        <Tab label="All" value="all" style={PLAIN} />
      </Tabs>
      {error && <ResponseErrorPanel error={error} />}
      {!value && !error && <Progress />}
      {value?.totalCount === 0 && (
        <Box py={3}>
          <Typography color="textSecondary">
            {isAll ? 'No notifications yet.' : 'You’re all caught up.'}
          </Typography>
        </Box>
      )}
      {value?.notifications.some(({ read }) => !read) && (
        <Box mt={1} textAlign="right">
          <Button
            color="primary"
            onClick={() =>
              markAllRead().then(retry, failure => errors.post(failure))
            }
          >
            Mark all as read
          </Button>
        </Box>
      )}
      <List>
        {value?.notifications.map(notification => (
          <NotificationItem
            key={notification.id}
            notification={notification}
            onRead={() => markRead(notification.id)}
          />
        ))}
      </List>
      {value && value.totalCount > PAGE_SIZE && (
        <Box display="flex" justifyContent="space-between">
          <Button disabled={offset === 0} onClick={() => turn(-PAGE_SIZE)}>
            Newer
          </Button>
          <Button
            disabled={offset + PAGE_SIZE >= value.totalCount}
            onClick={() => turn(PAGE_SIZE)}
          >
            Older
          </Button>
        </Box>
      )}
    </Content>
  );
};
