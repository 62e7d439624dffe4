import DoneAllIcon from '@material-ui/icons/DoneAll';
import { withPlaceholder } from './withPlaceholder';

const Icon = withPlaceholder(
  () => import('../lazyParts').then(m => m.LiveApprovalsIcon),
  () => <DoneAllIcon />,
);

/**
 * An icon with a badge that counts the user's pending approvals. Use it for a
 * `SidebarGroup`, which appears in the bottom bar on mobile.
 *
 * @public
 */
export const AgentApprovalsIcon = () => <Icon />;
