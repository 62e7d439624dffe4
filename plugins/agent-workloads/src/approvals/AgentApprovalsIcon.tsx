import Badge from '@material-ui/core/Badge';
import DoneAllIcon from '@material-ui/icons/DoneAll';
import { useWaitingCount } from '../list/useWorkloads';
import { useNotificationCleanup } from './useNotificationCleanup';

/**
 * An icon with a badge that counts the user's pending approvals. Use it for a
 * `SidebarGroup`, which appears in the bottom bar on mobile.
 *
 * @public
 */
export const AgentApprovalsIcon = () => {
  const waiting = useWaitingCount();
  useNotificationCleanup();
  return (
    <Badge badgeContent={waiting} color="primary" overlap="rectangular">
      <DoneAllIcon />
    </Badge>
  );
};
