import { SidebarItem } from '@backstage/core-components';
import { useNotificationsApi } from '@backstage/plugin-notifications';
import { useSignal } from '@backstage/plugin-signals-react';
import Badge from '@material-ui/core/Badge';
import Chip from '@material-ui/core/Chip';
import NotificationsIcon from '@material-ui/icons/Notifications';
import { useLocation } from 'react-router-dom';

function useUnreadCount(): number {
  const { lastSignal } = useSignal('notifications');
  // Signals can get lost, so each new page asks too.
  const { pathname } = useLocation();
  const status = useNotificationsApi(
    api => api.getStatus(),
    [lastSignal, pathname],
  );
  return status.value?.unread ?? 0;
}

export const UnreadIcon = () => (
  <Badge badgeContent={useUnreadCount()} color="primary" overlap="rectangular">
    <NotificationsIcon />
  </Badge>
);

/**
 * Backstage's own item renders whenever the document's title changes. Each group of templates sets that title while
 * Create loads, so on a slow machine the two restart each other, and Create never appears.
 */
export const NotificationsItem = () => {
  const count = useUnreadCount();
  return (
    <SidebarItem
      icon={NotificationsIcon}
      to="/notifications"
      text="Notifications"
    >
      {count > 0 && (
        <Chip
          size="small"
          label={count > 99 ? '99+' : count}
          style={{ height: 18, margin: 0 }}
        />
      )}
    </SidebarItem>
  );
};
