import Badge from '@material-ui/core/Badge';
import DoneAllIcon from '@material-ui/icons/DoneAll';
import { useWaitingCount } from '../list/useWorkloads';
import { useTidyInbox } from './useTidyInbox';

/** An icon for a `SidebarGroup`, which phones show in their bottom bar. Shows how many gates wait for the user. @public */
export const AgentApprovalsIcon = () => {
  const waiting = useWaitingCount();
  useTidyInbox(waiting?.toString());
  return (
    <Badge badgeContent={waiting} color="primary" overlap="rectangular">
      <DoneAllIcon />
    </Badge>
  );
};
